import { expect, it, vi } from 'vitest';
import { ProgramRunner } from '../hosts/program-runner.ts';
import { testOptions } from '../hosts/testing/test-hosts.ts';
import { DeferredInterruption } from './deferred-interruption.ts';

it('ends the commands at once, unless it is deferred', async () => {
  expect(new DeferredInterruption(AbortSignal.abort()).signal.aborted).toBe(true);
  const requested = new AbortController();
  const interruption = new DeferredInterruption(requested.signal);
  const onRequest = vi.fn();
  const wasAborted = await interruption.deferDuring(async () => {
    requested.abort();
    return interruption.signal.aborted;
  }, onRequest);
  expect([wasAborted, interruption.signal.aborted, onRequest.mock.calls.length]).toEqual([false, true, 1]);
});

it.for([true, false])(
  'gives a command its own process group if an interruption is deferred (%s)',
  { tags: ['posix'] },
  async (isDeferred) => {
    const runner = new ProgramRunner(testOptions({ isUninterruptible: () => isDeferred }));
    // Signal 0 only tests that a group with this process's id exists.
    const { exitCode } = await runner.run([process.execPath, '-e', 'process.kill(-process.pid, 0)']);
    expect(exitCode === 0).toBe(isDeferred);
  },
);
