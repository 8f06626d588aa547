/** The drill files that the user writes, in a folder of their own: read, checked, kept and deleted by name alone. */
import { readdirSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { CommandInput, CommandOutput } from '../../api/commands.ts';
import { drillFileName, type OwnDrill } from '../../api/drill-authoring.ts';
import type { ApiError } from '../../api/errors.ts';
import { drillsMessages } from '../../base/i18n/messages/drills.en.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import type { DrillProblem } from '../../drill/read/problem.ts';
import { readDrill } from '../../drill/read/read-drill.ts';
import { reasonInChinese } from '../../drill/read/reasons-in-chinese.ts';
import type { Outcome } from '../../server/ports.ts';
import { makeFolder } from '../../supervisor/make-folder.ts';
import { type Catalogue, readDrillText } from './catalogue.ts';
import { refused } from './refused.ts';

/** Files that are listed and kept (own choice): each is read whenever the catalogue is. */
const filesMax = 200;

export class OwnDrills {
  readonly #catalogue: Catalogue;

  constructor(catalogue: Catalogue) {
    this.#catalogue = catalogue;
  }

  async list(): Outcome<CommandOutput<'drill.files'>> {
    return ok({ folder: this.#folder, files: this.#names().flatMap((file) => this.#view(file) ?? []) });
  }

  async source(wanted: CommandInput<'drill.source'>): Outcome<CommandOutput<'drill.source'>> {
    if ('file' in wanted) return this.#read(wanted.file);
    const path = this.#catalogue.fileOf(wanted.drill);
    return path === null
      ? fail(refused(drillsMessages.thereNoDrill({ missing: wanted.drill }), drillsMessages.chooseOneList))
      : sourceOf(path);
  }

  async check({ file, text }: CommandInput<'drill.check'>): Outcome<CommandOutput<'drill.check'>> {
    return ok(this.#problems(file, text));
  }

  async save({ file, text, replace }: CommandInput<'drill.save'>): Outcome<CommandOutput<'drill.save'>> {
    const names = this.#names();
    const isThere = names.some((name) => name.toLowerCase() === file.toLowerCase());
    if (isThere && !replace)
      return fail(refused(drillsMessages.thereFileAlready({ file }), drillsMessages.chooseAnotherName));
    if (!isThere && names.length >= filesMax)
      return fail(refused(drillsMessages.thereFilesAlready({ filesMax }), drillsMessages.deleteOneYou));
    makeFolder(this.#folder);
    const path = join(this.#folder, file);
    // As a whole or not at all: a full disk must not cost the drill that was there.
    const draft = `${path}.draft`;
    writeFileSync(draft, text, { mode: 0o600 });
    renameSync(draft, path);
    return ok({ problems: this.#problems(file, text) });
  }

  async remove({ file }: CommandInput<'drill.delete'>): Outcome<null> {
    if (!this.#names().includes(file)) return fail(noFile(file));
    rmSync(join(this.#folder, file));
    return ok(null);
  }

  get #folder(): string {
    return this.#catalogue.ownFolder;
  }

  /** Only what could have been named here: a link, or a name that no command takes, is somebody else's. */
  #names(): readonly string[] {
    if (statSync(this.#folder, { throwIfNoEntry: false })?.isDirectory() !== true) return [];
    return readdirSync(this.#folder, { withFileTypes: true })
      .filter((entry) => entry.isFile() && drillFileName.safeParse(entry.name).success)
      .map(({ name }) => name)
      .sort()
      .slice(0, filesMax);
  }

  #read(file: string): Result<{ readonly text: string }, ApiError> {
    const path = join(this.#folder, file);
    if (!this.#names().includes(file)) return fail(noFile(file));
    return sourceOf(path);
  }

  #view(file: string): OwnDrill | null {
    const changed = statSync(join(this.#folder, file), { throwIfNoEntry: false });
    const read = this.#read(file);
    if (changed === undefined) return null;
    if (!read.ok) return { file, changedAtMs: changed.mtimeMs, drill: null, problems: 1 };
    const drill = readDrill(read.value.text, file, this.#others(file));
    return {
      file,
      changedAtMs: changed.mtimeMs,
      drill: drill.ok ? { id: drill.value.id, title: drill.value.title } : null,
      problems: drill.ok ? 0 : drill.error.length,
    };
  }

  #problems(file: string | null, text: string): CommandOutput<'drill.check'> {
    const drill = readDrill(text, file ?? '', this.#others(file));
    return drill.ok ? [] : drill.error.map(shown);
  }

  /** Drills whose ids are taken. */
  #others(file: string | null) {
    const own = file === null ? null : join(this.#folder, file);
    return this.#catalogue
      .read()
      .drills.filter(({ origin }) => origin !== own)
      .map(({ drill }) => drill);
  }
}

function shown({ line, column, path, reason, possible }: DrillProblem) {
  const inBoth = { en: reason, zh: reasonInChinese(reason) };
  return { line, column, path, reason: inBoth, possible: [...possible] };
}

function sourceOf(path: string): Result<{ readonly text: string }, ApiError> {
  const read = readDrillText(path);
  return read.ok ? ok({ text: read.value }) : fail(refused(read.error, drillsMessages.lookAtWith));
}

function noFile(file: string): ApiError {
  return refused(drillsMessages.thereNoFile({ file }), drillsMessages.chooseOneList);
}
