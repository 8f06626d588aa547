/** Three-way line merge. Unlike diff3, it merges edits to adjacent lines without a conflict. */
import { lineDiff, splitLines } from './line-diff.ts';

/** `by` is the side that changed the lines. `both` means that the two sides made the same change. */
export interface MergedChange {
  readonly kind: 'change';
  readonly by: 'yours' | 'theirs' | 'both' | 'conflict';
  readonly base: readonly string[];
  readonly yours: readonly string[];
  readonly theirs: readonly string[];
}

export type MergedPart = { readonly kind: 'same'; readonly lines: readonly string[] } | MergedChange;

export type MergeChoice = 'yours' | 'theirs' | 'theirsThenYours';

/** Replaces the base lines in [from, to) with `lines`. */
interface Edit {
  readonly from: number;
  readonly to: number;
  readonly lines: readonly string[];
}

export function mergeTexts(texts: {
  readonly base: string;
  readonly yours: string;
  readonly theirs: string;
}): readonly MergedPart[] {
  const base = splitLines(texts.base);
  const yours = diffEdits(texts.base, texts.yours);
  const theirs = diffEdits(texts.base, texts.theirs);
  const parts: MergedPart[] = [];
  let at = 0;
  for (const { from, to } of changedRanges([...yours, ...theirs])) {
    if (from > at) parts.push({ kind: 'same', lines: base.slice(at, from) });
    const side = (edits: readonly Edit[]) => applyEdits(base, { from, to }, edits);
    appendChange(
      parts,
      classifyChange({ base: base.slice(from, to), yours: side(yours), theirs: side(theirs) }),
    );
    at = to;
  }
  if (at < base.length) parts.push({ kind: 'same', lines: base.slice(at) });
  return parts;
}

/** Coalesces consecutive changes with the same `by`. */
function appendChange(parts: MergedPart[], change: MergedChange): void {
  const last = parts.at(-1);
  if (last?.kind !== 'change' || last.by !== change.by) {
    parts.push(change);
    return;
  }
  parts[parts.length - 1] = {
    ...change,
    base: [...last.base, ...change.base],
    yours: [...last.yours, ...change.yours],
    theirs: [...last.theirs, ...change.theirs],
  };
}

/** `choices` is keyed by index in `parts`. Returns null while a conflict is unresolved. */
export function mergedText(
  parts: readonly MergedPart[],
  choices: ReadonlyMap<number, MergeChoice>,
): string | null {
  const lines: string[] = [];
  for (const [at, part] of parts.entries()) {
    if (part.kind === 'same') {
      lines.push(...part.lines);
      continue;
    }
    const choice = choices.get(at) ?? defaultMergeChoice(part);
    if (choice === null) return null;
    if (choice !== 'yours') lines.push(...part.theirs);
    if (choice !== 'theirs') lines.push(...part.yours);
  }
  return lines.join('\n');
}

/** Conflicts have no default. */
export function defaultMergeChoice({ by }: MergedChange): MergeChoice | null {
  if (by === 'conflict') return null;
  return by === 'theirs' ? 'theirs' : 'yours';
}

function classifyChange(sides: Omit<MergedChange, 'kind' | 'by'>): MergedChange {
  const [base, yours, theirs] = [sides.base, sides.yours, sides.theirs].map((lines) => lines.join('\n'));
  const isSame = yours === theirs && sides.yours.length === sides.theirs.length;
  const isUnchanged = (text: string | undefined, lines: readonly string[]) =>
    text === base && lines.length === sides.base.length;
  if (isSame) return { kind: 'change', by: 'both', ...sides };
  if (isUnchanged(theirs, sides.theirs)) return { kind: 'change', by: 'yours', ...sides };
  if (isUnchanged(yours, sides.yours)) return { kind: 'change', by: 'theirs', ...sides };
  return { kind: 'change', by: 'conflict', ...sides };
}

function diffEdits(before: string, after: string): readonly Edit[] {
  const edits: { from: number; to: number; lines: string[] }[] = [];
  let at = 0;
  for (const line of lineDiff({ before, after })) {
    if (line.kind === 'same') {
      at += 1;
      continue;
    }
    let edit = edits.at(-1);
    if (edit === undefined || edit.to !== at) {
      edit = { from: at, to: at, lines: [] };
      edits.push(edit);
    }
    if (line.kind === 'added') edit.lines.push(line.text);
    else {
      at += 1;
      edit.to = at;
    }
  }
  return edits.flatMap(splitEdit);
}

/** Splits an equal-length replacement into single-line edits, so that only overlapping lines conflict. */
function splitEdit(edit: Edit): readonly Edit[] {
  const { from, to, lines } = edit;
  if (lines.length !== to - from) return [edit];
  return lines.map((line, at) => ({ from: from + at, to: from + at + 1, lines: [line] }));
}

/** Changed ranges of the base. Overlapping edits share a range, as do insertions next to another edit. */
function changedRanges(edits: readonly Edit[]): readonly { readonly from: number; readonly to: number }[] {
  const ranges: { from: number; to: number; endsWithInsertion: boolean }[] = [];
  for (const { from, to } of edits.toSorted((a, b) => a.from - b.from || a.to - b.to)) {
    const last = ranges.at(-1);
    const isInsertion = from === to;
    if (
      last !== undefined &&
      (from < last.to || (from === last.to && (isInsertion || last.endsWithInsertion)))
    ) {
      last.endsWithInsertion =
        to > last.to ? false : last.endsWithInsertion || (isInsertion && from === last.to);
      last.to = Math.max(last.to, to);
    } else ranges.push({ from, to, endsWithInsertion: isInsertion });
  }
  return ranges;
}

function applyEdits(
  base: readonly string[],
  range: { readonly from: number; readonly to: number },
  edits: readonly Edit[],
): readonly string[] {
  const lines: string[] = [];
  let at = range.from;
  for (const edit of edits) {
    if (edit.from < range.from || edit.to > range.to) continue;
    lines.push(...base.slice(at, edit.from), ...edit.lines);
    at = edit.to;
  }
  return [...lines, ...base.slice(at, range.to)];
}
