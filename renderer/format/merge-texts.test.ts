// @module-tag sampled
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { sampleSize } from '#build/sample-size.ts';
import { mergedText, mergeTexts } from './merge-texts.ts';

const base = 'a\nb\nc\nd\ne\n';

describe('three-way merge', () => {
  it('merges edits that do not overlap', () => {
    const parts = mergeTexts({ base, yours: 'A\nb\nc\nd\ne\n', theirs: 'a\nb\nc\nd\nE\nf\n' });
    expect(mergedText(parts, new Map())).toBe('A\nb\nc\nd\nE\nf\n');
    expect(parts.flatMap((part) => (part.kind === 'change' ? [part.by] : []))).toEqual(['yours', 'theirs']);
  });

  it('merges edits to adjacent lines', () => {
    const parts = mergeTexts({ base, yours: 'a\nb\nC\nd\ne\n', theirs: 'a\nB\nc\nD\ne\n' });
    expect(mergedText(parts, new Map())).toBe('a\nB\nC\nD\ne\n');
  });

  it('requires a choice when both sides changed the same line', () => {
    const parts = mergeTexts({ base, yours: 'a\nb\nmine\nd\ne\n', theirs: 'a\nb\ntheirs\nd\ne\n' });
    const at = parts.findIndex((part) => part.kind === 'change');
    expect(mergedText(parts, new Map())).toBeNull();
    expect(mergedText(parts, new Map([[at, 'theirs']]))).toBe('a\nb\ntheirs\nd\ne\n');
    expect(mergedText(parts, new Map([[at, 'theirsThenYours']]))).toBe('a\nb\ntheirs\nmine\nd\ne\n');
  });

  it('merges identical edits without a conflict', () => {
    const parts = mergeTexts({ base, yours: 'x', theirs: 'x' });
    expect(mergedText(parts, new Map())).toBe('x');
  });

  it('reproduces either side when it is chosen throughout', () => {
    const text = fc
      .array(fc.constantFrom('a', 'b', 'c', ''), { maxLength: 8 })
      .map((lines) => lines.join('\n'));
    fc.assert(
      fc.property(text, text, text, (first, yours, theirs) => {
        const parts = mergeTexts({ base: first, yours, theirs });
        const all = (choice: 'yours' | 'theirs') => new Map(parts.map((_, at) => [at, choice] as const));
        expect(mergedText(parts, all('yours'))).toBe(yours);
        expect(mergedText(parts, all('theirs'))).toBe(theirs);
        if (yours === first) expect(mergedText(parts, new Map())).toBe(theirs);
        if (theirs === first) expect(mergedText(parts, new Map())).toBe(yours);
      }),
      { numRuns: sampleSize({ quick: 200, full: 2_000 }) },
    );
  });
});
