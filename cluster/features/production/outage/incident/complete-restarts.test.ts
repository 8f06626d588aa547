import { expect, it } from 'vitest';
import { serving, sketchPlan, stopped } from '../runner/testing/simulated-run.ts';
import { stepsToCompleteRestarts } from './complete-restarts.ts';

/** Server 3 was stopped before the plan. */
it.each([
  ['stop1 start1 wait1', 0, ''],
  ['stop1 start1 wait1', 1, 'start1'],
  ['stop1 start1 wait1', 2, ''],
  ['stop1 copy1 start1', 2, 'copy1 start1'],
  ['stop1 stop2 copy2 start2 start1', 2, 'copy2 start2 start1'],
  ['stop1 stop2 start1 wait1 start2', 3, 'wait1 start2'],
  ['stop1 stop2 start1 start2', 1, 'start1'],
  ['stop1 stop2 start2 start1', 1, ''],
  ['stop1 start3 start1', 1, ''],
  ['stop1 stop2 clear2 start1 start2', 2, ''],
  ['stop1 stop2 clear2 start1 start2', 3, 'start1'],
  ['stop1 clear1 start1', 2, ''],
  ['stop1 stop2', 2, ''],
  ['stop3 start3', 1, ''],
])('continues "%s" after %i steps with "%s"', (plan, count, expected) => {
  const { actions } = sketchPlan(plan, [serving, serving, stopped]);
  const steps = stepsToCompleteRestarts(actions, actions.slice(0, count));
  expect(steps.map(({ kind, member }) => `${kind}${member?.id}`).join(' ')).toBe(expected);
});
