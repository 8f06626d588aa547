/** Line diff with line numbers and a limit on the edit distance. */
import { diffArrays } from 'diff';

export interface DiffLine {
  readonly kind: 'same' | 'removed' | 'added';
  readonly text: string;
  /** 1-based line numbers; null on the side that lacks the line. */
  readonly before: number | null;
  readonly after: number | null;
}

/** Above this edit distance, the differing range is shown as one removed and one added block. */
const editsMax = 1_000;

export function lineDiff({ before, after }: { readonly before: string; readonly after: string }): DiffLine[] {
  const a = splitLines(before);
  const b = splitLines(after);
  // Trim the common prefix and suffix, so that the fallback block covers only the range that differs.
  let head = 0;
  while (head < a.length && head < b.length && a[head] === b[head]) head += 1;
  let tail = 0;
  while (tail < a.length - head && tail < b.length - head && a.at(-1 - tail) === b.at(-1 - tail)) tail += 1;

  const middle = diffMiddle(a.slice(head, a.length - tail), b.slice(head, b.length - tail));
  return numbered([
    ...tagLines('same', a.slice(0, head)),
    ...middle,
    ...tagLines('same', a.slice(a.length - tail)),
  ]);
}

type Change = Pick<DiffLine, 'kind' | 'text'>;

/** An empty text has no lines, so that a diff against it shows only additions. */
export function splitLines(text: string): readonly string[] {
  return text === '' ? [] : text.split('\n');
}

function numbered(changes: readonly Change[]): DiffLine[] {
  let before = 0;
  let after = 0;
  return changes.map(({ kind, text }) => {
    if (kind !== 'added') before += 1;
    if (kind !== 'removed') after += 1;
    return {
      kind,
      text,
      before: kind === 'added' ? null : before,
      after: kind === 'removed' ? null : after,
    };
  });
}

function diffMiddle(a: string[], b: string[]): readonly Change[] {
  const hunks = diffArrays(a, b, { maxEditLength: editsMax });
  if (hunks === undefined) return [...tagLines('removed', a), ...tagLines('added', b)];
  return hunks.flatMap(({ added, removed, value }) =>
    tagLines(added ? 'added' : removed ? 'removed' : 'same', value),
  );
}

function tagLines(kind: Change['kind'], lines: readonly string[]): readonly Change[] {
  return lines.map((text) => ({ kind, text }));
}
