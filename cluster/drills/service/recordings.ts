/** Serves the recordings of finished runs, annotated with the events from their reports. */
import type { CommandOutput } from '#api/commands.ts';
import type { DrillReport } from '#api/drills/drill-report.ts';
import type { Outcome } from '#api/errors.ts';
import type { RecordedFailure } from '#api/history/accounts.ts';
import type { DrillMark } from '#api/history/recording.ts';
import { fail, ok } from '#base/result.ts';
import { composeOn } from '#drills/localize.ts';
import { reportEvents } from '#drills/report/events.ts';
import { toWallTime } from '#drills/sleep.ts';
import { readFailures, readOutline, readPart } from '#features/practice/recording/recording-file.ts';
import { type DrillHistory, treeFolder } from './history.ts';

export class DrillRecordings {
  readonly #history: DrillHistory;

  constructor(history: DrillHistory) {
    this.#history = history;
  }

  async show(run: string): Outcome<CommandOutput<'recording.show'>> {
    const file = this.#history.recordingOf(run);
    const outline = file === null ? fail('missing' as const) : await readOutline(file);
    if (!outline.ok) return ok({ kind: 'none', why: outline.error });
    const report = this.#history.report(run);
    const story = report === null ? [] : markersOf(report);
    return ok({ kind: 'recorded', outline: { ...outline.value, story } });
  }

  /** Empty without a readable recording. `show` gives the reason. */
  async failures(run: string): Promise<readonly RecordedFailure[]> {
    const file = this.#history.recordingOf(run);
    const failures = file === null ? null : await readFailures(file);
    return failures?.ok ? failures.value : [];
  }

  treeOf(run: string): string | null {
    return this.#history.fileOf(run, treeFolder);
  }

  async read(request: {
    readonly run: string;
    readonly part: number;
  }): Outcome<CommandOutput<'recording.read'>> {
    const file = this.#history.recordingOf(request.run);
    const part = file === null ? fail('missing' as const) : await readPart(file, request.part);
    return ok(part.ok ? { kind: 'recorded', part: part.value } : { kind: 'none', why: part.error });
  }
}

/** Markers use wall time. A run that ended before the injection has none. */
function markersOf(report: DrillReport): DrillMark[] {
  const { injectedAtMs } = report;
  if (injectedAtMs === null) return [];
  const events = reportEvents(report).flatMap(({ kind, ...event }) =>
    kind === 'command' ? [] : { kind, ...event },
  );
  return events.map(({ atMs, kind, text }) => ({
    atMs: Math.round(toWallTime(injectedAtMs + atMs, report.sleeps ?? [])),
    kind,
    // A marker's label is plain text.
    text: composeOn(report.engine, (translate) => translate(text).replaceAll('`', '')),
  }));
}
