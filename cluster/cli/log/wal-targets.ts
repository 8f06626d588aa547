/** The data directories that a `wal` command reads, and the interface that each engine implements. */

import { existsSync, readdirSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { EngineTerms } from '#api/engine/engine-terms.ts';
import { byImplementation, defaultEngine, type EngineName } from '#api/engine/engines.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { catchFileErrors } from '#control/jobs/unusable-file.ts';
import { memberFolders } from '#control/supervisor/data-folder.ts';
import type { MemberRecord } from '#control/supervisor/ensemble-file.ts';
import { damagedFolder } from '#engine/wal/damage.ts';
import { identityFile } from '#engine/wal/identity.ts';
import { logFolder } from '#engine/wal/segment.ts';
import { snapshotFolder } from '#engine/wal/snapshot-files.ts';
import { knownServer } from '#features/practice/recovery/known-server.ts';
import type { KnownServer } from '#features/shared/server-scan/server-settings.ts';
import { supervisorErrors } from '#i18n/messages/supervisor.en.ts';
import {
  configuredDirectories,
  type Moment,
  pendingSettingsOf,
} from '#zookeeper-files/input/configured-directories.ts';
import {
  isDataDirectory,
  type ResolvedServer,
  resolveServers,
} from '#zookeeper-files/input/resolve-paths.ts';
import { type FolderOptions, readOffline } from '../shared/offline-folder.ts';
import { type CliFailure, exitCodes, toCliFailure, usageFailure } from '../shared/outcome.ts';

export interface WalOptions extends FolderOptions {
  readonly dir?: readonly string[];
  readonly logs?: readonly string[];
}

export interface ExportOptions extends WalOptions {
  readonly from: number;
  readonly count?: number;
}

export interface Target {
  readonly member: number | null;
  readonly folder: string;
  /** A ZooKeeper server's `dataLogDir`. */
  readonly logs?: string;
  /** Where the files of `--dir` are read, and what could not be read. */
  readonly resolved?: ResolvedServer;
  /** What is known about a ZooKeeper server of the ensemble besides its files. */
  readonly server?: KnownServer;
  /** The settings in `zoo.cfg` that the running server has not read, and that were used instead of its own. */
  readonly pendingSettings?: readonly string[];
  /** The instance is running, so a write in progress may look like a torn record. */
  readonly live: boolean;
}

export interface WalCommands {
  inspect(targets: readonly Target[], options: WalOptions, terms: EngineTerms): void | Promise<void>;
  verify(targets: readonly Target[], options: WalOptions): void | Promise<void>;
  export(target: Target, options: ExportOptions): void | Promise<void>;
}

interface Selection {
  readonly engine: EngineName;
  readonly targets: readonly Target[];
  release(): void;
}

const directoriesOf = byImplementation<
  (dataFolder: string, member: MemberRecord, when: Moment) => Omit<Target, 'member' | 'live'>
>({
  embedded: (dataFolder, { id }) => ({ folder: memberFolders(dataFolder, id).data }),
  zookeeper: (dataFolder, member, when) => {
    const { data, logs } = configuredDirectories(dataFolder, member.id, when);
    const pendingSettings = when === 'now' ? [] : pendingSettingsOf(dataFolder, member.id);
    const server = knownServer(dataFolder, member, when);
    return { folder: data, logs, server, ...(pendingSettings.length > 0 && { pendingSettings }) };
  },
});

/** A null `member` selects all. */
export async function selectTargets(
  member: number | null,
  options: WalOptions,
  when: Moment,
  temporaryFolder: string,
): Promise<Result<Selection, CliFailure>> {
  const { dir, logs } = options;
  if (dir !== undefined && logs !== undefined && logs.length !== dir.length)
    return fail(
      usageFailure('Each --dir needs its own --logs.', 'Specify them equally often, in the same order.'),
    );
  if (dir !== undefined)
    return selectDirectories(
      dir.map((folder, index) => ({
        member,
        folder: resolve(folder),
        ...(logs?.[index] && { logs: resolve(logs[index]) }),
        live: false,
      })),
      temporaryFolder,
    );
  if (logs !== undefined) return fail(usageFailure('--logs requires --dir.', 'Add --dir with the dataDir.'));
  const opened = readOffline(options);
  if (!opened.ok) return opened;
  const { path, record, live, release } = opened.value;
  const engine = record.engine;
  const targets = record.members
    .filter(({ id }) => member === null || id === member)
    .map((found) => ({ member: found.id, ...directoriesOf[engine](path, found, when), live }));
  if (targets.length > 0) return ok({ engine, targets, release });
  release();
  return fail({ exit: exitCodes.refused, ...supervisorErrors.unknownMember({ member: member ?? 0 }) });
}

async function selectDirectories(
  targets: readonly Target[],
  temporaryFolder: string,
): Promise<Result<Selection, CliFailure>> {
  const folder = targets
    .flatMap((target) => [target.folder, target.logs])
    .find((path) => path !== undefined && !existsSync(path));
  if (folder === undefined) {
    const resolved = await catchFileErrors(async () => ok(await resolveTargets(targets, temporaryFolder)));
    return resolved.ok
      ? ok({ ...resolved.value, release: () => undefined })
      : fail(toCliFailure(resolved.error));
  }
  return fail({
    exit: exitCodes.refused,
    code: 'noDirectory',
    what: `${folder} does not exist.`,
    meaning: '',
    todo: 'Specify a data directory, such as FOLDER/members/1/data.',
    facts: { folder },
  });
}

async function resolveTargets(
  given: readonly Target[],
  temporaryFolder: string,
): Promise<Omit<Selection, 'release'>> {
  if (given.every(isEmbedded)) return { engine: defaultEngine, targets: given };
  const targets: Target[] = [];
  for (const [index, target] of given.entries()) {
    const { folder: data, logs = data } = target;
    for (const resolved of await resolveServers({ data, logs }, join(temporaryFolder, String(index))))
      targets.push({ ...target, folder: resolved.name, resolved });
  }
  return { engine: 'zookeeper', targets };
}

/** An empty folder counts as the directory of an embedded member. */
function isEmbedded({ folder, logs }: Target): boolean {
  if (logs !== undefined || !statSync(folder).isDirectory()) return false;
  const entries = readdirSync(folder);
  const folders = [folder, ...entries.map((name) => join(folder, name))];
  if (entries.includes('myid') || folders.some(isDataDirectory)) return false;
  return (
    entries.length === 0 ||
    entries.some((name) => [identityFile, logFolder, snapshotFolder, damagedFolder].includes(name))
  );
}

export function title({ member, folder, live }: Target): string {
  const label = member === null ? folder : `member ${member}, ${folder}`;
  return live ? `${label} (instance running; the log tail may be incomplete)` : label;
}
