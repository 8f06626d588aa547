import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { createQuit, finishHostChanges } from './quitting.ts';

function recordingQuit(close: () => Promise<void>, finish = () => Promise.resolve()) {
  const steps: string[] = [];
  const quit = createQuit({
    finish,
    close: () => {
      steps.push('close');
      return close();
    },
    kill: () => void steps.push('kill'),
    exit: (code) => void steps.push(`exit ${code}`),
    deadlineMs: 30,
  });
  return { quit, steps };
}

it('exits once the members have stopped', async () => {
  const { quit, steps } = recordingQuit(() => Promise.resolve());
  await quit();
  expect(steps).toEqual(['close', 'exit 0']);
});

it('closes only once when called repeatedly', async () => {
  const { quit, steps } = recordingQuit(() => Promise.resolve());
  await Promise.all([quit(), quit()]);
  await quit();
  expect(steps).toEqual(['close', 'exit 0']);
});

it('kills the members after the deadline', async () => {
  const { quit, steps } = recordingQuit(() => new Promise(() => undefined));
  await quit();
  expect(steps).toEqual(['close', 'kill', 'exit 1']);
});

it('kills the members if closing fails', async () => {
  const { quit, steps } = recordingQuit(() => Promise.reject(new Error('stuck')));
  await quit();
  expect(steps).toEqual(['close', 'kill', 'exit 1']);
});

it('waits beyond the deadline for a stopped server to start', async () => {
  const { quit, steps } = recordingQuit(
    () => Promise.resolve(),
    () =>
      finishHostChanges(
        { servers: () => ['zk-1'], interrupt: () => sleep(90).then(() => void steps.push('started')) },
        () => Promise.reject(new Error('The window is closed.')),
      ),
  );
  await quit();
  expect(steps).toEqual(['started', 'close', 'exit 0']);
});
