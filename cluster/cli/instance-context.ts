/** Creates the services and resolves the paths shared by all instances that the CLI starts. */
import { fileURLToPath } from 'node:url';
import { Catalogue } from '../ops/drills/catalogue.ts';
import type { InstanceContext } from '../ops/drills/drill-options.ts';
import { DrillService } from '../ops/drills/drill-service.ts';
import { drillFolders } from '../ops/drills/folders.ts';
import { DrillHistory } from '../ops/drills/history.ts';
import { cleanUpOrphanedRuns } from '../ops/drills/run-folder.ts';
import { ConnectionService } from '../remote/connection-service.ts';
import { ConnectionStore } from '../remote/connection-store.ts';
import { connectionsFile, hostContext, instancesFolder, preferencesFile } from '../server/state-folder.ts';
import { printDefect } from './contain-failures.ts';
import { runtime } from './runtime.ts';

export function instanceContext(): InstanceContext & { readonly connections: ConnectionService } {
  const common = {
    assetsFolder: bundledPath('../renderer'),
    instancesFolder: instancesFolder(hostContext()),
    preferencesFile: preferencesFile(hostContext()),
    onDefect: printDefect,
  };
  return {
    ...common,
    spawn: runtime.spawn,
    memberModule: bundledPath('../node/member.js'),
    connections: new ConnectionService({ ...common, store: connectionStore() }),
  };
}

export function connectionStore(): ConnectionStore {
  return new ConnectionStore(connectionsFile(hostContext()));
}

export function drillCatalogue(): Catalogue {
  const { own } = drillFolders(hostContext());
  return new Catalogue({ builtIn: bundledPath('../node/catalogue'), own });
}

export function drillHistory(): DrillHistory {
  return new DrillHistory(drillFolders(hostContext()).history);
}

export function drillService(common: InstanceContext): DrillService {
  const { runs: runsFolder, campaigns } = drillFolders(hostContext());
  return new DrillService({
    instanceContext: common,
    catalogue: drillCatalogue(),
    history: drillHistory(),
    runsFolder,
    campaigns,
  });
}

/** Removes the leftovers of killed drill processes and reports them on standard error. */
export async function sweepDrills(): Promise<void> {
  const removed = await cleanUpOrphanedRuns(drillFolders(hostContext()).runs);
  if (removed.length === 0) return;
  const what = removed.length === 1 ? 'an interrupted drill' : `${removed.length} interrupted drills`;
  process.stderr.write(`Cleaned up ${what}: ${removed.join(', ')}.\n`);
}

/** This code is bundled into both `dist/node` and `dist/electron`, so paths go through `dist`. */
function bundledPath(path: string): string {
  return fileURLToPath(new URL(path, import.meta.url));
}
