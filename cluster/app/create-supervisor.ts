/** Locks a data folder, completes what a previous supervisor left unfinished, and starts the members. */
import { resolve } from 'node:path';
import { ok, type Result } from '../base/result.ts';
import { finishRebuild } from '../ops/recovery/install-rebuild.ts';
import { openDataFolder } from '../supervisor/data-folder.ts';
import { EnsembleStore } from '../supervisor/ensemble-store.ts';
import type { StartError } from '../supervisor/failures.ts';
import { planAndSave } from '../supervisor/plan.ts';
import type { SupervisorOptions } from '../supervisor/supervisor-options.ts';
import { terminateOrphans } from './orphans.ts';

import { Supervisor } from './supervisor.ts';

/**
 * Resolves once the members are launched and, for a new ensemble, all data directories exist. Use
 * `untilHealthy` to wait until they serve clients.
 */
export async function createSupervisor(options: SupervisorOptions): Promise<Result<Supervisor, StartError>> {
  const folder = openDataFolder(resolve(options.dataFolder));
  if (!folder.ok) return folder;
  const { path, lock, record } = folder.value;
  // This must precede port allocation, because orphaned members still hold their ports.
  const cleanup = await terminateOrphans(path, record?.members ?? []);
  if (!cleanup.ok) {
    lock.release();
    return cleanup;
  }
  const rebuilt = finishRebuild(path);
  const currentFolder = { ...folder.value, record: (rebuilt.ok ? rebuilt.value : null) ?? record };
  const planned = rebuilt.ok ? await planAndSave(currentFolder, options) : rebuilt;
  if (!planned.ok) {
    lock.release();
    return planned;
  }
  const supervisor = new Supervisor(options, { lock, ensembleStore: new EnsembleStore(path, planned.value) });
  if (rebuilt.ok && rebuilt.value !== null) supervisor.recovery.reportResumedRebuild();
  const started = await supervisor.start();
  if (started.ok) return ok(supervisor);
  await supervisor.close();
  return started;
}
