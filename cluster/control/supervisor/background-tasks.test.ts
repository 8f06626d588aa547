import { expect, it } from 'vitest';
import { BackgroundTasks } from './background-tasks.ts';
import type { NewEvent } from './event-history.ts';

it('reports task failures and suppresses repeated ones', async () => {
  const events: NewEvent[] = [];
  const backgroundTasks = new BackgroundTasks((event) => events.push(event));
  const failWith = (problem: string) => () => {
    throw new Error(problem);
  };
  for (const problem of ['no space', 'no space', 'no such folder'])
    await backgroundTasks.run(failWith(problem));
  await backgroundTasks.run(() => Promise.reject(new Error('too late')));
  await backgroundTasks.run(() => 'well');
  expect(events.map(({ facts }) => facts['problem'])).toEqual(['no space', 'no such folder', 'too late']);
});
