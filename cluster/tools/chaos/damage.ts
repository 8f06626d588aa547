/**
 * Damages a member's files and restarts it. The member must either serve again, repairing itself if
 * necessary, or exit with a specific error, in which case it is replaced.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { SeededRandom } from '../../base/seeded-random.ts';
import { type Arena, memberOf, type Strike } from './arena.ts';
import { heal, inject, type Wanted } from './inject.ts';
import { replaceMember } from './replace.ts';

const pollMs = 50;
/** Allows for concurrent faults on other members. */
const repairTimeoutMs = 60_000;

/** The member is restarted when the fault is healed. */
export function damage(
  wanted: (random: SeededRandom) => Wanted,
): (arena: Arena, strike: Strike) => Promise<() => Promise<void>> {
  return async (arena, { victims, random }) => {
    const [id] = victims;
    if (id === undefined) return async () => undefined;
    arena.budget.damage(id);
    const fault = { ...wanted(random), leave: 'down' };
    const struck = await inject(arena, { fault, target: String(id) });
    const record = arena.supervisor.faults.list().find((one) => one.id === struck);
    for (const { what } of record?.done ?? []) arena.tell(`member ${id}: ${what}`);
    return async () => {
      // Writes with an ignored fsync are lost only at a power failure, which the kill simulates.
      if (fault.kind === 'lieAboutSync') {
        await arena.supervisor.operate(id, 'kill');
        if (struck !== null) await heal(arena, struck);
      }
      await comeBack(arena, id);
    };
  };
}

async function comeBack(arena: Arena, id: number): Promise<void> {
  const started = await arena.supervisor.operate(id, 'start');
  if (!started.ok) {
    await refused(arena, id);
    return;
  }
  let wasRepairing = false;
  for (const startedMs = performance.now(); performance.now() - startedMs < repairTimeoutMs; ) {
    const { process, report } = memberOf(arena, id);
    if (process.kind === 'crashed') {
      await refused(arena, id);
      return;
    }
    if (report?.repairing === true) wasRepairing = true;
    if (report !== null && !report.repairing && report.serving) {
      arena.budget.repaired(id);
      arena.healed(wasRepairing ? 'repaired' : 'unharmed');
      return;
    }
    await sleep(pollMs);
  }
  arena.complain(`member ${id} did not repair itself in ${repairTimeoutMs / 1_000} s`);
}

async function refused(arena: Arena, id: number): Promise<void> {
  const { process } = memberOf(arena, id);
  const reason = process.kind === 'crashed' ? process.reason : null;
  if (reason === null) {
    arena.complain(`member ${id} exited without an error message after its files were damaged`);
    return;
  }
  arena.tell(`member ${id} rejected its data directory: ${reason}`);
  await replaceMember(arena, id);
  arena.budget.repaired(id);
  arena.healed('refusedAndReplaced');
}
