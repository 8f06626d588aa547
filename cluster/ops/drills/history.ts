/** The reports of runs that are over: a folder for each, the newest kept. */
import { existsSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { z } from 'zod';
import { type DrillReport, drillReport, type PastRun, pastRun } from '../../api/drill-report.ts';
import { attachMessageKeys, restoreMessages } from '../../base/i18n/envelope.ts';
import { pastRunOf } from '../../drill/history/past-run.ts';
import { reportPage } from '../../drill/report/report-page.ts';
import { reportText } from '../../drill/report/report-text.ts';
import { makeFolder } from '../../supervisor/make-folder.ts';

/** Runs kept; the report of a long one takes some megabytes. */
const runsKeptMax = 500;
/** Nobody writes a report for so long: a draft that is older was left by a process that was killed. */
const draftMaxMs = 60 * 60 * 1_000;
const draftSuffix = '.draft';
const files = { report: 'report.json', summary: 'summary.json', recording: 'recording.bin' } as const;
/** Of the newest runs: they are larger than all the rest. */
const recordingsKeptMax = 100;

export class DrillHistory {
  readonly #folder: string;

  constructor(folder: string) {
    this.#folder = folder;
  }

  /** Where a run's `report.html`, `report.md` and `report.json` are, and in Chinese `report.zh.html` and `report.zh.md`. */
  folderOf(run: string): string {
    return join(this.#folder, run);
  }

  /** Writes a report in every form, compared with earlier runs; its folder appears as a whole. */
  add(report: DrillReport, recording: Uint8Array | null = null): void {
    const earlier = this.runs();
    const folder = this.folderOf(report.run);
    const draft = `${folder}${draftSuffix}`;
    makeFolder(draft);
    const content = {
      [files.report]: JSON.stringify(attachMessageKeys(report)),
      [files.summary]: JSON.stringify(pastRunOf(report)),
      'report.html': reportPage(report, earlier, 'en'),
      'report.zh.html': reportPage(report, earlier, 'zh'),
      'report.md': reportText(report, earlier, 'en'),
      'report.zh.md': reportText(report, earlier, 'zh'),
      ...(recording === null ? {} : { [files.recording]: recording }),
    };
    for (const [name, data] of Object.entries(content))
      writeFileSync(join(draft, name), data, { mode: 0o600 });
    renameSync(draft, folder);
    this.#prune();
  }

  /** Newest first. */
  runs(): readonly PastRun[] {
    if (!existsSync(this.#folder)) return [];
    return readdirSync(this.#folder)
      .flatMap((run) => this.#read(run, files.summary, pastRun) ?? [])
      .sort((one, other) => other.startedAtMs - one.startedAtMs);
  }

  /** Null: there is no such run, or its report is of another version. */
  report(run: string): DrillReport | null {
    return this.#read(run, files.report, drillReport);
  }

  /** Where the recording of a run is; null: nothing is kept of such a run. */
  recordingOf(run: string): string | null {
    return this.fileOf(run, files.summary) === null ? null : join(this.folderOf(run), files.recording);
  }

  /** A file in the folder of a run, whatever version wrote it; null: there is none. */
  fileOf(run: string, name: string): string | null {
    // A name from outside must not lead out of the folder, and a draft is no run yet.
    if (!/^[\w-]+$/.test(run)) return null;
    const file = join(this.folderOf(run), name);
    return existsSync(file) ? file : null;
  }

  #read<Content>(run: string, name: string, schema: z.ZodType<Content>): Content | null {
    const file = this.fileOf(run, name);
    return file === null ? null : (schema.safeParse(parseJson(readFileSync(file, 'utf8'))).data ?? null);
  }

  /** By age alone: also reports that this version cannot read take up room. */
  #prune(): void {
    const written = readdirSync(this.#folder)
      .map((name) => {
        const path = join(this.#folder, name);
        return { path, atMs: statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0 };
      })
      .sort((one, other) => other.atMs - one.atMs);
    const isDraft = ({ path }: { readonly path: string }) => path.endsWith(draftSuffix);
    const left = written.filter((folder) => isDraft(folder) && Date.now() - folder.atMs > draftMaxMs);
    const old = written.filter((folder) => !isDraft(folder)).slice(runsKeptMax);
    for (const { path } of [...left, ...old]) rmSync(path, { recursive: true, force: true });
    for (const { path } of written.slice(recordingsKeptMax))
      rmSync(join(path, files.recording), { force: true });
  }
}

/** Undefined: a crash or a full disk cut the file short. One such run must not hide the others. */
function parseJson(text: string): unknown {
  try {
    return restoreMessages(JSON.parse(text));
  } catch {
    return undefined;
  }
}
