/** Replaces a member as an operator would, resuming the change if faults interrupt it. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { ChaosContext } from './context.ts';

const pollMs = 100;
/** Allows for elections, snapshot transfer and catch-up under concurrent faults. */
const replaceTimeoutMs = 120_000;

/** Resolves when the new incarnation is a voter, or after reporting a timeout. */
export async function replaceMember(context: ChaosContext, id: number): Promise<void> {
  const { changes } = context.supervisor;
  let changeId: string | null = null;
  let reason = 'not started';
  for (const startedMs = performance.now(); performance.now() - startedMs < replaceTimeoutMs; ) {
    const { current, unfinished } = changes;
    if (current !== null && current.id === changeId && current.state === 'done') {
      context.log(`member ${id} replaced`);
      return;
    }
    if (current?.state === 'running') reason = `still in step ${current.step}`;
    else if (unfinished !== null) changes.resume();
    else {
      const started = changes.start({ kind: 'replace', member: id });
      if (started.ok) changeId = started.value.id;
      else reason = String(started.error.what);
    }
    await sleep(pollMs);
  }
  context.reportProblem(`member ${id} was not replaced in ${replaceTimeoutMs / 1_000} s: ${reason}`);
}
