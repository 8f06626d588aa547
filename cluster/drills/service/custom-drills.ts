/** Lists, validates, saves and deletes custom drill files. Callers pass file names, never paths. */

import { createHash } from 'node:crypto';
import { existsSync, readdirSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import type { CommandInput, CommandOutput } from '#api/commands.ts';
import { drillFileName, type UserDrillFile } from '#api/drills/drill-authoring.ts';
import type { ApiError, Outcome } from '#api/errors.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { makeFolder } from '#control/supervisor/make-folder.ts';
import { withId } from '#drills/capture/write-drill.ts';
import type { Drill } from '#drills/drill-file.ts';
import type { DrillProblem } from '#drills/validation/problem.ts';
import { readDrill } from '#drills/validation/read-drill.ts';
import { replaceFile } from '#engine/runtime/durable-file.ts';
import { bilingual } from '#i18n/chinese.ts';
import { drillsErrors, drillsMessages } from '#i18n/messages/drills.en.ts';
import { savedDrillErrors } from '#i18n/messages/saved-drill.en.ts';
import { type Catalogue, readDrillText } from './catalogue.ts';
import { refused } from './refused.ts';

/** Limited because loading the catalogue reads every file. */
const filesMax = 200;
/** It leaves room for a number. */
const idLengthMax = 60;
/** Windows has no files of these names. */
const deviceNames = /^(?:con|prn|aux|nul|com\d|lpt\d)$/i;

export class CustomDrills {
  readonly #catalogue: Catalogue;

  constructor(catalogue: Catalogue) {
    this.#catalogue = catalogue;
  }

  async list(): Outcome<CommandOutput<'drill.files'>> {
    const files: UserDrillFile[] = [];
    for (const file of this.#fileNames()) {
      const view = await this.#view(file);
      if (view !== null) files.push(view);
      // Validating all files at once would block the supervisor.
      await setImmediate();
    }
    return ok({ folder: this.#folder, files });
  }

  async source(request: CommandInput<'drill.source'>): Outcome<CommandOutput<'drill.source'>> {
    if ('file' in request) return this.#read(request.file);
    await this.#catalogue.load();
    const path = this.#catalogue.fileOf(request.drill);
    return path === null
      ? fail(refused(drillsMessages.unknownDrill({ id: request.drill }), drillsMessages.selectFromList))
      : readSource(path);
  }

  async check({ file, text }: CommandInput<'drill.check'>): Outcome<CommandOutput<'drill.check'>> {
    return ok(await this.#validate(file, text));
  }

  /** It replaces neither a change that was made outside, nor the drill of another file. */
  async save({
    file,
    text,
    replace,
    version,
  }: CommandInput<'drill.save'>): Outcome<CommandOutput<'drill.save'>> {
    const others = await this.#otherDrills(file);
    const drill = readDrill(text, file, others);
    const alone = drill.ok ? drill : readDrill(text, file);
    if (alone.ok && !drill.ok) return fail(savedDrillErrors.duplicateId({ id: alone.value.id }));
    const names = this.#fileNames();
    const exists = names.some((name) => name.toLowerCase() === file.toLowerCase());
    // A symbolic link is not listed, but saving would replace it.
    if (exists ? !replace : existsSync(join(this.#folder, file)))
      return fail(drillsErrors.fileExists({ file }, {}));
    if (!exists && names.length >= filesMax) return fail(drillsErrors.tooManyFiles({ limit: filesMax }, {}));
    const stored = exists && version !== undefined ? this.#read(file) : null;
    if (stored !== null && !(stored.ok && stored.value.version === version))
      return fail(savedDrillErrors.changedOutside({ file }));
    makeFolder(this.#folder);
    replaceFile(join(this.#folder, file), text);
    const problems = drill.ok ? [] : drill.error.map(toApiProblem);
    return ok({ problems, version: versionOf(text), id: drill.ok ? drill.value.id : null });
  }

  /** Stores a valid drill unless it is there already, and returns its id. That is a new one if another drill has its own. */
  async add(drill: Drill, text: string): Outcome<string> {
    const { drills } = await this.#catalogue.load();
    const same = drills.find(
      (it) =>
        it.drill.id.startsWith(drill.id.slice(0, idLengthMax)) &&
        isDeepStrictEqual({ ...it.drill, id: drill.id }, drill),
    );
    if (same !== undefined) return ok(same.drill.id);
    const id = await this.freeId(drill.id);
    const saved = await this.save({
      file: `${id}.yaml`,
      text: id === drill.id ? text : withId(text, id),
      replace: false,
    });
    return saved.ok ? ok(id) : saved;
  }

  /** An id that no drill has, and after which no file is named. */
  async freeId(wanted: string): Promise<string> {
    const { drills } = await this.#catalogue.load();
    const names = [
      ...drills.map(({ drill }) => drill.id),
      ...this.#fileNames().map((name) => name.replace(/\.ya?ml$/, '')),
    ];
    const taken = new Set(names.map((name) => name.toLowerCase()));
    let id = wanted;
    for (let number = 2; taken.has(id.toLowerCase()) || deviceNames.test(id); number += 1)
      id = `${wanted.slice(0, idLengthMax)}-${number}`;
    return id;
  }

  async remove({ file }: CommandInput<'drill.delete'>): Outcome<null> {
    if (!this.#fileNames().includes(file)) return fail(fileNotFound(file));
    rmSync(join(this.#folder, file));
    return ok(null);
  }

  get #folder(): string {
    return this.#catalogue.ownFolder;
  }

  /** Excludes symbolic links and names that the API would reject. */
  #fileNames(): readonly string[] {
    if (statSync(this.#folder, { throwIfNoEntry: false })?.isDirectory() !== true) return [];
    return readdirSync(this.#folder, { withFileTypes: true })
      .filter((entry) => entry.isFile() && drillFileName.safeParse(entry.name).success)
      .map(({ name }) => name)
      .sort()
      .slice(0, filesMax);
  }

  #read(file: string): Result<CommandOutput<'drill.source'>, ApiError> {
    const path = join(this.#folder, file);
    if (!this.#fileNames().includes(file)) return fail(fileNotFound(file));
    return readSource(path);
  }

  async #view(file: string): Promise<UserDrillFile | null> {
    const stats = statSync(join(this.#folder, file), { throwIfNoEntry: false });
    const read = this.#read(file);
    if (stats === undefined) return null;
    if (!read.ok) return { file, changedAtMs: stats.mtimeMs, drill: null, problems: 1 };
    const drill = readDrill(read.value.text, file, await this.#otherDrills(file));
    return {
      file,
      changedAtMs: stats.mtimeMs,
      drill: drill.ok ? { id: drill.value.id, title: drill.value.title } : null,
      problems: drill.ok ? 0 : drill.error.length,
    };
  }

  async #validate(file: string | null, text: string): Promise<CommandOutput<'drill.check'>> {
    const drill = readDrill(text, file ?? '', await this.#otherDrills(file));
    return drill.ok ? [] : drill.error.map(toApiProblem);
  }

  /** The drills in all other files, for the duplicate id check. */
  async #otherDrills(file: string | null) {
    const path = file === null ? null : join(this.#folder, file);
    const { drills } = await this.#catalogue.load();
    return drills.filter(({ origin }) => origin !== path).map(({ drill }) => drill);
  }
}

function toApiProblem({ line, column, path, reason, possible }: DrillProblem) {
  return { line, column, path, reason: bilingual(reason), possible: [...possible] };
}

function readSource(path: string): Result<CommandOutput<'drill.source'>, ApiError> {
  const read = readDrillText(path);
  return read.ok
    ? ok({ text: read.value, version: versionOf(read.value) })
    : fail(refused(read.error, drillsMessages.openExternally));
}

function fileNotFound(file: string): ApiError {
  return drillsErrors.unknownFile({ file }, {});
}

const versionOf = (text: string) => createHash('sha256').update(text).digest('base64url');
