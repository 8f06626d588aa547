import { expect, it } from 'vitest';
import { sampleReport } from '#control/supervisor/testing/sample-report.ts';
import { memberMetricValues } from './metric-values.ts';

it('leaves out the sessions of a member that has not applied its log yet', () => {
  const hasSessions = (serving: boolean) => {
    const now = { atMs: 0, report: sampleReport({ serving, sessions: 987 }) };
    const values = memberMetricValues(1, { engine: 'raft', now, before: null, lag: null, loopLagMs: 0 });
    return values.some(({ value }) => value === 987);
  };
  expect([hasSessions(true), hasSessions(false)]).toEqual([true, false]);
});
