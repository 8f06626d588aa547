import { expect, it } from 'vitest';
import { changeKindOf } from './change-kind.ts';
import { sampleReport } from './testing/sample-report.ts';

const previous = sampleReport({ role: 'follower', leader: 1, term: 1, serving: true, loopLagMs: 0 });

it('treats a report with new log positions and measurements as periodic', () => {
  const report = { ...previous, last: previous.last + 100, loopLagMs: 5 };
  expect(changeKindOf(previous, report, false)).toBe('activeReport');
  expect(changeKindOf(previous, report, true)).toBe('idleReport');
});

it.each([
  { role: 'leader' },
  { leader: null },
  { term: 2 },
  { serving: false },
  { loopLagMs: 3_000 },
] as const)('treats a report with %o as a change of state', (change) =>
  expect(changeKindOf(previous, { ...previous, ...change }, true)).toBe('state'),
);

it('treats the first report as a change of state', () => {
  expect(changeKindOf(undefined, previous, false)).toBe('state');
});
