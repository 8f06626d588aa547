/** The catalogue of built-in and custom drills. */

import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { drillLengthMax } from '#api/drills/drill-authoring.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { readJson } from '#control/supervisor/read-json.ts';
import type { Drill } from '#drills/drill-file.ts';
import type { DrillProblem } from '#drills/validation/problem.ts';
import { readBuiltInDrill, readDrill } from '#drills/validation/read-drill.ts';
import { readTextFile, regularFile } from '#engine/runtime/text-file.ts';
import { errorText } from '#i18n/error.ts';
import type { DisplayText } from '#i18n/message.ts';
import { drillsMessages } from '#i18n/messages/drills.en.ts';
import { drillFileKind } from '#migrations/drill-file.ts';

export interface ListedDrill {
  readonly drill: Drill;
  /** `built-in`, or the file path. */
  readonly origin: string;
}

export interface CatalogueFolders {
  readonly builtIn: string;
  /** The folder of custom drills. It may not exist. */
  readonly own: string;
}

interface CatalogueContents {
  readonly drills: readonly ListedDrill[];
  readonly broken: readonly DrillProblem[];
}

export class Catalogue {
  readonly #folders: CatalogueFolders;
  /** Parsing all files causes a noticeable delay, and they rarely change. */
  #cache: { readonly state: string; readonly reader: CatalogueReader } | null = null;

  constructor(folders: CatalogueFolders) {
    this.#folders = folders;
  }

  /** Sorted by id. `broken` reports invalid files and duplicate ids; built-in drills take precedence. */
  read(): CatalogueContents {
    const reader = this.#currentReader();
    while (!reader.isDone) reader.readNext();
    return reader.contents;
  }

  /** Like `read`, but lets the supervisor run between files. The other methods then find the files parsed. */
  load(): Promise<CatalogueContents> {
    return this.#currentReader().load();
  }

  #currentReader(): CatalogueReader {
    const { builtIn, own } = this.#folders;
    const files = [
      ...filesIn(builtIn).map((file) => ({ file, origin: 'built-in' })),
      ...filesIn(own).map((file) => ({ file, origin: file })),
    ];
    const state = files.map(({ file }) => fileFingerprint(file)).join('\n');
    if (this.#cache?.state !== state) this.#cache = { state, reader: new CatalogueReader(files) };
    return this.#cache.reader;
  }

  find(id: string): ListedDrill | null {
    return this.read().drills.find(({ drill }) => drill.id.toLowerCase() === id.toLowerCase()) ?? null;
  }

  get ownFolder(): string {
    return this.#folders.own;
  }

  /** Null for an unknown drill. */
  fileOf(id: string): string | null {
    const listed = this.find(id);
    if (listed === null) return null;
    if (listed.origin !== 'built-in') return listed.origin;
    const { builtIn } = this.#folders;
    return filesIn(builtIn).find((file) => basename(file).startsWith(`${listed.drill.id}.`)) ?? null;
  }

  /** Loads a drill from any path. An identical listed drill does not count as a duplicate id. */
  open(file: string): Result<ListedDrill, readonly DrillProblem[]> {
    const parsed = readDrillFile(file);
    if (!parsed.ok) return parsed;
    const others = this.read().drills.filter(({ drill }) => !isDeepStrictEqual(drill, parsed.value));
    const drill = readDrillFile(file, others);
    return drill.ok ? ok({ drill: drill.value, origin: resolve(file) }) : drill;
  }
}

interface CatalogueFile {
  readonly file: string;
  readonly origin: string;
}

/** Parses one file at a time. Concurrent callers share its progress. */
class CatalogueReader {
  readonly #unread: CatalogueFile[];
  readonly #drills: ListedDrill[] = [];
  readonly #broken: DrillProblem[] = [];
  #loading: Promise<CatalogueContents> | null = null;

  constructor(files: readonly CatalogueFile[]) {
    this.#unread = [...files];
  }

  get isDone(): boolean {
    return this.#unread.length === 0;
  }

  get contents(): CatalogueContents {
    return {
      drills: this.#drills.toSorted((a, b) => (a.drill.id < b.drill.id ? -1 : 1)),
      broken: this.#broken,
    };
  }

  /** Callers share one promise, so they continue in the order of their calls. */
  load(): Promise<CatalogueContents> {
    this.#loading ??= this.#readRemaining().finally(() => {
      this.#loading = null;
    });
    return this.#loading;
  }

  async #readRemaining(): Promise<CatalogueContents> {
    while (!this.isDone) {
      this.readNext();
      await setImmediate();
    }
    return this.contents;
  }

  readNext(): void {
    const [next] = this.#unread;
    if (next === undefined) return;
    const { file, origin } = next;
    const converted = origin === 'built-in' ? readConverted(file) : null;
    const drill = converted === null ? readDrillFile(file, this.#drills) : ok(converted);
    if (drill.ok) this.#drills.push({ drill: drill.value, origin });
    else this.#broken.push(...drill.error);
    this.#unread.shift();
  }
}

/** The build adds each built-in drill as JSON, which is much faster to parse. Null if that copy cannot be used. */
function readConverted(file: string): Drill | null {
  const read = readJson(`${file}.json`, { ...drillFileKind, schema: z.unknown() });
  return read.ok ? readBuiltInDrill(read.value) : null;
}

function fileFingerprint(file: string): string {
  const stats = statSync(file, { throwIfNoEntry: false });
  return `${file} ${stats?.mtimeMs} ${stats?.size} ${stats?.ino}`;
}

/** The id must differ from those of `others`. */
export function readDrillFile(
  file: string,
  others: readonly ListedDrill[] = [],
): Result<Drill, readonly DrillProblem[]> {
  const read = readDrillText(file);
  if (read.ok)
    return readDrill(
      read.value,
      file,
      others.map(({ drill }) => drill),
    );
  return fail([{ origin: file, line: 1, column: 1, path: '', reason: read.error, possible: [] }]);
}

export function readDrillText(file: string): Result<string, DisplayText> {
  try {
    return ok(readTextFile(regularFile(file), 4 * drillLengthMax));
  } catch (failure) {
    return fail(drillsMessages.fileUnreadable({ reason: errorText(failure) }));
  }
}

function filesIn(folder: string): readonly string[] {
  if (!existsSync(folder)) return [];
  return readdirSync(folder)
    .filter((name) => /\.ya?ml$/.test(name))
    .map((name) => join(folder, name));
}
