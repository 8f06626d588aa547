/** Serves the past of a local ensemble and of finished drill runs, and keeps its files within their limit. */

import { existsSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import type { CommandInput, CommandName, CommandOutput } from '#api/commands.ts';
import type { ApiError, Outcome } from '#api/errors.ts';
import { fail, type Result } from '#base/result.ts';
import { tryFileOperation } from '#control/jobs/file-errors.ts';
import type { JobRunnerOptions } from '#control/jobs/job-runner.ts';
import type { ChangeEnvironment } from '#control/supervisor/environment.ts';
import type { NewEvent } from '#control/supervisor/event-history.ts';
import type { HistorySource } from '#features/shared/tree-files/source.ts';
import { treeHistoryErrors } from '#i18n/messages/tree-history.en.ts';
import { versionFolder } from '#zookeeper-files/input/data-files.ts';
import { EnsembleFiles } from './ensemble-files.ts';
import { HistoryProcess } from './history-process.ts';
import { RetainedFiles } from './retained-files.ts';

/** Under a full load, a member deletes a snapshot after about three seconds. */
const retainMs = 1_000;
const sourceAgeMsMax = 500;
const pruneMs = 5_000;
const runBytesMax = 16 * 1024 * 1024;

export interface HistoryOptions extends ChangeEnvironment, JobRunnerOptions {
  /** The operator of a drill or a rehearsal has only the members' files and the backups, so nothing is retained. */
  readonly isExercise: boolean;
  readonly backups: () => readonly string[];
  readonly event: (event: NewEvent) => void;
  readonly run: (task: () => Promise<void>) => void;
}

export class HistoryService {
  readonly #options: HistoryOptions;
  readonly #files: EnsembleFiles;
  readonly #timer: NodeJS.Timeout;
  /** By the folder of a run, or the empty string for this ensemble. */
  readonly #processes = new Map<string, HistoryProcess>();
  #processCount = 0;
  #last: { readonly source: HistorySource; readonly atMs: number } | null = null;
  #retained = '';
  #prunedAtMs = 0;
  #isRetaining = false;
  #hasFailed = false;

  constructor(options: HistoryOptions) {
    this.#options = options;
    this.#files = new EnsembleFiles(options);
    this.#timer = setInterval(() => options.run(() => this.#retain()), retainMs).unref();
  }

  source(): Outcome<HistorySource> {
    return this.#files.source(this.#options.backups(), { isRetained: !this.#options.isExercise });
  }

  /** `at` is the only moment that the command needs exactly. The files of an earlier question then suffice. */
  async ask<Name extends CommandName>(
    name: Name,
    input: CommandInput<Name>,
    at: string | null = null,
  ): Outcome<CommandOutput<Name>> {
    const { source: last, atMs = 0 } = this.#last ?? {};
    const isRecent = performance.now() - atMs < sourceAgeMsMax;
    if (last !== undefined && at !== null && isRecent && Number(at) <= Math.max(...last.committed))
      return this.#processFor('').ask(last, name, input);
    const source = await this.source();
    if (!source.ok) return source;
    this.#last = { source: source.value, atMs: performance.now() };
    return this.#processFor('').ask(source.value, name, input);
  }

  /** `folder` has the files that `saveTo` has moved there. */
  async askRun<Name extends CommandName>(
    { run, folder }: { readonly run: string; readonly folder: string | null },
    name: Name,
    input: CommandInput<Name>,
  ): Outcome<CommandOutput<Name>> {
    if (folder === null) return fail(treeHistoryErrors.runNotKept({ run }));
    const read = await tryFileOperation(() => new RetainedFiles(folder).sourceWith([]));
    if (!read.ok) return read;
    const { directories, replacements } = read.value;
    const isZooKeeper = directories.some(({ data }) => existsSync(join(data, versionFolder)));
    const committed = replacements.map(({ afterZxid }) => afterZxid);
    const source = {
      engine: isZooKeeper ? 'zookeeper' : 'raft',
      directories,
      replacements,
      committed,
    } as const;
    return this.#processFor(folder).ask({ ...source, cluster: null, backups: [] }, name, input);
  }

  /** Moves the history of a finished drill to a folder, unless it is too large. */
  async saveTo(folder: string): Promise<void> {
    const end = await this.#files.readEnd();
    const { retained } = this.#files;
    this.#report(
      await tryFileOperation(() => {
        this.#files.retainAll();
        retained.markReplaced({ kind: 'restore', ...end });
        if (existsSync(retained.path) && retained.sizeBytes <= runBytesMax) renameSync(retained.path, folder);
      }),
    );
  }

  /** Forgets what is in memory, when the ensemble has been replaced by a new one. */
  async reset(): Promise<void> {
    const processes = [...this.#processes.values()];
    this.#processes.clear();
    this.#last = null;
    await Promise.all(processes.map((process) => process.close()));
  }

  async close(): Promise<void> {
    clearInterval(this.#timer);
    await this.reset();
  }

  /** Only one run is in memory at a time. */
  #processFor(folder: string): HistoryProcess {
    const known = this.#processes.get(folder);
    if (known?.failure === null) return known;
    for (const [other, process] of folder === '' ? [] : this.#processes)
      if (other !== '' && this.#processes.delete(other)) void process.close();
    // An ended process may not have deleted its record yet.
    const filePrefix = `history-${this.#processCount++ % 4}-`;
    const process = new HistoryProcess({ ...this.#options, filePrefix }, { isLive: folder === '' });
    if (this.#options.isClosing()) void process.close();
    this.#processes.set(folder, process);
    return process;
  }

  async #retain(): Promise<void> {
    const { view, isClosing, memberProcesses } = this.#options;
    if (this.#options.isExercise || this.#isRetaining || isClosing() || memberProcesses.areFilesInUse) return;
    const { members, health } = view();
    const state = [
      health.level,
      ...members.map(({ process, report }) => [process.kind, report?.zxid]),
    ].join();
    const isPruneDue = performance.now() - this.#prunedAtMs > pruneMs;
    if (state === this.#retained && health.level === 'healthy' && !isPruneDue) return;
    this.#isRetaining = true;
    this.#retained = state;
    const done = await tryFileOperation(async () => {
      try {
        this.#files.retain();
      } finally {
        if (isPruneDue) this.#prunedAtMs = performance.now();
        if (isPruneDue) await this.#files.retained.prune();
      }
    }).finally(() => {
      this.#isRetaining = false;
    });
    this.#report(done);
  }

  /** A file system without hard links fails every time, so only the first failure in a row is reported. */
  #report(done: Result<unknown, ApiError>): void {
    if (!done.ok && !this.#hasFailed) {
      const facts = { reason: done.error.what };
      this.#options.event({ kind: 'historyNotRetained', level: 'warn', member: null, facts });
    }
    this.#hasFailed = !done.ok;
  }
}
