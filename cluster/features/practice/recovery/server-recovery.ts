/** Forced recovery and rebuild on the ZooKeeper engine. Every server gets the same files, so none is removed. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { CommandOutput } from '#api/commands.ts';
import type { Outcome } from '#api/errors.ts';
import { epochZxids } from '#api/history/log-ranges.ts';
import type { CopiesPlan } from '#api/outage/data-copies.ts';
import type { RebuildSummary } from '#api/recovery/recovery.ts';
import { fail, ok } from '#base/result.ts';
import { copiesErrors } from '#i18n/messages/copies.en.ts';
import { versionFolder } from '#zookeeper-files/input/data-files.ts';
import { lastSeenZxid } from '../backups/committed-log.ts';
import { jobTimeoutMs } from '../backups/jobs.ts';
import { stateOfFile } from '../backups/kept-state.ts';
import { highestEpochSeen, locateServers, replaceServerFiles } from '../backups/server-replacement.ts';
import type { KeptState } from '../client-history/histories.ts';
import type { RecoveryEnvironment } from './environment.ts';
import { recoveryJobs } from './jobs.ts';
import { type RebuildInput, waitForMembers } from './rebuild.ts';

interface ServerRecovery {
  readonly survivor: number | null;
  /** The file to rebuild from, or null to recover from the servers' files. */
  readonly backup: string | null;
  readonly discardSurvivor?: boolean | undefined;
  /** Null for a preview. */
  readonly plan: string | null;
}

export async function recoverServers(
  environment: RecoveryEnvironment,
  request: ServerRecovery,
): Outcome<CommandOutput<'recovery.runServers'>> {
  const { ensembleStore, offline, event, view } = environment;
  const servers = await locateServers(ensembleStore);
  if (!servers.ok) return servers;
  const seen = {
    epochSeen: Math.max(view().term, highestEpochSeen(ensembleStore)),
    seenZxid: lastSeenZxid(environment),
  };
  const input = { ...request, ...seen, servers: servers.value, dataFolder: ensembleStore.path };
  const run = (plan: string | null) =>
    offline.run(recoveryJobs.recoverServers, { ...input, plan }, { timeoutMs: jobTimeoutMs });
  if (request.plan !== null && view().leader !== null && request.backup === null)
    return fail(copiesErrors.stillServing());
  const preview = await run(null);
  if (!preview.ok) return preview;
  const { plan } = preview.value;
  const kept =
    plan &&
    (request.backup === null
      ? stateOfPlan(plan)
      : await stateOfFile(request.backup, plan.zxid, ensembleStore));
  const lostWrites = kept === null ? undefined : environment.losses.preview(kept);
  if (request.plan === null) return ok({ ...preview.value, archived: [], unavailable: [], lostWrites });
  if (kept === null || plan?.id !== request.plan) return fail(copiesErrors.planChanged({ id: request.plan }));
  const { zxid, znodes, epoch: term } = plan;
  const member = request.survivor;
  const operation = member === null ? 'rebuild' : 'recovery';
  event({ kind: `${operation}Started`, level: 'warn', member, facts: { zxid } });
  const fromMs = Date.now();
  const replaced = await replaceServerFiles(
    environment,
    { kind: 'recovery', servers: servers.value },
    async () => {
      const written = await run(plan.id);
      if (written.ok) environment.losses.installed(kept, term * epochZxids);
      if (written.ok && !plan.isComplete) environment.onRollback({ zxid, fromMs, toMs: Date.now() });
      return written;
    },
  );
  if (!replaced.ok) {
    event({ kind: `${operation}Failed`, level: 'error', member, facts: { reason: replaced.error.what } });
    return replaced;
  }
  event({ kind: `${operation}Finished`, level: 'info', member, facts: { zxid, znodes, term } });
  return ok({ ...replaced.value, unavailable: await waitForMembers(environment), lostWrites });
}

/** The zxids of another history can equal those of the kept one, so they are not among the missing ranges. */
function stateOfPlan({ zxid, missing }: CopiesPlan): KeptState {
  const unreadable = missing.filter(({ reason }) => reason !== 'otherHistory');
  return {
    zxid: Number(zxid),
    missing: unreadable.map(({ from, to }) => ({ from: Number(from), to: Number(to) })),
  };
}

export async function rebuildServers(
  environment: RecoveryEnvironment,
  { file, discardSurvivor, plan: confirmed }: RebuildInput & { readonly plan: string | null },
): Outcome<RebuildSummary> {
  const servers = await locateServers(environment.ensembleStore);
  if (!servers.ok) return servers;
  const archived = servers.value
    .filter(({ data }) => existsSync(join(data, versionFolder)))
    .map(({ id }) => id);
  const outcome = await recoverServers(environment, {
    survivor: null,
    backup: file,
    discardSurvivor,
    plan: confirmed,
  });
  if (!outcome.ok) return outcome;
  const { plan, unavailable, lostWrites } = outcome.value;
  if (plan === null) return fail(copiesErrors.survivorRequired());
  return ok({
    plan: plan.id,
    zxid: plan.zxid,
    znodes: plan.znodes,
    term: plan.epoch,
    preconditions: plan.warnings.map((what) => ({ kind: 'backup', state: 'yours', what })),
    members: servers.value.map(({ id }) => id),
    archived,
    lostWrites,
    ...(confirmed !== null && { unavailable }),
  });
}
