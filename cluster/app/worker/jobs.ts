/** Validates a job request and dispatches it in the job process. */

import { EventEmitter } from 'node:events';
import type { ApiError } from '#api/errors.ts';
import { fail, type Result } from '#base/result.ts';
import type { JobInput, JobOutcome, JobReplies, JobRequest, ReportProgress } from '#control/jobs/jobs.ts';
import { type Job, validate } from '#control/jobs/jobs.ts';
import { backupJobs } from '#features/practice/backups/jobs.ts';
import { takeBackupJob, verifyBackupJob } from '#features/practice/backups/worker/backup-jobs.ts';
import { compareJob, planReplacementJob } from '#features/practice/backups/worker/compare-job.ts';
import { exportJob } from '#features/practice/backups/worker/export-job.ts';
import { importServerJob } from '#features/practice/backups/worker/import-job.ts';
import { installJob } from '#features/practice/backups/worker/install-job.ts';
import { replaceJob } from '#features/practice/backups/worker/replace-job.ts';
import { compareZnodeJob, readPastValueJob } from '#features/practice/backups/worker/znode-jobs.ts';
import { faultJobs } from '#features/practice/faults/jobs.ts';
import { planDamageJob } from '#features/practice/faults/worker/plan-damage-job.ts';
import { planZooKeeperDamageJob } from '#features/practice/faults/worker/plan-zookeeper-damage.ts';
import { recoveryJobs } from '#features/practice/recovery/jobs.ts';
import { editDirectoryJob } from '#features/practice/recovery/worker/directory-job.ts';
import { recoverServersJob } from '#features/practice/recovery/worker/recover-servers.ts';
import {
  planRecoveryJob,
  rebuildJob,
  recoverJob,
  scanServersJob,
} from '#features/practice/recovery/worker/recovery-jobs.ts';
import { checkRehearsalJob } from '#features/practice/recovery/worker/rehearsal/check-job.ts';
import { prepareRehearsalJob } from '#features/practice/recovery/worker/rehearsal/prepare-job.ts';
import { treeJobs } from '#features/practice/tree/jobs.ts';
import { mergeJob } from '#features/practice/tree/worker/merge-job.ts';
import { deleteJob, scanJob, searchJob, usageJob } from '#features/practice/tree/worker/tree-jobs.ts';
import { historyJobs } from '#features/practice/tree-history/jobs.ts';
import { serveHistoryJob } from '#features/practice/tree-history/worker/history-job.ts';
import { remoteBackupJobs } from '#features/production/outage/backups/jobs.ts';
import { diagnosisJobs } from '#features/production/outage/diagnosis/jobs.ts';
import { diagnoseFolderJob } from '#features/production/outage/diagnosis/worker/diagnose-job.ts';
import { fileBrowserJobs } from '#features/production/outage/file-browser/jobs.ts';
import { incidentJobs } from '#features/production/outage/incident/jobs.ts';
import type { DisplayText } from '#i18n/message.ts';
import { jobsErrors, jobsMessages } from '#i18n/messages/jobs.en.ts';

type Handler = (input: unknown, reportProgress: ReportProgress) => Promise<Result<unknown, ApiError>>;

function handle<Definition extends Job>(
  job: Definition,
  execute: (input: JobInput<Definition>, reportProgress: ReportProgress) => JobOutcome<Definition>,
): readonly [name: string, handler: Handler] {
  const handler: Handler = async (input, reportProgress) => {
    const parsed = validate<Definition['input']>(job.input, input);
    return parsed.ok ? execute(parsed.value, reportProgress) : fail(invalidJobRequest(parsed.error));
  };
  return [job.name, handler];
}

export const replies: JobReplies = new EventEmitter();

const loadIncidentJobs = () => import('#features/production/outage/incident/worker/incident-jobs.ts');

const handlers = new Map([
  handle(incidentJobs.runIncident, async (input, reportProgress) =>
    (await loadIncidentJobs()).runIncidentJob(input, reportProgress, replies),
  ),
  handle(incidentJobs.compareIncident, async (input) => (await loadIncidentJobs()).compareIncidentJob(input)),
  handle(remoteBackupJobs.takeRemoteBackup, async (input, reportProgress) =>
    (await import('#features/production/outage/backups/worker/take-backup.ts')).takeRemoteBackupJob(
      input,
      reportProgress,
    ),
  ),
  handle(diagnosisJobs.diagnoseFolder, diagnoseFolderJob),
  // No other job needs a console server.
  handle(fileBrowserJobs.browseCopies, async (input, reportProgress) =>
    (await import('#features/production/outage/file-browser/worker/browse-job.ts')).browseCopiesJob(
      input,
      reportProgress,
    ),
  ),
  handle(faultJobs.planDamage, planDamageJob),
  handle(faultJobs.planZooKeeperDamage, planZooKeeperDamageJob),
  handle(recoveryJobs.actOnDirectory, editDirectoryJob),
  handle(recoveryJobs.prepareRebuild, rebuildJob),
  handle(recoveryJobs.planRecovery, planRecoveryJob),
  handle(recoveryJobs.prepareRehearsal, prepareRehearsalJob),
  handle(recoveryJobs.checkRehearsal, checkRehearsalJob),
  handle(recoveryJobs.recover, recoverJob),
  handle(recoveryJobs.recoverServers, recoverServersJob),
  handle(recoveryJobs.scanServers, scanServersJob),
  handle(backupJobs.takeBackup, takeBackupJob),
  handle(backupJobs.verifyBackup, verifyBackupJob),
  handle(backupJobs.importServer, importServerJob),
  handle(backupJobs.compareTrees, compareJob),
  handle(backupJobs.readZnode, compareZnodeJob),
  handle(backupJobs.planReplacement, planReplacementJob),
  handle(backupJobs.replaceTree, replaceJob),
  handle(backupJobs.installTree, installJob),
  handle(backupJobs.mergeTree, mergeJob),
  handle(historyJobs.serveHistory, (input, reportProgress) =>
    serveHistoryJob(input, reportProgress, replies),
  ),
  handle(backupJobs.readPast, readPastValueJob),
  handle(backupJobs.exportTree, exportJob),
  handle(treeJobs.searchTree, searchJob),
  handle(treeJobs.measureTree, usageJob),
  handle(treeJobs.scanTree, scanJob),
  handle(treeJobs.deleteTrees, deleteJob),
]);

export async function executeJob(
  { name, input }: JobRequest,
  reportProgress: ReportProgress,
): Promise<Result<unknown, ApiError>> {
  return (
    handlers.get(name)?.(input, reportProgress) ?? fail(invalidJobRequest(jobsMessages.unknownJob({ name })))
  );
}

export function invalidJobRequest(problem: DisplayText): ApiError {
  return jobsErrors.invalidRequest({ problem }, {});
}
