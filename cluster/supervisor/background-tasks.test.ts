import { expect, it } from 'vitest';
import { BackgroundTasks } from './background-tasks.ts';
import type { NewEvent } from './timeline.ts';

it('reports task failures and suppresses repeated ones', async () => {
  const told: NewEvent[] = [];
  const backgroundTasks = new BackgroundTasks((event) => told.push(event));
  const refuse = (problem: string) => () => {
    throw new Error(problem);
  };
  for (const problem of ['no space', 'no space', 'no such folder'])
    await backgroundTasks.run(refuse(problem));
  await backgroundTasks.run(() => Promise.reject(new Error('too late')));
  await backgroundTasks.run(() => 'well');
  expect(told.map(({ facts }) => facts['problem'])).toEqual(['no space', 'no such folder', 'too late']);
});
