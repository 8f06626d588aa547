/** Creates the services and resolves the paths shared by all instances that the CLI starts. */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import {
  gameDaysFolder,
  hostContext,
  incidentsFolder,
  instancesFolder,
  preferencesFile,
  stateFolder,
  uploadsFolder,
} from '#control/console-server/state-folder.ts';
import { Catalogue } from '#drills/service/catalogue.ts';
import { removeOrphanedIncidents } from '#drills/service/drill-incidents.ts';
import { openLibrary } from '#drills/service/drill-library.ts';
import type { InstanceContext } from '#drills/service/drill-options.ts';
import { DrillService } from '#drills/service/drill-service.ts';
import { drillFolders, drillTreeFile } from '#drills/service/folders.ts';
import { DrillHistory } from '#drills/service/history.ts';
import { OutageRehearsals } from '#drills/service/outage-rehearsals.ts';
import { RehearsalService } from '#drills/service/rehearsals.ts';
import { cleanUpOrphanedRuns } from '#drills/service/run-folder.ts';
import { UploadService } from '#features/production/outage/diagnosis/upload-service.ts';
import { IncidentService } from '#features/production/outage/incident/incident-service.ts';
import { ConnectionService } from '#features/production/remote/connection-service.ts';
import { printDefect } from '../ensemble/contain-failures.ts';
import { type EngineOptions, zookeeperSource } from '../ensemble/engine-options.ts';
import { type TerminalOption, terminalAccess } from '../ensemble/terminal-option.ts';
import { runtime } from './runtime.ts';
import { connectionStore } from './select-connection.ts';

export function instanceContext(
  options: EngineOptions & TerminalOption = {},
): InstanceContext & { readonly connections: ConnectionService } & Pick<IncidentService, 'hostChanges'> {
  const worker = workerOptions();
  const folders = {
    assetsFolder: bundledPath('../renderer'),
    instancesFolder: instancesFolder(hostContext()),
    preferencesFile: preferencesFile(hostContext()),
  };
  const outages = outageRehearsals(() => context);
  const incidents = new IncidentService({
    ...worker,
    outages,
    folder: incidentsFolder(hostContext()),
    command: runtime.command,
    terminal: terminalAccess(options),
    connections: () => connectionStore().all(),
    secretsOf: (id) => context.connections.secretsOf(id),
    outageStartOf: (id) => context.connections.outageStartOf(id),
    onDefect: printDefect,
  });
  const diagnosis = new UploadService({
    incidents,
    outages,
    ...worker,
    ...folders,
    dataFolder: uploadsFolder(hostContext()),
  });
  diagnosis.removeOrphans().catch(printDefect);
  const common = {
    ...folders,
    backupHost: { ...worker, home: stateFolder(hostContext()) },
    workloadHost: { ...worker, dataFolder: gameDaysFolder(hostContext()) },
    diagnosis,
    terminal: terminalAccess(options),
    onDefect: printDefect,
  };
  const rehearsals = rehearsalService(() => context);
  const context: ReturnType<typeof instanceContext> = {
    ...common,
    ...worker,
    zookeeper: zookeeperSource(options),
    hostChanges: incidents.hostChanges,
    connections: new ConnectionService({ ...common, rehearsals, store: connectionStore() }),
  };
  return context;
}

/** How the members and the jobs are started. */
export const workerOptions = () => ({ spawn: runtime.spawn, memberModule: bundledPath('../node/member.js') });

export function outageRehearsals(context: () => InstanceContext): OutageRehearsals {
  return new OutageRehearsals({
    runsFolder: drillFolders(hostContext()).runs,
    context,
    drills: ensembleDrills,
  });
}

export function rehearsalService(context: () => InstanceContext): RehearsalService {
  return new RehearsalService({
    folder: join(stateFolder(hostContext()), 'rehearsals'),
    context,
    drills: ensembleDrills,
  });
}

/** The drills of an ensemble, which load the copy of a remote tree if it was created from one. */
export function ensembleDrills(common: InstanceContext, dataFolder: string): DrillService {
  const file = drillTreeFile(dataFolder);
  return drillService(common, () => (existsSync(file) ? file : null));
}

export function drillCatalogue(): Catalogue {
  const { own } = drillFolders(hostContext());
  return new Catalogue({ builtIn: bundledPath('../node/catalogue'), own });
}

export function drillHistory(): DrillHistory {
  return new DrillHistory(drillFolders(hostContext()).history);
}

export function drillLibrary() {
  const { campaigns } = drillFolders(hostContext());
  return openLibrary({ catalogue: drillCatalogue(), history: drillHistory(), campaigns });
}

export function drillService(common: InstanceContext, treeFile: () => string | null): DrillService {
  const { runs: runsFolder, campaigns } = drillFolders(hostContext());
  return new DrillService({
    instanceContext: common,
    catalogue: drillCatalogue(),
    history: drillHistory(),
    runsFolder,
    campaigns,
    treeFile,
  });
}

/** Removes the leftovers of killed drill processes and reports them on standard error. */
export async function sweepDrills(): Promise<void> {
  const { runs } = drillFolders(hostContext());
  const removed = await cleanUpOrphanedRuns(runs);
  if (removed.length === 0) return;
  for (const run of removed) removeOrphanedIncidents(incidentsFolder(hostContext()), join(runs, run));
  const what = removed.length === 1 ? 'an interrupted drill' : `${removed.length} interrupted drills`;
  process.stderr.write(`Cleaned up ${what}: ${removed.join(', ')}.\n`);
}

/** This code is bundled into both `dist/node` and `dist/electron`, so paths go through `dist`. */
function bundledPath(path: string): string {
  return fileURLToPath(new URL(path, import.meta.url));
}
