// @module-tag sampled
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { spansPerLaneMax, type TimeRange } from '#api/history/timeline.ts';
import { limitSpans, overlay, RangeSet, Track } from './spans.ts';

const includes = (atMs: number) => (range: TimeRange) => range.fromMs <= atMs && atMs < range.toMs;
const ranges = fc
  .array(fc.tuple(fc.nat(50), fc.integer({ min: 1, max: 10 })))
  .map((pairs) => pairs.map(([fromMs, ms]) => ({ fromMs, toMs: fromMs + ms })));

function setOf(added: readonly TimeRange[]): readonly TimeRange[] {
  const set = new RangeSet(100);
  for (const range of added) set.add(range);
  return set.ranges;
}

it('changes exactly the times that an overlay covers, in whatever order its ranges were added', () =>
  fc.assert(
    fc.property(ranges, ranges, (base, top) => {
      const spans = setOf(base).map((range) => ({ ...range, isCovered: false }));
      const result = overlay(spans, setOf(top), () => ({ isCovered: true }));
      for (let atMs = 0; atMs < 60; atMs += 1)
        expect(result.filter(includes(atMs)).map(({ isCovered }) => isCovered)).toEqual(
          base.some(includes(atMs)) ? [top.some(includes(atMs))] : [],
        );
    }),
    { numRuns: 50 },
  ));

it('limits a lane without losing a bad span', () =>
  fc.assert(
    fc.property(
      fc.array(fc.integer({ min: 1, max: 5_000 }), { minLength: 300, maxLength: 900 }),
      (lengths) => {
        let toMs = 0;
        const spans = lengths.map((ms, index) => {
          toMs += ms;
          return { fromMs: toMs - ms, toMs, severity: index % 3 };
        });
        const limited = limitSpans(spans, ({ severity }) => severity);
        expect(limited.length).toBeLessThanOrEqual(spansPerLaneMax);
        expect(
          spans.filter((span) => (limited.find(includes(span.fromMs))?.severity ?? -1) < span.severity),
        ).toEqual([]);
      },
    ),
    { numRuns: 10 },
  ));

it('replaces the values that exceed its limit with the unknown one', () => {
  const track = new Track(3, { value: 'unknown' });
  for (const [atMs, value] of ['a', 'b', 'c', 'd', 'e'].entries()) track.set(atMs, { value });
  expect(track.spans({ fromMs: 0, toMs: 5 }).map(({ fromMs, value }) => `${fromMs} ${value}`)).toEqual([
    '0 unknown',
    '3 d',
    '4 e',
  ]);
});
