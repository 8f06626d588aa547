/**
 * Forces quorum recovery of a supervised ensemble. The commit point is one entry in the survivor's log. A
 * crash before it changes nothing; after it, the survivor restarts as the only voter and the ensemble record
 * is reconciled with its log.
 */

import type { ApiError } from '#api/errors.ts';
import { epochZxids } from '#api/history/log-ranges.ts';
import type { RecoveryOutcome, RecoveryPlan, RecoveryPreview, RecoveryScan } from '#api/recovery/recovery.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { deleteBootRecord } from '#control/supervisor/boot-record.ts';
import { memberFolders } from '#control/supervisor/data-folder.ts';
import { recordSaveFailed } from '#control/supervisor/failures.ts';
import { waitForLeader } from '#control/supervisor/wait-for-leader.ts';
import { recoveryErrors } from '#i18n/messages/recovery.en.ts';
import type { KeptState } from '../client-history/histories.ts';
import { afterForcedRecovery } from './after-recovery.ts';
import type { RecoveryEnvironment } from './environment.ts';
import { refusedRecovery } from './errors.ts';
import { recoveryJobs } from './jobs.ts';

/** Allows for reading every data directory and copying the survivor's. */
const recoverTimeoutMs = 600_000;

type Outcome = Promise<Result<RecoveryOutcome, ApiError>>;

/** Checks that plan `id` is still current before stopping any member. */
export async function forceQuorumRecovery(
  environment: RecoveryEnvironment,
  {
    id,
    preview,
  }: { readonly id: string; readonly preview: () => Promise<Result<RecoveryPreview, ApiError>> },
): Outcome {
  const previewed = await preview();
  if (!previewed.ok) return previewed;
  const { plan, refusals } = previewed.value;
  if (plan?.id !== id) return fail(refusedRecovery(refusals[0] ?? recoveryErrors.planOutdated({ id })));
  const { event } = environment;
  const member = plan.survivor;
  event({ kind: 'recoveryStarted', level: 'warn', member, facts: { plan: id } });
  const fromMs = Date.now();
  const kept = stateOfMember(previewed.value.scan, member);
  const outcome = await execute(environment, plan, kept);
  if (outcome.ok) {
    const retained = { zxid: String(kept.zxid), termEnds: kept.termEnds?.map(String) };
    environment.onRollback({ ...retained, fromMs, toMs: Date.now() });
    const { archive, lost } = outcome.value;
    const facts = { archive, givenUp: lost.join(','), lostEntries: plan.lostAtLeast };
    event({ kind: 'recoveryFinished', level: 'info', member, facts });
  } else event({ kind: 'recoveryFailed', level: 'error', member, facts: { reason: outcome.error.what } });
  return outcome.ok ? ok({ ...outcome.value, lostWrites: plan.lostWrites }) : outcome;
}

/** Describes the zxids that the member's log contains. */
export function stateOfMember({ members }: RecoveryScan, member: number): KeptState {
  const directory = members.find((candidate) => candidate.member === member)?.directory;
  if (directory?.kind === 'server') return { zxid: Number(directory.lastZxid ?? 0) };
  return directory?.kind === 'readable'
    ? { zxid: Number(directory.state?.zxid ?? 0), termEnds: directory.termEnds?.map(Number) }
    : { zxid: 0 };
}

async function execute(
  environment: RecoveryEnvironment,
  { id, survivor }: RecoveryPlan,
  kept: KeptState,
): Outcome {
  const { memberProcesses, offline, ensembleStore, changes, event } = environment;
  const emitStep = (step: string): void =>
    event({ kind: 'recoveryStep', level: 'info', member: survivor, facts: { step } });
  const stopped = memberProcesses.members.filter(({ isDown }) => !isDown);
  const written = await memberProcesses.whileAllDown(() => {
    emitStep('stopped');
    const job = { dataFolder: ensembleStore.path, plan: id };
    return offline.run(recoveryJobs.recover, job, { timeoutMs: recoverTimeoutMs });
  });
  if (!written.ok) {
    await Promise.all(stopped.map((member) => member.start()));
    return written;
  }
  environment.losses.installed(kept, written.value.term * epochZxids);
  emitStep('written');
  // Reset the boot count, because the plan accepted this directory even if it is an older copy.
  deleteBootRecord(memberFolders(ensembleStore.path, survivor).bootFile);
  const saved = ensembleStore.update(
    afterForcedRecovery(ensembleStore.record, { outcome: written.value, nowMs: Date.now() }),
  );
  changes.forget();
  const started = (await memberProcesses.get(survivor)?.start()) ?? ok(null);
  if (!saved.ok) return fail(recordSaveFailed(saved.error));
  if (!started.ok) return started;
  const elected = await waitForLeader(environment, survivor);
  return elected.ok ? written : elected;
}
