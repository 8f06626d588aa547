/** Stores the reports of finished runs, one folder per run, and prunes the oldest. */

import { existsSync, readdirSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type DrillReport, drillReport, type PastRun, pastRun } from '#api/drills/drill-report.ts';
import type { ApiError } from '#api/errors.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { warnAboutFile } from '#control/supervisor/file-warnings.ts';
import { makeFolder } from '#control/supervisor/make-folder.ts';
import { readJson, type StoredFile } from '#control/supervisor/read-json.ts';
import { storedText } from '#control/supervisor/write-json.ts';
import { summarizeDrillRun } from '#drills/history/past-run.ts';
import { renderHtmlReport } from '#drills/report/html-report.ts';
import { renderMarkdownReport } from '#drills/report/markdown-report.ts';
import { renameDurably, syncFolder } from '#engine/runtime/durable-file.ts';
import { drillsMessages } from '#i18n/messages/drills.en.ts';
import { serverMessages } from '#i18n/messages/server.en.ts';
import { drillReportKind, runSummaryKind } from '#migrations/drill-report.ts';
import { refused } from './refused.ts';

/** The report of a long run takes several megabytes. */
const retainedRunsMax = 500;
/** An older draft was left by a killed process. */
const draftMaxMs = 60 * 60 * 1_000;
const draftSuffix = '.draft';
const files = { report: 'report.json', summary: 'summary.json', recording: 'recording.bin' } as const;
/** Holds the snapshots and logs of a run's members. */
export const treeFolder = 'tree';
const storedReport = { ...drillReportKind, schema: drillReport };
const storedSummary = { ...runSummaryKind, schema: pastRun.nullable() };
/** Recordings are much larger than reports, so fewer are retained. */
const retainedRecordingsMax = 100;

export class DrillHistory {
  readonly #folder: string;

  constructor(folder: string) {
    this.#folder = folder;
  }

  folderOf(run: string): string {
    return join(this.#folder, run);
  }

  /** Writes the report in all formats and languages. The folder appears atomically. */
  add(report: DrillReport, recording: Uint8Array | null = null): void {
    const earlier = this.runs();
    const folder = this.folderOf(report.run);
    const draft = `${folder}${draftSuffix}`;
    makeFolder(draft);
    const content = {
      [files.report]: storedText(storedReport, report),
      [files.summary]: storedText(storedSummary, summarizeDrillRun(report)),
      'report.html': renderHtmlReport(report, earlier, 'en'),
      'report.zh.html': renderHtmlReport(report, earlier, 'zh'),
      'report.md': renderMarkdownReport(report, earlier, 'en'),
      'report.zh.md': renderMarkdownReport(report, earlier, 'zh'),
      ...(recording === null ? {} : { [files.recording]: recording }),
    };
    for (const [name, data] of Object.entries(content))
      writeFileSync(join(draft, name), data, { mode: 0o600, flush: true });
    syncFolder(draft);
    renameDurably(draft, folder);
    this.#prune();
  }

  /** Newest first. */
  runs(): readonly PastRun[] {
    if (!existsSync(this.#folder)) return [];
    return readdirSync(this.#folder)
      .flatMap((run) => this.#summary(run) ?? [])
      .sort((a, b) => b.startedAtMs - a.startedAtMs);
  }

  /** Null if the run is unknown or its report is unreadable. */
  report(run: string): DrillReport | null {
    return this.#read(run, files.report, storedReport);
  }

  /** Like `report`, with the reason if there is none. */
  readReport(run: string): Result<DrillReport, ApiError> {
    const file = this.fileOf(run, files.report);
    const read = file === null ? ok(null) : readJson(file, storedReport);
    if (!read.ok) return fail(refused(read.error.what, serverMessages.repairFileAdvice));
    return read.value === null
      ? fail(refused(drillsMessages.unknownReport({ run }), drillsMessages.listRuns))
      : ok(read.value);
  }

  /** Path of the recording, which may have been pruned; null if the run is unknown. */
  recordingOf(run: string): string | null {
    const stored = this.fileOf(run, files.summary) ?? this.fileOf(run, files.report);
    return stored === null ? null : join(this.folderOf(run), files.recording);
  }

  /** Null if the file does not exist. */
  fileOf(run: string, name: string): string | null {
    // Rejects path traversal and draft folders.
    if (!/^[\w-]+$/.test(run)) return null;
    const file = join(this.folderOf(run), name);
    return existsSync(file) ? file : null;
  }

  /** A summary that is missing or unreadable is computed from the report. */
  #summary(run: string): PastRun | null {
    const stored = this.#read(run, files.summary, storedSummary);
    const report = stored === null ? this.report(run) : null;
    return report === null ? stored : summarizeDrillRun(report);
  }

  #read<Content>(run: string, name: string, stored: StoredFile<Content>): Content | null {
    const file = this.fileOf(run, name);
    const read = file === null ? ok(null) : readJson(file, stored);
    if (read.ok) return read.value;
    warnAboutFile(serverMessages.fileIgnored({ reason: read.error.what }));
    return null;
  }

  /** Prunes by modification time, so that reports this version cannot parse are removed too. */
  #prune(): void {
    const folders = readdirSync(this.#folder)
      .map((name) => {
        const path = join(this.#folder, name);
        return { path, atMs: statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0 };
      })
      .sort((a, b) => b.atMs - a.atMs);
    const isDraft = ({ path }: { readonly path: string }) => path.endsWith(draftSuffix);
    const abandoned = folders.filter((folder) => isDraft(folder) && Date.now() - folder.atMs > draftMaxMs);
    const old = folders.filter((folder) => !isDraft(folder)).slice(retainedRunsMax);
    for (const { path } of [...abandoned, ...old]) rmSync(path, { recursive: true, force: true });
    for (const { path, atMs } of folders.slice(retainedRecordingsMax)) {
      if (!existsSync(join(path, files.recording))) continue;
      for (const name of [treeFolder, files.recording])
        rmSync(join(path, name), { recursive: true, force: true });
      // The deletion updates the folder's time, which would make this run the newest.
      utimesSync(path, new Date(atMs), new Date(atMs));
    }
  }
}
