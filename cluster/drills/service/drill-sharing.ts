/** Imports the files that others have sent: drills, campaigns and results. Each is untrusted. */

import { createHash } from 'node:crypto';
import { existsSync, readdirSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { z } from 'zod';
import type { CommandInput } from '#api/commands.ts';
import { isPracticeRun, type PastRun } from '#api/drills/drill-report.ts';
import {
  type CampaignFile,
  campaignFile,
  type Imported,
  type PlayerResults,
  playerResults,
  playerRunsMax,
  resultsFile,
  sharedFileBytesMax,
} from '#api/drills/drill-sharing.ts';
import type { ApiError, Outcome } from '#api/errors.ts';
import { localizeProblem } from '#api/validation.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { tryFileOperation } from '#control/jobs/file-errors.ts';
import { warnAboutFile } from '#control/supervisor/file-warnings.ts';
import { makeFolder } from '#control/supervisor/make-folder.ts';
import { readJson } from '#control/supervisor/read-json.ts';
import { writeJson } from '#control/supervisor/write-json.ts';
import type { Drill } from '#drills/drill-file.ts';
import { formatDrillProblem } from '#drills/validation/problem.ts';
import { readDrill } from '#drills/validation/read-drill.ts';
import { readTextFile, regularFile } from '#engine/runtime/text-file.ts';
import { errorText } from '#i18n/error.ts';
import { savedDrillErrors } from '#i18n/messages/saved-drill.en.ts';
import { serverMessages } from '#i18n/messages/server.en.ts';
import { playerResultsKind } from '#migrations/home.ts';
import { unsupportedEngineError } from './briefing.ts';
import type { Campaigns } from './campaigns.ts';
import type { Catalogue } from './catalogue.ts';
import type { CustomDrills } from './custom-drills.ts';
import { refused } from './refused.ts';

const playersMax = 200;
const storedResults = { ...playerResultsKind, schema: playerResults };
const sharedFile = z.discriminatedUnion('format', [campaignFile, resultsFile]);

interface Options {
  readonly catalogue: Catalogue;
  readonly files: CustomDrills;
  readonly campaigns: Campaigns;
  /** It holds one file for each player. */
  readonly resultsFolder: string;
}

export class DrillSharing {
  readonly #options: Options;

  constructor(options: Options) {
    this.#options = options;
  }

  async import({ file }: CommandInput<'drill.import'>): Outcome<Imported> {
    const name = basename(file);
    let text: string;
    let content: unknown;
    try {
      text = readTextFile(regularFile(file), sharedFileBytesMax);
      // A drill file can be JSON too.
      content =
        /"format"\s*:\s*"muster-/.test(text) && text.trimStart().startsWith('{') ? JSON.parse(text) : null;
    } catch (failure) {
      return fail(savedDrillErrors.invalidFile({ file: name, problem: errorText(failure) }));
    }
    if (content === null) return this.#importDrill(text, name);
    const version = z.object({ version: z.number().gt(1) }).safeParse(content).data?.version;
    const parsed = sharedFile.safeParse(content);
    if (parsed.success)
      return parsed.data.format === 'muster-results'
        ? this.#importResults(parsed.data)
        : this.#importCampaign(parsed.data, name);
    const problem =
      version === undefined ? localizeProblem(parsed.error) : serverMessages.newerFormat({ format: version });
    return fail(savedDrillErrors.invalidFile({ file: name, problem }));
  }

  async players(): Outcome<string[]> {
    const names = this.#resultFiles().flatMap((file) => {
      const read = readJson(file, storedResults);
      if (!read.ok) warnAboutFile(serverMessages.fileIgnored({ reason: read.error.what }));
      return (read.ok && read.value?.name) || [];
    });
    return ok(names.sort());
  }

  /** Newest first. */
  runsOf(name: string): Result<readonly PastRun[], ApiError> {
    const read = this.#read(name);
    if (!read.ok) return read;
    return read.value === null ? fail(savedDrillErrors.unknownPlayer({ name })) : ok(read.value.runs);
  }

  deletePlayer({ name }: CommandInput<'drill.deletePlayer'>): Outcome<null> {
    return tryFileOperation(() => {
      rmSync(this.#fileOf(name), { force: true });
      return null;
    });
  }

  async #importDrill(text: string, name: string): Outcome<Imported> {
    const drill = validate(text, name);
    if (!drill.ok) return drill;
    const id = await this.#options.files.add(drill.value, text);
    if (!id.ok) return id;
    return ok({ kind: 'drills', campaign: null, engine: drill.value.engines[0], drills: [id.value] });
  }

  /** Every drill is validated before the first one is stored. */
  async #importCampaign({ title, engine, drills }: CampaignFile, name: string): Outcome<Imported> {
    const { catalogue, files, campaigns } = this.#options;
    await catalogue.load();
    const entries: { readonly drill: Drill; readonly source: string | undefined }[] = [];
    for (const { id, source } of drills) {
      const builtIn = catalogue.find(id);
      const known =
        builtIn?.origin === 'built-in' ? ok(builtIn.drill) : fail(savedDrillErrors.missingDrill({ id }));
      const drill = source === undefined ? known : validate(source, `${name}: ${id}`);
      if (!drill.ok) return drill;
      const unsupported = unsupportedEngineError(drill.value, engine);
      if (unsupported !== null) return fail(unsupported);
      entries.push({ drill: drill.value, source });
      await setImmediate();
    }
    const ids: string[] = [];
    for (const { drill, source } of entries) {
      const id = source === undefined ? ok(drill.id) : await files.add(drill, source);
      if (!id.ok) return id;
      ids.push(id.value);
    }
    const existing = await campaigns.list();
    if (!existing.ok) return existing;
    const isKnown = existing.value.some(
      (it) =>
        it.title === title &&
        it.engine === engine &&
        it.drills.map(({ drill }) => drill).join() === [...new Set(ids)].join(),
    );
    const begun = isKnown ? ok(null) : await campaigns.begin({ title, drills: ids, engine });
    return begun.ok ? ok({ kind: 'drills', campaign: title, engine, drills: ids }) : begun;
  }

  /** A later file of the same player adds to the earlier ones. */
  async #importResults({ name, runs: received }: PlayerResults): Outcome<Imported> {
    const earlier = this.#read(name);
    if (!earlier.ok) return earlier;
    if (earlier.value === null && this.#resultFiles().length >= playersMax)
      return fail(savedDrillErrors.tooManyPlayers({ limit: playersMax }));
    const practised = received.filter(isPracticeRun);
    const runs = [
      ...new Map([...(earlier.value?.runs ?? []), ...practised].map((run) => [run.run, run])).values(),
    ]
      .sort((a, b) => b.startedAtMs - a.startedAtMs)
      .slice(0, playerRunsMax);
    return tryFileOperation(() => {
      makeFolder(this.#options.resultsFolder);
      writeJson(this.#fileOf(name), storedResults, { name, runs });
      return { kind: 'results', name, runs: practised.length } as const;
    });
  }

  #read(name: string): Result<PlayerResults | null, ApiError> {
    const read = readJson(this.#fileOf(name), storedResults);
    return read.ok ? read : fail(refused(read.error.what, serverMessages.repairFileAdvice));
  }

  /** A name can have any character, so it is no part of the path. */
  #fileOf(name: string): string {
    const hash = createHash('sha256').update(name.normalize()).digest('hex');
    return join(this.#options.resultsFolder, `${hash.slice(0, 16)}.json`);
  }

  #resultFiles(): readonly string[] {
    const folder = this.#options.resultsFolder;
    return (existsSync(folder) ? readdirSync(folder) : []).flatMap((name) =>
      name.endsWith('.json') ? join(folder, name) : [],
    );
  }
}

function validate(text: string, name: string): Result<Drill, ApiError> {
  const drill = readDrill(text, name);
  return drill.ok
    ? drill
    : fail(
        savedDrillErrors.invalidFile({
          file: name,
          problem: drill.error.slice(0, 3).map(formatDrillProblem).join(' '),
        }),
      );
}
