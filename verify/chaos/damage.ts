/**
 * Damages a member's files and restarts it. The member must either serve again, repairing itself if
 * necessary, or exit with a specific error, in which case it is replaced.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { SeededRandom } from '#base/seeded-random.ts';
import { type ChaosContext, type Injection, memberOf } from './context.ts';
import { type FaultSpec, heal, inject } from './inject.ts';
import { replaceMember } from './replace.ts';

const pollMs = 50;
/** Allows for concurrent faults on other members. */
const repairTimeoutMs = 60_000;

/** The member is restarted when the fault is healed. */
export function damageInjector(
  createFault: (random: SeededRandom) => FaultSpec,
): (context: ChaosContext, injection: Injection) => Promise<() => Promise<void>> {
  return async (context, { victims, random }) => {
    const [id] = victims;
    if (id === undefined) return async () => undefined;
    context.budget.markDamaged(id);
    const fault = { ...createFault(random), stateAfter: 'down' };
    const faultId = await inject(context, { fault, target: String(id) });
    const record = context.supervisor.faults.list().find((candidate) => candidate.id === faultId);
    for (const { what } of record?.done ?? []) context.log(`member ${id}: ${what}`);
    return async () => {
      // Writes with an ignored fsync are lost only at a power failure, which the kill simulates.
      if (fault.kind === 'ignoreFsync') {
        await context.supervisor.operate(id, 'kill');
        if (faultId !== null) await heal(context, faultId);
      }
      await restartMember(context, id);
    };
  };
}

async function restartMember(context: ChaosContext, id: number): Promise<void> {
  const started = await context.supervisor.operate(id, 'start');
  if (!started.ok) {
    await handleStartupFailure(context, id);
    return;
  }
  let wasRepairing = false;
  for (const startedMs = performance.now(); performance.now() - startedMs < repairTimeoutMs; ) {
    const { process, report } = memberOf(context, id);
    if (process.kind === 'crashed') {
      await handleStartupFailure(context, id);
      return;
    }
    if (report?.repairing === true) wasRepairing = true;
    if (report !== null && !report.repairing && report.serving) {
      context.budget.markRepaired(id);
      context.recordDamage(wasRepairing ? 'repaired' : 'unharmed');
      return;
    }
    await sleep(pollMs);
  }
  context.reportProblem(`member ${id} did not repair itself in ${repairTimeoutMs / 1_000} s`);
}

async function handleStartupFailure(context: ChaosContext, id: number): Promise<void> {
  const { process } = memberOf(context, id);
  const reason = process.kind === 'crashed' ? process.reason : null;
  if (reason === null) {
    context.reportProblem(`member ${id} exited without an error message after its files were damaged`);
    return;
  }
  context.log(`member ${id} rejected its data directory: ${reason}`);
  await replaceMember(context, id);
  context.budget.markRepaired(id);
  context.recordDamage('refusedAndReplaced');
}
