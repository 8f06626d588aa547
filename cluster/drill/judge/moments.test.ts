import { expect, it } from 'vitest';
import { ensembleWith, observationWith } from '../testing/sample.ts';
import { isAlarmed } from './moments.ts';

it('detects an alert from a new health finding or autopilot escalation', () => {
  const health = { ...ensembleWith().health, reasons: [{ kind: 'noLeader', sinceMs: 0 } as const] };
  const leaderless = ensembleWith({ health });
  expect(isAlarmed(observationWith())).toBe(false);
  expect(isAlarmed(observationWith({ ensemble: leaderless }))).toBe(true);
  expect(isAlarmed(observationWith({ ensemble: leaderless, before: leaderless }))).toBe(false);
  const needsPerson = [
    { sinceMs: 0, member: 2, what: 'member 2 is lost', todo: 'replace it', page: 'lost-member' },
  ];
  const asking = ensembleWith({ autopilot: { policies: [], needsPerson } });
  expect(isAlarmed(observationWith({ ensemble: asking }))).toBe(true);
  expect(isAlarmed(observationWith({ ensemble: asking, before: asking }))).toBe(false);
});
