/** Terminates the processes that a killed supervisor left running in its data folder. */
import { ok, type Result } from '../base/result.ts';
import { killOrphanJobs } from '../ops/jobs/job-runner.ts';
import { killOrphanClients } from '../ops/workload/clients-process.ts';
import { memberFolders } from '../supervisor/data-folder.ts';
import type { MemberRecord } from '../supervisor/ensemble-file.ts';
import type { StartError } from '../supervisor/failures.ts';
import { terminateAllOrphans } from '../supervisor/process-record.ts';

/** Fails if a remaining process might belong to Muster. */
export async function terminateOrphans(
  path: string,
  members: readonly Pick<MemberRecord, 'id'>[],
): Promise<Result<null, StartError>> {
  const pidFiles = members.map(({ id }) => memberFolders(path, id).processFile);
  const results = await Promise.all([
    terminateAllOrphans(pidFiles),
    killOrphanJobs(path),
    killOrphanClients(path),
  ]);
  return results.find((outcome) => !outcome.ok) ?? ok(null);
}
