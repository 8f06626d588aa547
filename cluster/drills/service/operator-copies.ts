/** Finds the copies that the operator has made of a drill's data, by their content: of its files, and of its tree. */

import { realpathSync, type Stats, statSync } from 'node:fs';
import { basename, dirname, join, resolve, sep } from 'node:path';
import { z } from 'zod';
import { decimalId } from '#api/bytes.ts';
import { ServerDirectory } from '#control/drivers/zookeeper/server-directory.ts';
import { historyFolder } from '#control/supervisor/data-folder.ts';
import { fieldOf } from '#drills/actions/action-context.ts';
import { entriesOf } from './database-files.ts';
import { contains, contentsOf, type Fingerprint } from './file-content.ts';
import { expandPath, namedPaths, withHome } from './named-paths.ts';

export interface CopyQuery {
  /** The files in use. Neither they nor links to them are copies. */
  readonly originals: readonly string[];
  /** Wall time. A file that was created later does not count. */
  readonly madeByMs: number;
}

const savingCommands = ['backup.take', 'tree.export', 'tree.pack'];
const completeTree = z.object({ zxid: decimalId, incomplete: z.undefined().optional() });
/** The first and the last line of an export of the whole tree. */
const exportHeader = /^\{"format":"muster-tree",.*"path":"\/",.*"zxid":"(\d+)"/;
const exportTrailer = '\n{"end":true,';
const searchLimits = { places: 200, entriesPerPlace: 2_000, depth: 8 };
/** File systems round their times. */
const timeMarginMs = 2_000;

export class OperatorCopies {
  readonly #dataFolder: string;
  readonly #startedAtMs = Date.now();
  /** The files and folders that are searched, besides that of the members. */
  readonly #places = new Set<string>();
  readonly #shellFolders = new Map<number, readonly string[]>();
  readonly #savedTrees: { readonly zxid: bigint; readonly atMs: number }[] = [];
  /** Whether a version of a file has a content, so that no file is read twice for it. */
  readonly #known = new Map<string, boolean>();

  constructor(dataFolder: string) {
    this.#dataFolder = dataFolder;
  }

  addPlace(path: string): void {
    this.#places.delete(path);
    this.#places.add(path);
    for (const oldest of [...this.#places].slice(0, -searchLimits.places)) this.#places.delete(oldest);
  }

  /** Takes a path as the operator would type it in the shell of a member. */
  addNamedPlace(member: number, path: string): void {
    this.addPlace(resolve(new ServerDirectory(this.#dataFolder, member).path, withHome(path)));
  }

  /** Takes every command that is typed in the shell of a member. */
  recordTyped(member: number, command: string): void {
    const start = [new ServerDirectory(this.#dataFolder, member).path];
    const { paths, folders } = namedPaths(command, this.#shellFolders.get(member) ?? start);
    this.#shellFolders.set(member, folders);
    for (const path of paths) this.addPlace(path);
  }

  /** Takes every command of the operator that has succeeded. */
  recordCommand(name: string, input: unknown, result: unknown): void {
    if (!savingCommands.includes(name) || (fieldOf(input, 'path') ?? '/') !== '/') return;
    const saved = completeTree.safeParse(result);
    if (saved.success) this.#savedTrees.push({ zxid: BigInt(saved.data.zxid), atMs: Date.now() });
  }

  /** Whether a backup or a complete export of the whole tree includes this transaction. */
  hasTree(zxid: bigint, madeByMs: number): boolean {
    if (this.#savedTrees.some((saved) => saved.zxid >= zxid && saved.atMs <= madeByMs)) return true;
    // An export with `--connection` is not a command of the drill's console, so only its file shows it.
    const isExport = (content: Buffer) =>
      BigInt(exportHeader.exec(content.toString('utf8', 0, 4_096))?.[1] ?? -1) >= zxid &&
      content.includes(exportTrailer);
    const files = this.#files({ originals: [], madeByMs }).filter(
      ({ path }) => !/^(?:log|snapshot)\./.test(basename(path)),
    );
    return files.some((file) => this.#has(file, new Map([[`tree ${zxid}`, isExport]])).length > 0);
  }

  /** Whether each file has a copy. A file is given by its versions, of which one suffices. */
  hasFiles(wanted: readonly (readonly Fingerprint[])[], query: CopyQuery): boolean {
    let missing = wanted.filter((versions) => versions.length > 0);
    for (const file of missing.length === 0 ? [] : this.#files(query)) {
      const tests = missing
        .flat()
        .map((print) => [print.hash, (content: Buffer) => contains(content, print)] as const);
      const found = this.#has(file, new Map(tests));
      missing = missing.filter((versions) => !versions.some(({ hash }) => found.includes(hash)));
      if (missing.length === 0) break;
    }
    return missing.length === 0;
  }

  /** The first file with a value that a client wrote. A copy is preferred to files that were only moved aside. */
  findValue(value: string, originals: readonly string[]): string | undefined {
    this.addPlace(join(this.#dataFolder, 'archive'));
    // A value ends with its number, with which a later value can begin.
    const hasValue = (content: Buffer) => {
      for (let at = content.indexOf(value); at !== -1; at = content.indexOf(value, at + 1))
        if (!/\d/.test(content.toString('latin1', at + value.length, at + value.length + 1))) return true;
      return false;
    };
    const isInUse = ({ path }: File) =>
      /[/\\]members[/\\]\d+[/\\](?:log|data[/\\](?:log|snapshots))[/\\]/.test(path);
    const isMoved = ({ path }: File) => Number(/[/\\]old-\d+[/\\]/.test(path));
    return this.#files({ originals, madeByMs: Date.now() })
      .filter((file) => !isInUse(file))
      .sort((a, b) => isMoved(a) - isMoved(b))
      .find((file) => this.#has(file, new Map([[`value ${value}`, hasValue]])).length > 0)?.path;
  }

  /** An epoch file is too short to be recognized by its content. */
  hasNamedFile(name: string, query: CopyQuery): boolean {
    return this.#files(query).some(({ path }) => basename(path).startsWith(name));
  }

  /** The keys of the tests that the file passes. */
  #has({ path, stats }: File, tests: ReadonlyMap<string, (content: Buffer) => boolean>): readonly string[] {
    let contents: readonly Buffer[] | undefined;
    return [...tests].flatMap(([key, test]) => {
      const version = `${key} ${path} ${stats.size} ${stats.ctimeMs}`;
      if (!this.#known.has(version)) {
        contents ??= contentsOf(path);
        if (this.#known.size > searchLimits.places * searchLimits.entriesPerPlace) this.#known.clear();
        this.#known.set(version, contents.some(test));
      }
      return this.#known.get(version) ? key : [];
    });
  }

  /** Only what has changed during the run is opened, so the operator's other files are not read. */
  #files({ originals, madeByMs }: CopyQuery): readonly File[] {
    const idOf = ({ dev, ino }: Stats) => `${dev} ${ino}`;
    const seen = new Set(originals.flatMap((path) => statOf(path)?.stats ?? []).map(idOf));
    // A fault keeps the files that it has removed, for its undo, and the history those that a restore has replaced.
    const dataFolder = statOf(this.#dataFolder)?.path ?? this.#dataFolder;
    const isMusters = (path: string) =>
      [join(dataFolder, 'faults'), historyFolder(dataFolder)].some((own) =>
        join(path, sep).startsWith(own + sep),
      );
    const places = [
      dirname(new ServerDirectory(this.#dataFolder, 1).path),
      ...[...this.#places].flatMap(expandPath),
    ];
    return places.flatMap((place) => {
      const files: File[] = [];
      const queue = [{ path: place, depth: 0 }];
      for (const { path, depth } of queue) {
        const file = statOf(path);
        if (file === null || seen.has(idOf(file.stats)) || isMusters(file.path)) continue;
        const { stats } = file;
        const isOwn = place === places[0];
        if (!isOwn && (depth > 0 || stats.isFile()) && stats.ctimeMs < this.#startedAtMs - timeMarginMs)
          continue;
        if (
          stats.isFile() &&
          stats.size > 0 &&
          Math.min(stats.birthtimeMs || stats.ctimeMs, stats.ctimeMs) <= madeByMs + 1
        ) {
          seen.add(idOf(stats));
          files.push(file);
        }
        const entries = stats.isDirectory() && depth < searchLimits.depth ? entriesOf(file.path) : [];
        const children = entries
          .filter((entry) => !entry.isSymbolicLink())
          .slice(0, Math.max(0, searchLimits.entriesPerPlace - queue.length));
        queue.push(...children.map(({ name }) => ({ path: join(file.path, name), depth: depth + 1 })));
      }
      return files;
    });
  }
}

interface File {
  /** Without symbolic links. */
  readonly path: string;
  readonly stats: Stats;
}

/** Null if the path names nothing that can be read. */
function statOf(path: string): File | null {
  try {
    return { path: realpathSync(path), stats: statSync(path) };
  } catch (failure) {
    if ((failure as NodeJS.ErrnoException).code === undefined) throw failure;
    return null;
  }
}
