import { expect, it } from 'vitest';
import { Unattended } from './background-tasks.ts';
import type { NewEvent } from './timeline.ts';

it('work that nobody waits for may fail: that is told, and not at every attempt', async () => {
  const told: NewEvent[] = [];
  const unattended = new Unattended((event) => told.push(event));
  const refuse = (problem: string) => () => {
    throw new Error(problem);
  };
  for (const problem of ['no space', 'no space', 'no such folder']) await unattended.run(refuse(problem));
  await unattended.run(() => Promise.reject(new Error('too late')));
  await unattended.run(() => 'well');
  expect(told.map(({ facts }) => facts['problem'])).toEqual(['no space', 'no such folder', 'too late']);
});
