/** A CodeMirror editor and viewer that preserves every character of the text. */
import { Compartment, EditorState, type Extension } from '@codemirror/state';
import { Decoration, EditorView } from '@codemirror/view';
import { useEffect, useRef } from 'react';
import { classNames } from './class-names.ts';
import { type EditorMark, editorMarks, showMarks } from './editor-marks.ts';
import { type EditorLanguage, type EditorPhrases, editorSetup } from './editor-setup.ts';

export type { EditorLanguage } from './editor-setup.ts';

/** A position to jump to. Pass a new object to jump there again. */
export interface EditorPosition {
  /** 1-based. */
  readonly line: number;
  readonly column: number;
}

export interface CodeEditorProps {
  readonly label: string;
  readonly value: string;
  readonly language: EditorLanguage;
  /** Omit for a read-only editor. */
  readonly onChange?: (value: string) => void;
  readonly autoFocus?: boolean;
  /** A line to highlight as an error. */
  readonly problemLine?: number | null;
  /** Multiple error lines, each with a tooltip. */
  readonly marks?: readonly EditorMark[];
  readonly position?: EditorPosition | null;
  /** Translations for the search panel. */
  readonly phrases?: EditorPhrases;
  readonly className?: string;
}

/** Serializing a large document is slow, so `onChange` is debounced above this size. */
const largeCharacters = 50_000;
const debounceMs = 200;

export function CodeEditor(props: CodeEditorProps) {
  const container = useRef<HTMLDivElement>(null);
  const view = useRef<EditorView | null>(null);
  const latest = useRef(props);
  /** The last emitted text. It is ignored when it returns as `value`, since typing may have continued. */
  const lastEmitted = useRef(props.value);
  const problem = useRef(new Compartment());
  latest.current = props;
  const { language, label, value, phrases, problemLine = null, position = null } = props;
  const readOnly = props.onChange === undefined;

  useEffect(() => {
    if (container.current === null) return;
    const emitter = changeEmitter((text) => {
      lastEmitted.current = text;
      latest.current.onChange?.(text);
    });
    lastEmitted.current = latest.current.value;
    const editor = new EditorView({
      parent: container.current,
      state: EditorState.create({
        doc: latest.current.value,
        extensions: [
          editorSetup({ label, language, readOnly, phrases }),
          problem.current.of(markedLine(latest.current.problemLine ?? null)),
          editorMarks,
          emitter.extension,
        ],
      }),
    });
    view.current = editor;
    if (latest.current.autoFocus === true) editor.focus();
    return () => {
      emitter.flush(editor);
      view.current = null;
      editor.destroy();
    };
  }, [language, label, readOnly, phrases]);

  // Replace the document only when the value was changed externally.
  useEffect(() => {
    const editor = view.current;
    if (editor === null || value === lastEmitted.current) return;
    lastEmitted.current = value;
    if (editor.state.doc.toString() === value) return;
    editor.dispatch({ changes: { from: 0, to: editor.state.doc.length, insert: value } });
  }, [value]);

  useEffect(() => {
    view.current?.dispatch({ effects: problem.current.reconfigure(markedLine(problemLine)) });
  }, [problemLine]);

  const { marks } = props;
  useEffect(() => {
    if (view.current !== null && marks !== undefined) showMarks(view.current, marks);
  }, [marks]);

  useEffect(() => {
    if (position !== null && view.current !== null) goTo(view.current, position);
  }, [position]);

  return (
    <div
      ref={container}
      className={classNames(
        'min-h-0 grow overflow-hidden rounded-md border border-line focus-within:outline-2 focus-within:outline-accent',
        props.className,
      )}
    />
  );
}

function goTo(view: EditorView, { line, column }: EditorPosition): void {
  const { doc } = view.state;
  const found = doc.line(Math.min(Math.max(1, line), doc.lines));
  const at = Math.min(found.from + Math.max(0, column - 1), found.to);
  view.dispatch({ selection: { anchor: at }, effects: EditorView.scrollIntoView(at, { y: 'center' }) });
  view.focus();
}

function markedLine(line: number | null): Extension {
  if (line === null) return [];
  return EditorView.decorations.of((view) => {
    const { doc } = view.state;
    if (line > doc.lines) return Decoration.none;
    return Decoration.set([Decoration.line({ class: 'cm-problemLine' }).range(doc.line(line).from)]);
  });
}

function changeEmitter(emit: (text: string) => void): {
  readonly extension: Extension;
  readonly flush: (view: EditorView) => void;
} {
  let timer: ReturnType<typeof setTimeout> | null = null;
  function flush(view: EditorView): void {
    if (timer === null) return;
    clearTimeout(timer);
    timer = null;
    emit(view.state.doc.toString());
  }
  const extension = [
    EditorView.updateListener.of(({ docChanged, state, view }) => {
      if (!docChanged) return;
      if (timer !== null) clearTimeout(timer);
      timer = setTimeout(() => flush(view), debounceMs);
      if (state.doc.length <= largeCharacters) flush(view);
    }),
    EditorView.domEventHandlers({
      blur: (_event, view) => {
        flush(view);
        return false;
      },
      // Flush first, because a shortcut such as save needs the current text.
      keydown: (event, view) => {
        if (event.ctrlKey || event.metaKey) flush(view);
        return false;
      },
    }),
  ];
  return { extension, flush };
}
