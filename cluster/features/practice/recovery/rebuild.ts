/** Rebuilds the ensemble from a backup after its quorum is lost for good. */

import type { MemberView } from '#api/ensemble/ensemble.ts';
import type { ApiError } from '#api/errors.ts';
import { epochZxids } from '#api/history/log-ranges.ts';
import type { RebuildSource, RebuildSummary } from '#api/recovery/recovery.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { nextChangeOrPoll } from '#control/supervisor/environment.ts';
import { recordSaveFailed } from '#control/supervisor/failures.ts';
import { waitForLeader } from '#control/supervisor/wait-for-leader.ts';
import { stateOfFile } from '../backups/kept-state.ts';
import type { KeptState } from '../client-history/histories.ts';
import type { RecoveryEnvironment } from './environment.ts';
import { rebuildPlanChanged, refusedRecovery } from './errors.ts';
import { finishRebuild } from './install-rebuild.ts';
import { recoveryJobs } from './jobs.ts';

/** Allows for writing the backup into every data directory. */
const prepareTimeoutMs = 900_000;
/** How long a running member may take to follow the new leader. */
const joinTimeoutMs = 15_000;

type Outcome = Promise<Result<RebuildSummary, ApiError>>;

export interface RebuildInput extends Pick<RebuildSource, 'epoch' | 'discardSurvivor'> {
  readonly file: string;
}

interface PlannedRebuild extends RebuildInput {
  readonly plan: string;
}

export async function rebuildEnsemble(environment: RecoveryEnvironment, request: PlannedRebuild): Outcome {
  // Validate the plan before stopping any member.
  const preview = await previewRebuild(environment, request);
  if (!preview.ok) return preview;
  if (preview.value.plan !== request.plan) return fail(refusedRecovery(rebuildPlanChanged(request.plan)));
  const { event } = environment;
  event({
    kind: 'rebuildStarted',
    level: 'warn',
    member: null,
    facts: { zxid: preview.value.zxid },
  });
  const kept = await stateOfFile(request.file, preview.value.zxid, environment.ensembleStore);
  const outcome = await execute(environment, request, kept);
  if (outcome.ok) {
    const { zxid, znodes, term } = outcome.value;
    event({
      kind: 'rebuildFinished',
      level: 'info',
      member: null,
      facts: { zxid, znodes, term },
    });
  } else {
    const facts = { reason: outcome.error.what };
    event({ kind: 'rebuildFailed', level: 'error', member: null, facts });
  }
  return outcome.ok ? ok({ ...outcome.value, lostWrites: preview.value.lostWrites }) : outcome;
}

async function execute(environment: RecoveryEnvironment, request: PlannedRebuild, kept: KeptState): Outcome {
  const { memberProcesses, ensembleStore, changes } = environment;
  const stopped = memberProcesses.members.filter(({ isDown }) => !isDown);
  const rebuilt = await memberProcesses.whileAllDown(async () => {
    const prepared = await prepareRebuild(environment, request);
    if (!prepared.ok) return prepared;
    const installed = finishRebuild(ensembleStore.path);
    if (!installed.ok) return fail(recordSaveFailed(installed.error));
    const saved = ensembleStore.update(installed.value ?? {});
    return saved.ok ? prepared : fail(recordSaveFailed(saved.error));
  });
  if (!rebuilt.ok) {
    await Promise.all(stopped.map((member) => member.start()));
    return rebuilt;
  }
  environment.losses.installed(kept, request.epoch === 'new' ? rebuilt.value.term * epochZxids : null);
  changes.forget();
  // Like a replacement, a rebuilt member has a new identity and starts with the configuration for it.
  memberProcesses.clearMisconfigurations();
  const started = await Promise.all(memberProcesses.members.map((member) => member.start()));
  const elected = await waitForLeader(environment, null);
  if (elected.ok) return ok({ ...rebuilt.value, unavailable: await waitForMembers(environment) });
  return started.find((result) => !result.ok) ?? elected;
}

/** Waits until every member has joined or exited. Returns those that have not joined. */
export async function waitForMembers(environment: RecoveryEnvironment): Promise<number[]> {
  const { ensembleStore, memberProcesses, view, isClosing } = environment;
  const needsLeader = ensembleStore.record.settings.elections !== 'manual';
  for (const startedMs = performance.now(); ; await nextChangeOrPoll(environment)) {
    const { members, leader } = view();
    const hasJoined = ({ process, report }: MemberView) =>
      process.kind === 'up' && (!needsLeader || (report?.serving === true && report.leader === leader));
    const missing = members.filter((member) => !hasJoined(member)).map(({ id }) => id);
    const isSettled = missing.every((id) => memberProcesses.get(id)?.isDown !== false);
    if (isSettled || isClosing() || performance.now() - startedMs > joinTimeoutMs) return missing;
  }
}

export async function previewRebuild(environment: RecoveryEnvironment, request: RebuildInput): Outcome {
  const planned = await prepareRebuild(environment, { ...request, plan: null });
  if (!planned.ok) return planned;
  const kept = await stateOfFile(request.file, planned.value.zxid, environment.ensembleStore);
  return ok({ ...planned.value, lostWrites: environment.losses.preview(kept) });
}

/** With a null `plan`, this only previews and members may be running. */
function prepareRebuild(
  { offline, ensembleStore, view }: RecoveryEnvironment,
  request: RebuildInput & { readonly plan: string | null },
): Outcome {
  const job = { ...request, dataFolder: ensembleStore.path, termSeen: view().term };
  return offline.run(recoveryJobs.prepareRebuild, job, { timeoutMs: prepareTimeoutMs });
}
