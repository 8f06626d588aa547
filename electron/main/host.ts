/** What the window looks at: an ensemble of this process's own, or the one that runs on the folder already. */

import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { utilityProcess } from 'electron';
import { fail, ok, type Result } from '../../cluster/base/result.ts';
import { Catalogue } from '../../cluster/console/drills/catalogue.ts';
import { DrillDesk } from '../../cluster/console/drills/desk.ts';
import type { Premises } from '../../cluster/console/drills/drill-options.ts';
import { drillFolders } from '../../cluster/console/drills/folders.ts';
import { DrillHistory } from '../../cluster/console/drills/history.ts';
import { sweepRuns } from '../../cluster/console/drills/run-folder.ts';
import { ConnectionBook } from '../../cluster/console/foreign/connection-book.ts';
import { ConnectionDesk } from '../../cluster/console/foreign/connection-desk.ts';
import { type InstanceFailure, type RunningInstance, startInstance } from '../../cluster/console/instance.ts';
import { readInstances } from '../../cluster/console/instance-file.ts';
import {
  connectionsFile,
  defaultDataFolder,
  instancesFolder,
  ownSurroundings,
  preferencesFile,
} from '../../cluster/console/state-folder.ts';
import type { ShownConsole } from './addresses.ts';
import type { ShellOptions } from './shell-options.ts';
import { createUtilitySpawn } from './utility-spawn.ts';

export interface Host {
  readonly openUrl: string;
  readonly dataFolder: string;
  /** Null when another process runs the ensemble: closing the window leaves it running. */
  readonly instance: RunningInstance | null;
  /** That of the ensemble, and those of all others that run here, drills' among them. */
  consoles(): readonly ShownConsole[];
}

/** Starts the ensemble; where one runs on the folder already, finds it. */
export async function createHost(options: ShellOptions): Promise<Result<Host, InstanceFailure>> {
  const surroundings = ownSurroundings();
  const instances = instancesFolder(surroundings);
  const dataFolder = resolve(options.dataFolder ?? defaultDataFolder(surroundings));
  const common = premises(instances);
  const { runs: runsFolder, history, own, campaigns } = drillFolders(surroundings);
  await sweepRuns(runsFolder);
  const started = await startInstance({
    ...common,
    dataFolder,
    name: null,
    members: options.members,
    clientPortBase: options.clientPort,
    timing: null,
    settings: {},
    drill: null,
    run: null,
    drills: new DrillDesk({
      premises: common,
      catalogue: new Catalogue({ builtIn: besideTheShell('../node/catalogue'), own }),
      history: new DrillHistory(history),
      runsFolder,
      campaigns,
    }),
    consolePort: options.consolePort,
  });
  if (started.ok) {
    const instance = started.value;
    return ok(hostOf({ openUrl: instance.console.openUrl, dataFolder, instance }, instances));
  }
  const running = readInstances(instances).find((one) => one.dataFolder === dataFolder);
  if (started.error.code !== 'folderInUse' || running === undefined) return fail(started.error);
  const openUrl = `${running.url}#token=${running.token}`;
  return ok(hostOf({ openUrl, dataFolder, instance: null }, instances));
}

function hostOf(host: Omit<Host, 'consoles'>, instances: string): Host {
  const { openUrl, dataFolder } = host;
  return {
    ...host,
    consoles: () => [{ url: openUrl, dataFolder }, ...readInstances(instances)],
  };
}

/** What this ensemble and those of drills have in common. */
function premises(instances: string): Premises {
  const place = {
    assetsFolder: besideTheShell('../renderer'),
    instancesFolder: instances,
    preferencesFile: preferencesFile(ownSurroundings()),
    onDefect: (defect: unknown) => {
      process.stderr.write(
        `muster: ${defect instanceof Error ? (defect.stack ?? defect.message) : String(defect)}\n`,
      );
    },
  };
  const book = new ConnectionBook(connectionsFile(ownSurroundings()));
  return {
    ...place,
    spawn: createUtilitySpawn(forkUtility),
    memberModule: besideTheShell('../node/member.js'),
    connections: new ConnectionDesk({ ...place, book }),
  };
}

function forkUtility(request: { readonly modulePath: string; readonly args: readonly string[] }) {
  return utilityProcess.fork(request.modulePath, [...request.args], {
    stdio: ['ignore', 'pipe', 'pipe'],
    serviceName: 'Muster member',
  });
}

/** The shell is built into `dist/electron`, the programs and the console beside it. */
function besideTheShell(path: string): string {
  return fileURLToPath(new URL(path, import.meta.url));
}
