// @module-tag slow-file
import { expect, it } from 'vitest';
import { lessonNames, stepsOf } from './lessons.ts';
import {
  atStep,
  continueLesson,
  deliverAll,
  freePlay,
  perform,
  progressOf,
  rewind,
  type Session,
  stepForward,
} from './session.ts';
import { historyActionsMax, World } from './world.ts';

const worldOf = ({ setup, actions }: Session) => new World(setup, actions);
const campaigning = perform(freePlay({ algorithm: 'paxos', size: 3 }), {
  kind: 'electionTimeout',
  member: 1,
});

it('steps back and forward, and forgets undone actions after a different one', () => {
  const settled = deliverAll(campaigning);
  const earlier = rewind(settled, 1);
  expect(worldOf(earlier).members).toEqual(worldOf(campaigning).members);
  expect(stepForward(earlier)?.actions).toEqual(settled.actions.slice(0, 2));
  expect(stepForward(perform(earlier, { kind: 'crash', member: 2 }))).toBeNull();
});

it('keeps a delayed message in flight, and delivers both copies of a duplicate', () => {
  const session = perform(perform(campaigning, { kind: 'delay', id: 2 }), { kind: 'duplicate', id: 1 });
  const { inFlight, events } = worldOf(deliverAll(session));
  expect(inFlight).toMatchObject([{ id: 2, isDelayed: true }]);
  const prepares = events.filter(
    ({ outcome, envelope }) => outcome !== null && envelope?.message.kind === 'prepare',
  );
  expect(prepares.map(({ after }) => after.id)).toEqual([2, 2]);
});

it('stops at the history limit and says so', () => {
  const copies = Array.from({ length: historyActionsMax - 3 }, () => ({ kind: 'duplicate', id: 1 }) as const);
  const world = worldOf(deliverAll(copies.reduce(perform, campaigning)));
  expect(world.events).toHaveLength(historyActionsMax);
  expect(String(world.whyUnavailable({ kind: 'crash', member: 1 }))).toContain('limit of 300 events');
});

it('leaves a lesson and returns to the same step', () => {
  const step = atStep(stepsOf('one-value'), 1);
  const diverged = perform(step, { kind: 'crash', member: 1 });
  expect(progressOf(diverged)).toBe('diverged');
  expect(stepForward(diverged)).toBeNull();
  expect(continueLesson(diverged)).toEqual(step);
  expect(progressOf(rewind(diverged, step.actions.length))).toBe('complete');
});

it('follows a user who performs the actions of the lesson', () => {
  const session = perform(atStep(stepsOf('split-vote'), 0), { kind: 'electionTimeout', member: 1 });
  expect([session.stepIndex, progressOf(session)]).toEqual([1, 'partial']);
});

it.each(lessonNames)('reaches every step of %s one event at a time', (name) => {
  const steps = stepsOf(name);
  const completed: number[] = [];
  for (let session: Session | null = atStep(steps, 0); session !== null; session = stepForward(session))
    if (progressOf(session) === 'complete') completed.push(session.stepIndex);
  expect(completed).toEqual([...steps.keys()]);
  expect(continueLesson(atStep(steps, steps.length - 1))).toBeNull();
});
