/** Decides whether a process that has ended in a round is started again. */

import type { Expectation } from './expectation.ts';
import type { RoundFault } from './rounds.ts';
import type { ProcessEnd, RunRecord } from './run-record.ts';

interface RestartRules {
  readonly expectation: Expectation;
  readonly fault: RoundFault;
  /** The user has said that a service manager restarts the application. */
  readonly isAlways: boolean;
}

/** Most services exit if a request of their start fails. That is no failure to recover, so they get one more start. */
export function restartOf(
  { instance, code, isReady }: Pick<ProcessEnd, 'instance' | 'code'> & { readonly isReady: boolean },
  { state: { ends, lostReply } }: RunRecord,
  { expectation, fault, isAlways }: RestartRules,
): ProcessEnd['restart'] {
  if (code === 0 && expectation.ended > 0) return null;
  if (isAlways) return 'always';
  const isInStart =
    fault.kind === 'lostReply' &&
    fault.isFirst &&
    (fault.place?.isInStart ?? expectation.start.requests.has(fault.request));
  const isFirstEnd = ends.every((end) => end.instance !== instance);
  return isInStart && lostReply !== null && !isReady && isFirstEnd ? 'refusedStart' : null;
}
