import { describe, expect, it } from 'vitest';
import { watchBits } from '#engine/observation/watched-paths.ts';
import {
  endWith,
  expectationFrom,
  periodOf,
  record,
  type Script,
  startMs,
} from '../testing/scripted-record.ts';
import { exceedsControl } from './callbacks.ts';
import { compare } from './comparison.ts';
import { controlSummary } from './coverage.ts';
import { type Expectation, expectationOf } from './expectation.ts';
import type { RunRecord } from './run-record.ts';
import { usesMax } from './uses.ts';

function judge(expectation: Expectation, run: RunRecord) {
  const { findings, notes } = compare(expectation, run, periodOf(expectation, run));
  return { findings: findings.map(({ kind, paths }) => `${kind} ${paths}`), notes: notes.join(' ') };
}

describe('a cache that keeps growing', () => {
  const keys = (step: number) =>
    Array.from({ length: 1 + Math.floor(step / 4) }, (_, key) => `/cache/${key}`);
  const control = record((step) => [{ watches: keys(step) }]);

  /** The session expires after the second entry. */
  function judgeCache(kept: readonly string[], hasReacted: boolean) {
    const script: Script = (step) =>
      step < 8 ? [{ watches: keys(step) }] : [{ id: '2', watches: [...kept, ...keys(step).slice(2)] }];
    const run = record(script);
    run.markFault(startMs + 1_900);
    return judge(expectationOf(control, { ...endWith(control), hasReacted: () => hasReacted }), run);
  }

  it('is not tested if it sets none of the watches again on which it depends', () => {
    expect(judgeCache([], true)).toEqual({ findings: ['idleWatch /cache/0,/cache/1'], notes: '' });
  });

  it('passes if it sets all of them again', () => {
    expect(judgeCache(['/cache/0', '/cache/1'], true)).toEqual({ findings: [], notes: '' });
  });

  it.each([
    ['sets one of them again', ['/cache/0'], true],
    ['has shown no demand for them', [], false],
  ])('passes with the names of the missing entries if it %s', (_, kept, hasReacted) => {
    expect(judgeCache(kept, hasReacted)).toEqual({
      findings: [],
      notes: expect.stringMatching(/^Not compared: .*\/cache\/1, which the application had before the fault/),
    });
  });
});

describe('a watch whose creation the application has ignored', () => {
  const watching = (...watches: string[]) => record(() => [{ watches, bits: watchBits.creation }]);
  const control = watching('/gate', '/config');
  const expectation = expectationOf(control, endWith(control, ['/gate']));

  it('is named by the control, and by a round that lacks it', () => {
    expect(String(controlSummary(expectation, []))).toContain('Not compared: the watches on /gate, because');
    expect(judge(expectation, watching('/gate', '/config'))).toEqual({ findings: [], notes: '' });
    expect(judge(expectation, watching('/config'))).toEqual({
      findings: [],
      notes: expect.stringContaining('Not compared: the watches on /gate, which are missing.'),
    });
  });

  it('does not replace a sibling', () => {
    expect(judge(expectation, watching('/gate')).findings).toEqual(['watcher /config']);
  });
});

it('names the duration of the control, and a loop whose rate is not compared', () => {
  const sends = Array.from({ length: 8 }, () => ['setData', '/beat'] as const);
  expect(String(controlSummary(expectationFrom(record(() => [{ sends }])), []))).toMatch(
    /fewer than three times in these 14 s\. Not compared: the rate of setData on \/beat,/,
  );
});

it.each([
  [(step: number) => step % 16 < 4, 'Not decided with certainty: the rate of setData on /beat'],
  [(step: number) => step === 50, 'Not compared: setData on /beat,'],
])('names a request that is irregular or rare: %#', (isDue, expected) => {
  const control = record((step) => [
    { owns: ['/a'], sends: step === 0 ? [['setData', '/once']] : isDue(step) ? [['setData', '/beat']] : [] },
  ]);
  expect(String(controlSummary(expectationFrom(control), []))).toContain(expected);
});

it('does not name the requests that create a removed container again', () => {
  const sends = [
    ['exists', '/lock'],
    ['create-container', '/lock'],
  ] as const;
  const control = record((step) => [{ owns: ['/a'], sends: step % 50 === 0 ? sends : [] }]);
  expect(String(controlSummary(expectationFrom(control), []))).not.toContain('/lock');
});

it('says that a run has too many paths to compare their names', () => {
  const registered = () => record(() => [{ owns: ['/a'] }]);
  const [expectation, run] = [expectationFrom(registered()), registered()];
  const period = periodOf(expectation, run);
  const [use] = run.uses.values();
  for (let index = 0; use !== undefined && index < usesMax; index += 1)
    run.uses.set(String(index), { ...use, kind: 'getData' });
  expect(compare(expectation, run, period).notes.join()).toContain('Not compared: the names of the paths');
});

it('lets one instance take over the callback of another', () => {
  const reads = (most: number, total: number) =>
    ({ kind: 'getData-watch', path: '/a', most, total, sessions: [] }) as const;
  expect([reads(2, 2), reads(1, 3), reads(2, 3)].map(exceedsControl([reads(1, 2)]))).toEqual([
    false,
    false,
    true,
  ]);
});
