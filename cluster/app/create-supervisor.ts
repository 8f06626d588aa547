/** Locks a data folder, completes what a previous supervisor left unfinished, and starts the members. */
import { resolve } from 'node:path';
import { ok, type Result } from '../base/result.ts';
import { finishRefounding } from '../ops/recovery/refounding.ts';
import { openDataFolder } from '../supervisor/data-folder.ts';
import { EnsembleStore } from '../supervisor/ensemble-store.ts';
import type { StartError } from '../supervisor/failures.ts';
import { planAndSave } from '../supervisor/plan.ts';
import type { SupervisorOptions } from '../supervisor/supervisor-options.ts';
import { endOrphans } from './orphans.ts';

import { Supervisor } from './supervisor.ts';

/**
 * Opens the folder and starts every member at once. Settles when their processes run (and, for a new
 * ensemble, when every data directory is made); `untilHealthy` tells when they work together.
 */
export async function createSupervisor(options: SupervisorOptions): Promise<Result<Supervisor, StartError>> {
  const folder = openDataFolder(resolve(options.dataFolder));
  if (!folder.ok) return folder;
  const { path, lock, record } = folder.value;
  // Before ports are planned: a member that outlived its supervisor still holds its own.
  const ended = await endOrphans(path, record?.members ?? []);
  if (!ended.ok) {
    lock.release();
    return ended;
  }
  const refounded = finishRefounding(path);
  const found = { ...folder.value, record: (refounded.ok ? refounded.value : null) ?? record };
  const planned = refounded.ok ? await planAndSave(found, options) : refounded;
  if (!planned.ok) {
    lock.release();
    return planned;
  }
  const supervisor = new Supervisor(options, { lock, ensembleStore: new EnsembleStore(path, planned.value) });
  if (refounded.ok && refounded.value !== null) supervisor.recovery.announce();
  const started = await supervisor.begin();
  if (started.ok) return ok(supervisor);
  await supervisor.close();
  return started;
}
