/** Entry points of the forced recovery and rebuild jobs. */

import { assert } from '#base/assert.ts';
import { fail, ok, type Result } from '#base/result.ts';
import type { JobInput, JobOutcome } from '#control/jobs/jobs.ts';
import { catchFileErrors } from '#control/jobs/unusable-file.ts';
import { readRecord } from '#control/supervisor/data-folder.ts';
import type { EnsembleRecord } from '#control/supervisor/ensemble-file.ts';
import type { StartError } from '#control/supervisor/failures.ts';
import { recordSaveFailed } from '#control/supervisor/failures.ts';
import { refusedRecovery } from '#features/practice/recovery/errors.ts';
import type { recoveryJobs } from '#features/practice/recovery/jobs.ts';
import { scanFolder } from './folder-scan.ts';
import { recoverFolder } from './force.ts';
import { recommendedSurvivor } from './preconditions.ts';
import { previewRecovery } from './preview.ts';
import { scanServers } from './scan-servers.ts';
import { stageRebuild } from './stage-rebuild.ts';

export async function planRecoveryJob({
  dataFolder,
  survivor,
}: JobInput<typeof recoveryJobs.planRecovery>): JobOutcome<typeof recoveryJobs.planRecovery> {
  const record = requireRecord(dataFolder);
  if (!record.ok) return fail(recordSaveFailed(record.error));
  const scan = scanFolder(dataFolder, { record: record.value, isSupervised: true });
  return ok(previewRecovery(survivor === 'recommended' ? recommendedSurvivor(scan) : survivor, scan));
}

export async function scanServersJob({
  dataFolder,
}: JobInput<typeof recoveryJobs.scanServers>): JobOutcome<typeof recoveryJobs.scanServers> {
  const record = requireRecord(dataFolder);
  return record.ok ? ok(await scanServers(dataFolder, record.value)) : fail(recordSaveFailed(record.error));
}

export async function recoverJob({
  dataFolder,
  plan,
}: JobInput<typeof recoveryJobs.recover>): JobOutcome<typeof recoveryJobs.recover> {
  const record = requireRecord(dataFolder);
  if (!record.ok) return fail(recordSaveFailed(record.error));
  const result = await recoverFolder(dataFolder, { plan, record: record.value, nowMs: Date.now() });
  return result.ok ? result : fail(refusedRecovery(result.error));
}

export function rebuildJob({
  dataFolder,
  file,
  ...request
}: JobInput<typeof recoveryJobs.prepareRebuild>): JobOutcome<typeof recoveryJobs.prepareRebuild> {
  return catchFileErrors(async () => {
    const record = requireRecord(dataFolder);
    if (!record.ok) return fail(recordSaveFailed(record.error));
    const scan = scanFolder(dataFolder, { record: record.value, isSupervised: request.plan === null });
    const result = await stageRebuild(file, { path: dataFolder, scan, ...request });
    return result.ok ? result : fail(refusedRecovery(result.error));
  });
}

function requireRecord(dataFolder: string): Result<EnsembleRecord, StartError> {
  const record = readRecord(dataFolder);
  if (!record.ok) return record;
  assert(record.value !== null, 'the ensemble record is missing', { dataFolder });
  return ok(record.value);
}
