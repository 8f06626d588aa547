/** Waits for a condition in the programs and harnesses that cannot use Vitest's `expect.poll`. */
import { setTimeout as sleep } from 'node:timers/promises';

export async function until(
  what: string,
  isMet: () => boolean | Promise<boolean>,
  periodMs = 400,
  timeoutMs = 150_000,
): Promise<void> {
  const deadline = performance.now() + timeoutMs;
  while (!(await isMet())) {
    if (performance.now() > deadline) throw new Error(`Timed out waiting for ${what}`);
    await sleep(periodMs);
  }
}
