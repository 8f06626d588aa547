import { expect, it } from 'vitest';
import { followAlert } from './alert-events.ts';

it('adds one event each time the alert is raised or resolved', () => {
  const kinds: string[] = [];
  const update = followAlert(({ kind }) => kinds.push(kind));
  update({ alert: null, isAlertResolved: false });
  for (const isAlertResolved of [false, false, true, true, false]) update({ alert: 'Slow', isAlertResolved });
  expect(kinds).toEqual(['drillAlertRaised', 'drillAlertResolved', 'drillAlertRaised']);
});
