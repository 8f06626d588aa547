/** Creates the services and resolves the paths shared by all instances that the CLI starts. */
import { fileURLToPath } from 'node:url';
import { Catalogue } from '../ops/drills/catalogue.ts';
import type { InstanceContext } from '../ops/drills/drill-options.ts';
import { DrillService } from '../ops/drills/drill-service.ts';
import { drillFolders } from '../ops/drills/folders.ts';
import { DrillHistory } from '../ops/drills/history.ts';
import { sweepRuns } from '../ops/drills/run-folder.ts';
import { ConnectionService } from '../remote/connection-service.ts';
import { ConnectionStore } from '../remote/connection-store.ts';
import { connectionsFile, hostContext, instancesFolder, preferencesFile } from '../server/state-folder.ts';
import { printDefect } from './contain-failures.ts';
import { runtime } from './runtime.ts';

export function instanceContext(): InstanceContext & { readonly connections: ConnectionService } {
  const place = {
    assetsFolder: besideThisProgram('../renderer'),
    instancesFolder: instancesFolder(hostContext()),
    preferencesFile: preferencesFile(hostContext()),
    onDefect: printDefect,
  };
  return {
    ...place,
    spawn: runtime.spawn,
    memberModule: besideThisProgram('../node/member.js'),
    connections: new ConnectionService({ ...place, store: connectionStore() }),
  };
}

export function connectionStore(): ConnectionStore {
  return new ConnectionStore(connectionsFile(hostContext()));
}

export function drillCatalogue(): Catalogue {
  const { own } = drillFolders(hostContext());
  return new Catalogue({ builtIn: besideThisProgram('../node/catalogue'), own });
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
  const swept = await sweepRuns(drillFolders(hostContext()).runs);
  if (swept.length === 0) return;
  const what =
    swept.length === 1
      ? 'an interrupted drill'
      : `${swept.length} interrupted drills`;
  process.stderr.write(`Cleaned up ${what}: ${swept.join(', ')}.\n`);
}

/** This code is bundled into both `dist/node` and `dist/electron`, so paths go through `dist`. */
function besideThisProgram(path: string): string {
  return fileURLToPath(new URL(path, import.meta.url));
}
