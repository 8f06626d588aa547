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
 * Resolves once the members are launched and, for a new ensemble, all data directories exist. Use
 * `untilHealthy` to wait until they serve clients.
 */
export async function createSupervisor(options: SupervisorOptions): Promise<Result<Supervisor, StartError>> {
  const folder = openDataFolder(resolve(options.dataFolder));
  if (!folder.ok) return folder;
  const { path, lock, record } = folder.value;
  // This must precede port allocation, because orphaned members still hold their ports.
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
