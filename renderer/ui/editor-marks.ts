/** Highlights error lines in an editor. Callers must also show the messages as text. */
import { type EditorState, type Extension, StateEffect, StateField } from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView } from '@codemirror/view';

export interface EditorMark {
  /** 1-based. */
  readonly line: number;
  readonly text: string;
}

const setMarks = StateEffect.define<readonly EditorMark[]>();

const field = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(decorations, transaction) {
    const set = transaction.effects.find((effect) => effect.is(setMarks));
    return set === undefined
      ? decorations.map(transaction.changes)
      : decorationsOf(set.value, transaction.state);
  },
  provide: (self) => EditorView.decorations.from(self),
});

const theme = EditorView.theme({
  '.cm-line.cm-marked': { backgroundColor: 'var(--bad-soft)', boxShadow: 'inset 2px 0 var(--bad)' },
});

export const editorMarks: Extension = [field, theme];

/** Replaces all existing marks. */
export function showMarks(view: EditorView, marks: readonly EditorMark[]): void {
  view.dispatch({ effects: setMarks.of(marks) });
}

function decorationsOf(marks: readonly EditorMark[], { doc }: EditorState): DecorationSet {
  const texts = new Map<number, string>();
  for (const { line, text } of marks)
    if (line <= doc.lines) texts.set(line, [...(texts.has(line) ? [texts.get(line)] : []), text].join('\n'));
  const lines = [...texts].sort(([a], [b]) => a - b);
  return Decoration.set(
    lines.map(([line, title]) =>
      Decoration.line({ class: 'cm-marked', attributes: { title } }).range(doc.line(line).from),
    ),
  );
}
