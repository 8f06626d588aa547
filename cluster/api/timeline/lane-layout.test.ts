// @module-tag sampled
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  mergeCrowded,
  offsetText,
  placeMarks,
  placeSpans,
  positionOf,
  ticksOf,
  zoomed,
} from './lane-layout.ts';
import type { Mark, Span } from './lane-model.ts';

const scale = { fromMs: 0, toMs: 100_000, width: 1_000, rem: 16 };

describe('spans', () => {
  it('have a width without an end, also before the chart has been measured', () => {
    const span: Span = { fromMs: 0, toMs: Number.POSITIVE_INFINITY, style: 'ok', label: 'Acknowledged' };
    const widthIn = (width: number) => placeSpans({ ...scale, width }, [span], []).placed[0]?.width;
    expect([0, 1_000].map(widthIn)).toEqual([0, 1_000]);
  });

  const stopAt = (atMs: number): readonly Span[] => [
    { fromMs: 0, toMs: atMs, style: 'ok', label: 'Acknowledged' },
    {
      fromMs: atMs,
      toMs: atMs + 60,
      style: 'stopped',
      label: 'Stopped 60 ms',
      shortLabel: '60 ms',
      isLongestWait: true,
    },
    { fromMs: atMs + 60, toMs: 100_000, style: 'ok', label: 'Acknowledged' },
  ];

  it('become one path for each style only in a crowded lane, and keep their labels', () => {
    const merge = (stops: number) => {
      const short = Array.from({ length: stops }, (_, at) => stopAt(at * 100)[1] ?? []).flat();
      return mergeCrowded(placeSpans(scale, [...short, ...stopAt(50_000).slice(2)], []).placed, 2 * stops);
    };
    expect([merge(3).separate.length, merge(3).paths.size]).toEqual([4, 0]);
    const { separate, paths } = merge(100);
    expect(separate.map(({ label }) => label?.text)).toEqual(['Acknowledged']);
    expect(paths.get('stopped')?.match(/h3\.0V/g)).toHaveLength(100);
  });

  it('keep a short stop visible, with its label before that of the next span', () => {
    const { placed, callout } = placeSpans(scale, stopAt(10_000), []);
    expect(placed[1]).toMatchObject({ left: 100, width: 3, label: null });
    expect(callout).toMatchObject({ left: 103, span: { label: 'Stopped 60 ms' } });
    expect(placed[2]?.label?.left).toBeGreaterThanOrEqual(callout?.width ?? Number.NaN);
  });

  it('put that label before a stop at the end of the range', () => {
    const { callout } = placeSpans(scale, stopAt(99_000), []);
    expect(callout && callout.left + callout.width).toBeCloseTo(990);
  });

  it.each([
    [10_300, 'Stopped 60 ms'],
    [10_900, '60 ms'],
  ])('show it in the span once a zoom to %d gives it room', (toMs, text) => {
    const { placed, callout } = placeSpans({ ...scale, fromMs: 9_900, toMs }, stopAt(10_000), []);
    expect([placed[1], callout]).toMatchObject([{ label: { left: 0, text } }, null]);
  });

  it('put a label after the line of a mark that would cross it', () => {
    const mark: Mark = { atMs: 4_000, label: 'Member 1', text: '', kind: 'fault' };
    expect(placeSpans(scale, stopAt(50_000), [mark]).placed[0]?.label).toMatchObject({ left: 40 });
  });
});

describe('marks', () => {
  const markAt = (atMs: number, kind: Mark['kind'], label = 'Member 1'): Mark => ({
    atMs,
    kind,
    label,
    text: '',
  });

  it('get their labels by importance', () => {
    const marks = [0, 1, 2, 3, 4, 5].map((at) => markAt(50_000, at < 2 ? 'election' : 'fault'));
    const unlabelled = placeMarks(scale, marks, 2).filter(({ label }) => label === null);
    expect(unlabelled.map(({ mark }) => mark)).toEqual(marks.slice(0, 2));
  });

  it('shorten their labels, so that each of a series of repairs has one', () => {
    const marks = [30, 42, 54, 66, 78, 90].map((at) =>
      markAt(at * 1_000, 'repair', 'Operator corrected the configuration of member 3'),
    );
    for (const { label } of placeMarks(scale, marks, 2)) expect(label?.width).toBeGreaterThan(80);
  });

  it('never have labels that overlap or leave the track', () => {
    const mark = fc.tuple(
      fc.nat(100_000),
      fc.constantFrom('fault', 'election'),
      fc.string({ maxLength: 60 }),
    );
    fc.assert(
      fc.property(fc.array(mark, { maxLength: 20 }), (marks) => {
        const labels = placeMarks(
          scale,
          marks.map((it) => markAt(...it)),
          2,
        ).flatMap(({ label }) => label ?? []);
        for (const row of [0, 1]) {
          const edges = labels
            .filter((it) => it.row === row)
            .sort((a, b) => a.left - b.left)
            .flatMap(({ left, width }) => [left, left + width]);
          expect([0, ...edges, 1_000].every((edge, at, all) => edge >= (all[at - 1] ?? 0) - 0.01)).toBe(true);
        }
      }),
    );
  });
});

it('counts the ticks from the origin', () => {
  const { stepMs, times } = ticksOf({ ...scale, toMs: 2_000, width: 400 }, 700);
  expect(times.map((atMs) => String(offsetText(atMs - 700, stepMs)))).toEqual([
    '−500 ms',
    '0',
    '+500 ms',
    '+1 s',
  ]);
});

it.each([
  [1 / 4, 20_000, { fromMs: 15_000, toMs: 40_000 }],
  [1e-9, 0, { fromMs: 0, toMs: 100 }],
  [4, 50_000, { fromMs: -20_000, toMs: 110_000 }],
])('zooms by %d around %d within the limits', (factor, aroundMs, expected) => {
  expect(zoomed(scale, { factor, aroundMs, limits: { fromMs: -20_000, toMs: 110_000 } })).toEqual(expected);
});

it('places the only tick of an empty range at its start', () => {
  const empty = { fromMs: 5_000, toMs: 5_000, width: 600, rem: 16 };
  expect(ticksOf(empty, 5_000).times.map((atMs) => positionOf(empty, atMs))).toEqual([0]);
});
