/** Replaces a member as an operator would, resuming the change if faults interrupt it. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Arena } from './arena.ts';

const pollMs = 100;
/** Allows for elections, snapshot transfer and catch-up under concurrent faults. */
const replaceTimeoutMs = 120_000;

/** Resolves when the new incarnation is a voter, or after reporting a timeout. */
export async function replaceMember(arena: Arena, id: number): Promise<void> {
  const { changes } = arena.supervisor;
  let ours: string | null = null;
  let why = 'not started';
  for (const startedMs = performance.now(); performance.now() - startedMs < replaceTimeoutMs; ) {
    const { current, unfinished } = changes;
    if (current !== null && current.id === ours && current.state === 'done') {
      arena.tell(`member ${id} replaced`);
      return;
    }
    if (current?.state === 'running') why = `still in step ${current.step}`;
    else if (unfinished !== null) changes.resume();
    else {
      const begun = changes.begin({ kind: 'replace', member: id });
      if (begun.ok) ours = begun.value.id;
      else why = String(begun.error.what);
    }
    await sleep(pollMs);
  }
  arena.complain(`member ${id} was not replaced in ${replaceTimeoutMs / 1_000} s: ${why}`);
}
