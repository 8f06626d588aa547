/**
 * Retries startup while the disk is full. A running member can wait indefinitely, but a starting one must
 * create a log segment before it contacts its peers, and the supervisor is waiting for it.
 */
import { fail, type Result } from '../base/result.ts';
import type { Clock } from '../ports/clock.ts';
import type { Trace } from '../ports/trace.ts';
import { type Refusal, stillFull } from './refusal.ts';

/** Shorter than the timeouts of the supervisor and of `muster start`, so that the caller gets the cause. */
const patienceMs = 10_000;
/** Every attempt reads the log again. */
const retryMs = 1_000;

export async function whenThereIsRoom<Value>(
  attempt: () => Promise<Result<Value, Refusal>>,
  { clock, trace, member }: { readonly clock: Clock; readonly trace: Trace; readonly member: number },
): Promise<Result<Value, Refusal>> {
  const sinceMs = clock.monotonicMs();
  for (let attempts = 1; ; attempts += 1) {
    const tried = await attempt();
    const waitedMs = clock.monotonicMs() - sinceMs;
    if (tried.ok || tried.error.reason.code !== 'noSpace') {
      if (attempts > 1 && tried.ok) trace.emit('info', 'diskRecovered', { troubledMs: waitedMs });
      return tried;
    }
    if (waitedMs >= patienceMs) return fail(stillFull(tried.error, { member, waitedMs }));
    if (attempts === 1) {
      const { what } = tried.error.reason;
      trace.emit('error', 'diskFull', { reason: what, starting: true, waitingMs: patienceMs });
    }
    await new Promise<void>((settle) => void clock.after(retryMs, settle));
  }
}
