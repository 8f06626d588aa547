/** Detects what the operator does to servers in a shell, and reports it as console commands. */

import { statSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { OperatorAction } from '#api/drills/drills.ts';
import { unavailableReason } from '#api/engine/engine-capabilities.ts';
import type { FaultRecord } from '#api/faults/faults.ts';
import type { EnsembleEvent } from '#api/history/ensemble-event.ts';
import type { Supervisor } from '#app/supervisor.ts';
import type { Stop } from '#base/scope.ts';
import { readIfPresent, ServerDirectory } from '#control/drivers/zookeeper/server-directory.ts';
import { fieldOf } from '#drills/actions/action-context.ts';
import type { ExecutedCommand } from '#drills/actions/describe-action.ts';
import {
  commandsOfFileChange,
  databasePath,
  hasData,
  type ServerFiles,
} from '#drills/actions/file-changes.ts';
import { drillPropertiesOf } from '#drills/command-properties.ts';
import { deleteLogsCommand } from '#drills/drill-steps.ts';
import { databaseFiles, entriesOf, newestFirst } from './database-files.ts';
import { type Fingerprint, fingerprintOf } from './file-content.ts';
import type { OperatorCopies } from './operator-copies.ts';

const textFiles = [
  'conf/zoo.cfg',
  'conf/java.env',
  'conf/hosts',
  'data/myid',
  `${databasePath}/currentEpoch`,
  `${databasePath}/acceptedEpoch`,
];

export type ShellCommand = Pick<ExecutedCommand, 'command' | 'input'> & { readonly member: number | null };

/** Searches for a copy that existed at the time of an action. The operator may name its place later. */
export type CopySearch = () => boolean;

interface KnownFiles extends ServerFiles {
  /** By name: the data of each snapshot and log when it was first seen, and when the server was last down. */
  readonly contents: ReadonlyMap<string, readonly Fingerprint[]>;
}

/** The changes of a fault that heals by itself may be found this much later. */
const healMarginMs = 2_000;

type Ensemble = Pick<Supervisor, 'dataFolder' | 'view' | 'onEvent' | 'onChange'>;

export class ShellActions {
  readonly close: Stop;
  readonly #supervisor: Ensemble;
  readonly #copies: OperatorCopies;
  readonly #report: (command: ShellCommand) => void;
  /** Empty if the engine has no server files. */
  readonly #directories: readonly ServerDirectory[];
  readonly #files = new Map<number, KnownFiles>();
  /** The files of each server before a deletion that may still be in progress. */
  readonly #beforeDeletion = new Map<number, KnownFiles>();
  /** The files of each server before their latest change. */
  readonly #beforeChange = new Map<number, KnownFiles>();
  /** The servers that had no process when their files were last read. */
  #down: ReadonlySet<number> = new Set();
  readonly #withoutLog = new Set<number>();
  /** The files of each running server just before its current log was deleted. */
  readonly #beforeLogDeletion = new Map<number, KnownFiles>();
  #afterInjection: ReadonlyMap<number, KnownFiles> = new Map();
  #runningCommands = 0;

  constructor(supervisor: Ensemble, copies: OperatorCopies, report: (command: ShellCommand) => void) {
    const { engine, members } = supervisor.view();
    const servers = unavailableReason(engine, 'serverFiles') === null ? members : [];
    this.#supervisor = supervisor;
    this.#report = report;
    this.#copies = copies;
    this.#directories = servers.map(({ id }) => new ServerDirectory(supervisor.dataFolder, id));
    this.#readFiles();
    // A scan at every start and exit separates the operator's changes from the server's own.
    const stopChanges = supervisor.onChange(() => {
      if ([...this.#serversDown()].join() !== [...this.#down].join()) this.#scan([], 'now');
    });
    const stopEvents = supervisor.onEvent((event) => {
      const command = commandOfEvent(event);
      const { member } = event;
      if (command === null || member === null) return;
      if (command !== 'member.resume' && !this.#files.has(member)) return;
      // A kill by a fault looks like a crash too, so that it does not reveal the fault.
      if (command === 'member.kill' && this.#runningCommands > 0) return;
      this.#scan([], 'now');
      report({ command, input: { member }, member });
    });
    this.close = () => {
      stopChanges();
      stopEvents();
    };
  }

  /** The servers that have neither a snapshot nor a log with data. */
  get emptyServers(): readonly number[] {
    return [...this.#files].flatMap(([id, files]) => (hasData(files) ? [] : id));
  }

  /** The servers whose current transaction log was deleted while they ran, and that have no new data file since. */
  get serversWithoutLog(): readonly number[] {
    return [...this.#withoutLog];
  }

  /** The number of transaction logs by server. */
  get logCounts(): ReadonlyMap<number, number> {
    return new Map(
      [...this.#files].map(([id, { database }]) => [
        id,
        database.filter((name) => name.startsWith('log.')).length,
      ]),
    );
  }

  /** From now on, a copy must have the data that the files have now. Call it when the injection has ended. */
  resetContents(): void {
    for (const directory of this.#directories) {
      const files = this.#files.get(directory.id);
      const contents = contentsOfFiles(directory, readServerFiles(directory));
      if (files !== undefined) this.#files.set(directory.id, { ...files, contents });
    }
    this.#afterInjection = new Map(this.#files);
  }

  /** Whether the data that a server had after the injection has a copy. */
  hasCopy(member: number): boolean {
    const files = this.#afterInjection.get(member);
    return files !== undefined && this.#searchFor(files, files.database)();
  }

  /** Whether a log that was deleted under a running server has a copy, together with the snapshot that precedes it. */
  hasCopyOfDeletedLog(madeByMs: number): boolean {
    return [...this.#beforeLogDeletion.values()].some((files) => {
      const sorted = files.database.toSorted(newestFirst);
      const newest = ['log.', 'snapshot.'].flatMap(
        (kind) => sorted.find((name) => name.startsWith(kind)) ?? [],
      );
      return this.#searchFor(files, newest, madeByMs)();
    });
  }

  /** For an action that has just changed or removed data files, the search for their copy. Null for any other action. */
  copySearchOf({
    command,
    input,
    members: [member = 0],
  }: Pick<OperatorAction, 'command' | 'input' | 'members'>): CopySearch | null {
    const after = this.#files.get(member);
    if (after === undefined) return null;
    const before = this.#beforeChange.get(member) ?? after;
    if (command === 'directory.modify')
      return this.#searchFor(
        before,
        before.database.filter((name) => !after.database.includes(name)),
      );
    const path = String(fieldOf(input, 'path'));
    if (
      !['serverFile.write', 'shell.changeDataFile'].includes(command) ||
      !path.startsWith(databasePath) ||
      !hasData(after)
    )
      return null;
    if (command === 'shell.changeDataFile') return this.#searchFor(before, [basename(path)]);
    const hasDatabase = this.#searchFor(after, after.database);
    const madeByMs = Date.now();
    const originals = this.#directories.map((directory) => join(directory.path, path));
    return () => hasDatabase() || this.#copies.hasNamedFile(basename(path), { originals, madeByMs });
  }

  /** Runs a command. Its own changes to files are not reported. */
  async during<Value>(command: string, run: () => Promise<Value>): Promise<Value> {
    if (!drillPropertiesOf(command).changesServerFiles) return run();
    if (this.#beforeDeletion.size > 0) this.#scan([], 'now');
    if (command === deleteLogsCommand.name) this.resetContents();
    this.#runningCommands += 1;
    try {
      return await run();
    } finally {
      this.#runningCommands -= 1;
      this.#readFiles();
    }
  }

  /**
   * Reports the changes to files since the last scan. `rm data/version-2/*` deletes one file at a time, so a partial
   * deletion is reported only once a scan finds that it has not continued.
   */
  scan(faults: readonly FaultRecord[]): void {
    this.#scan(faults, 'whenSettled');
  }

  #scan(faults: readonly FaultRecord[], reportDeletions: 'now' | 'whenSettled'): void {
    if (this.#runningCommands > 0 || this.#directories.length === 0) return;
    const previous = new Map(this.#files);
    const wasDown = this.#down;
    this.#readFiles();
    for (const directory of this.#directories) {
      const member = directory.id;
      const before = this.#beforeDeletion.get(member) ?? previous.get(member);
      this.#beforeDeletion.delete(member);
      const after = this.#files.get(member);
      if (before === undefined || after === undefined || faults.some((fault) => isHealing(fault, member)))
        continue;
      const isShrinking = previous.get(member)?.database.some((name) => !after.database.includes(name));
      if (reportDeletions === 'whenSettled' && isShrinking === true && after.database.length > 0) {
        this.#beforeDeletion.set(member, before);
        continue;
      }
      const isDown = wasDown.has(member);
      this.#beforeChange.set(member, before);
      const change = {
        member,
        before,
        after,
        isDown,
        hasCopy: (name: string) => this.#searchFor(before, [name])(),
      };
      for (const command of commandsOfFileChange(change)) this.#report({ ...command, member });
    }
  }

  #serversDown(): ReadonlySet<number> {
    const { members } = this.#supervisor.view();
    return new Set(
      members
        .filter(
          ({ id, process }) => this.#directories.some((server) => server.id === id) && !('pid' in process),
        )
        .map(({ id }) => id),
    );
  }

  #readFiles(): void {
    const wasDown = this.#down;
    this.#down = this.#serversDown();
    for (const directory of this.#directories) {
      const { id } = directory;
      const known = this.#files.get(id);
      const before = known?.database ?? [];
      const files = readServerFiles(directory);
      const isRunning = !wasDown.has(id) && !this.#down.has(id);
      this.#files.set(id, {
        ...files,
        contents: contentsOfFiles(directory, files, known && { ...known, isRunning }),
      });
      const [currentLog] = before.filter((name) => name.startsWith('log.')).sort(newestFirst);
      if (files.database.some((name) => !before.includes(name))) this.#withoutLog.delete(id);
      else if (known && isRunning && currentLog !== undefined && !files.database.includes(currentLog)) {
        this.#withoutLog.add(id);
        this.#beforeLogDeletion.set(id, known);
      }
    }
  }

  #searchFor({ contents }: KnownFiles, names: readonly string[], madeByMs = Date.now()): CopySearch {
    const wanted = names.map((name) => contents.get(name) ?? []);
    return () => {
      const originals = this.#directories.flatMap((directory) => [...databaseFiles(directory).values()]);
      return this.#copies.hasFiles(wanted, { originals, madeByMs });
    };
  }
}

/** A running server appends to its log all the time, so a copy can only have the data that was there earlier. */
function contentsOfFiles(
  directory: ServerDirectory,
  { versions }: ServerFiles,
  previous?: KnownFiles & { readonly isRunning: boolean },
): KnownFiles['contents'] {
  return new Map(
    [...databaseFiles(directory)].map(([name, path]) => {
      const known = previous?.contents.get(name) ?? [];
      const isCurrent =
        previous?.versions.get(name) === versions.get(name) || (previous?.isRunning && known.length > 0);
      return [name, isCurrent ? known : [...known.slice(0, 1), fingerprintOf(path) ?? []].flat()];
    }),
  );
}

function commandOfEvent({ kind, facts }: EnsembleEvent): string | null {
  // A kill in the console is a `memberKilled` event, and one after a startup timeout has a code.
  if (kind === 'memberCrashed' && facts['signal'] === 'SIGKILL' && facts['code'] === null)
    return 'member.kill';
  if (facts['external'] !== true) return null;
  if (kind === 'memberResumed') return 'member.resume';
  return kind === 'memberStarted' ? 'member.start' : 'member.stop';
}

function isHealing({ members, endsAtMs, healedAtMs }: FaultRecord, member: number): boolean {
  const nowMs = Date.now();
  const isDue = endsAtMs !== null && endsAtMs <= nowMs;
  return isDue && members.includes(member) && nowMs - (healedAtMs ?? nowMs) < healMarginMs;
}

function readServerFiles(directory: ServerDirectory): ServerFiles {
  const { path } = directory;
  const texts = textFiles.flatMap((file) => {
    const text = readIfPresent(join(path, file));
    return text === null ? [] : [[file, text] as const];
  });
  const names = entriesOf(join(path, databasePath)).map(({ name }) => name);
  const paths = ['data', databasePath, ...names.map((name) => `${databasePath}/${name}`)];
  const database = databaseFiles(directory);
  return {
    texts: new Map(texts),
    database: [...database.keys()],
    versions: new Map([...database].map(([name, file]) => [name, versionOf(file)])),
    isAccessible: paths.every((file) => isAccessible(join(path, file))),
  };
}

function versionOf(file: string): string {
  const stats = isAccessible(file) ? statSync(file, { throwIfNoEntry: false }) : undefined;
  return stats === undefined ? '' : `${stats.size} ${stats.mtimeMs}`;
}

/** Reads the mode, which also describes the file for a user who may access everything. */
function isAccessible(path: string): boolean {
  try {
    return (statSync(path).mode & 0o600) === 0o600;
  } catch (failure) {
    return (failure as NodeJS.ErrnoException).code !== 'EACCES';
  }
}
