/** Job that recovers the servers of the ZooKeeper engine from their own files, or rebuilds them from a backup. */

import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { fail, ok } from '#base/result.ts';
import type { JobInput, JobOutcome } from '#control/jobs/jobs.ts';
import { catchFileErrors } from '#control/jobs/unusable-file.ts';
import { epochsOf, installServers } from '#features/practice/backups/worker/install-job.ts';
import type { recoveryJobs } from '#features/practice/recovery/jobs.ts';
import { compareCopies } from '#features/shared/copies/compare-copies.ts';
import { scanCopies, scanPaths } from '#features/shared/copies/scan-copies.ts';
import { confirmedPlan, recoveredTree } from '#features/shared/copies/write-recovered.ts';
import { scanServer } from '#features/shared/server-scan/worker/server-scan.ts';
import { copiesErrors } from '#i18n/messages/copies.en.ts';
import { serverCopy } from '#zookeeper-files/input/group-copies.ts';
import { serverAgainstRebuild } from './preconditions.ts';

export function recoverServersJob(
  input: JobInput<typeof recoveryJobs.recoverServers>,
): JobOutcome<typeof recoveryJobs.recoverServers> {
  const { servers, backup, survivor, seenZxid } = input;
  const temporaryFolder = join(input.dataFolder, 'jobs', `extracted-${process.pid}`);
  return catchFileErrors(async () => {
    const readable: number[] = [];
    for (const server of backup === null ? [] : servers) {
      const directory = await scanServer(server, { id: server.id });
      if (directory.kind === 'server' && Number(directory.state?.zxid ?? 0) > 0) readable.push(server.id);
    }
    const member = serverAgainstRebuild(readable, { ...input, servers: servers.length });
    if (member !== null) return fail(copiesErrors.stillReadable({ member }));
    const scan =
      backup === null
        ? await scanCopies(
            servers.map((server) => serverCopy(server.id, server)),
            {},
          )
        : await scanPaths([backup], { temporaryFolder });
    const epoch = Math.max(input.epochSeen, ...servers.flatMap(epochsOf));
    const selection = { survivor: survivor === null ? null : String(survivor), limit: null };
    const comparison = await compareCopies(scan, selection, { epoch, zxid: seenZxid });
    if (input.plan !== null) {
      const plan = confirmedPlan(comparison, input.plan);
      await installServers(servers, recoveredTree(comparison, plan), plan.epoch);
    }
    return ok(comparison.view);
  }).finally(() => rmSync(temporaryFolder, { recursive: true, force: true }));
}
