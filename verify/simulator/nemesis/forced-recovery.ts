/**
 * Simulates permanent quorum loss: stops all members, wipes a majority and forces quorum recovery from one
 * survivor (wal/offline). The others rejoin empty. The checkers are told which entries may be lost.
 */

import type { Entry } from '#base/entry.ts';
import { nextIndex, term } from '#base/ids.ts';
import { isJoint } from '#base/membership.ts';
import { decodeHardState, encodeHardState } from '#engine/consensus/hard-state-codec.ts';
import { compareDirectories } from '#engine/wal/offline/compare.ts';
import { forceRecovery } from '#engine/wal/offline/force-recovery.ts';
import { planRecovery, type RecoveryPlan } from '#engine/wal/offline/recovery-plan.ts';
import { Violation } from '#features/shared/checkers/violation.ts';
import { SimDisk } from '../disk.ts';
import type { SimMember } from '../member.ts';
import { type FaultContext, recordFault } from './context.ts';

export function canForceRecovery({ ensemble, budget }: FaultContext): boolean {
  const { membership } = ensemble;
  const voters = ensemble.currentMembers.filter(({ id }) =>
    membership.voters.some((identity) => identity.id === id),
  );
  return (
    membership.voters.length >= 2 &&
    voters.length === membership.voters.length &&
    !isJoint(membership) &&
    !budget.othersDamaged(null)
  );
}

/**
 * Starts the survivor, then passes the members that must rejoin to `restore`. Throws a `Violation` if
 * recovery is refused.
 */
export async function destroyQuorumAndRecover(
  context: FaultContext,
  restore: (machines: readonly SimMember[]) => void,
): Promise<void> {
  const { ensemble, clients, random } = context;
  const victims = pickVictims(context);
  const survivors = ensemble.currentMembers.filter((member) => !victims.includes(member));
  for (const member of ensemble.members) {
    member.healDisk();
    member.hold();
  }
  for (const client of clients) client.disconnect();
  for (const member of victims) ensemble.wipe(member);
  recordFault(context, 'forcedRecovery', `destroyed ${victims.map(({ id }) => id).join(',')}`);
  const { survivor, plan, log } = chooseSurvivor(survivors);
  context.trace.log(`recovers from ${survivor.name}: ${plan.last.index} entries, term ${plan.term}`);
  const recovered = await forceRecovery({
    disk: survivor.directory.disk.open((callback) => callback()),
    archive: new SimDisk(context).open((callback) => callback()),
    plan,
    hardState: encodeHardState({ term: plan.term, votedFor: null }),
  });
  if (!recovered.ok) throw new Violation('forced recovery', String(recovered.error.what));
  context.onForcedRecovery(plan.last.index, log);
  for (const member of ensemble.members) member.release();
  survivor.start();
  const others = [...survivors.filter((member) => member !== survivor), ...victims];
  // Start some members before they are re-added, to check that they are fenced.
  for (const member of others) if (random.chance(0.5)) member.start();
  restore(others);
}

/** Picks a majority of the voters, but always leaves one survivor. */
function pickVictims({ ensemble, random }: FaultContext): readonly SimMember[] {
  const { voters } = ensemble.membership;
  const candidates = ensemble.currentMembers.filter(({ id }) =>
    voters.some((identity) => identity.id === id),
  );
  const majority = Math.floor(voters.length / 2) + 1;
  const count = random.between({ min: majority, max: Math.max(majority, voters.length - 1) });
  const victims = new Set<SimMember>();
  while (victims.size < Math.min(count, candidates.length - 1)) victims.add(random.pick(candidates));
  return [...victims];
}

function chooseSurvivor(survivors: readonly SimMember[]): {
  readonly survivor: SimMember;
  readonly plan: RecoveryPlan;
  readonly log: readonly Entry[];
} {
  const comparison = compareDirectories(
    survivors.map((member) => ({
      name: member.name,
      disk: member.directory.disk.open((callback) => callback()),
    })),
  );
  const survivor = survivors.find(({ name }) => name === comparison.recommended);
  if (survivor === undefined) throw new Violation('forced recovery', 'no survivor is recommended');
  const plan = planRecovery(comparison, {
    survivor: survivor.name,
    termOf: (bytes) => {
      const hardState = decodeHardState(bytes);
      return hardState.ok ? hardState.value.term : term(0);
    },
  });
  if (!plan.ok) throw new Violation('forced recovery', `${survivor.name} is refused: ${plan.error.kind}`);
  const log = comparison.scans.flatMap((scan) =>
    scan.name === survivor.name && scan.kind === 'readable'
      ? scan.inspection.entries(nextIndex(scan.inspection.base.index), plan.value.last.index)
      : [],
  );
  return { survivor, plan: plan.value, log };
}
