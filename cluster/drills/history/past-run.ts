/** Run summaries and their statistics: ranking, staleness and measured par times. */
import type { DrillReport, ParTimes, PastRun } from '#api/drills/drill-report.ts';
import { currentFormula, headlineOf, isPracticeRun, isUnsafeReport } from '#api/drills/drill-report.ts';
import type { PracticeStats } from '#api/drills/drills.ts';
import { freshDaysMax } from '#api/drills/skills.ts';
import { responseTimes } from '../scoring/response-times.ts';

const dayMs = 24 * 60 * 60 * 1_000;

export function summarizeDrillRun(report: DrillReport): PastRun {
  const { run, drill, startedAtMs, operator, autopilot, result, score, loss, moments } = report;
  return {
    run,
    drill: drill.id,
    engine: report.engine,
    startedAtMs,
    operator,
    autopilot,
    unassisted: report.unassisted,
    ...(report.assisted && { assisted: true }),
    formula: score.formula,
    result,
    isUnsafe: isUnsafeReport(report),
    total: score.total,
    ...responseTimes(moments, report.firstSymptomMs),
    lost: loss?.lost ?? null,
    excess: loss?.excess ?? null,
    unsafePoints: score.unsafePoints,
  };
}

/** Other completed runs with the same drill, engine, operator, mode and formula, oldest first. */
export function comparableRuns(runs: readonly PastRun[], target: PastRun): readonly PastRun[] {
  return runs
    .filter((run) => run.engine === target.engine && run.assisted === target.assisted)
    .filter(
      ({ run, drill, operator, autopilot, unassisted, formula, result }) =>
        run !== target.run &&
        drill === target.drill &&
        operator === target.operator &&
        autopilot === target.autopilot &&
        unassisted === target.unassisted &&
        formula === target.formula &&
        result !== 'aborted',
    )
    .sort((a, b) => a.startedAtMs - b.startedAtMs);
}

/** The shortest recovery among the earlier safe passes. Unlike a score, a time does not depend on the formula. */
export function bestTimeMs(run: PastRun, runs: readonly PastRun[]): number | null {
  const times = comparableRuns(
    runs.map((other) => ({ ...other, formula: run.formula })),
    run,
  )
    .filter((other) => other.startedAtMs <= run.startedAtMs && headlineOf(other) === 'passed')
    .flatMap(({ recoverMs }) => recoverMs ?? []);
  return times.length === 0 ? null : Math.min(...times);
}

export interface Ranking {
  /** Oldest first. */
  readonly earlier: readonly PastRun[];
  readonly last: PastRun | null;
  /** Ranked by score, then by time to recover. */
  readonly best: PastRun | null;
  /** This score minus the previous best; null for the first run. */
  readonly aboveBest: number | null;
}

export function rankRun(run: PastRun, runs: readonly PastRun[]): Ranking {
  const earlier = comparableRuns(runs, run).filter(({ startedAtMs }) => startedAtMs <= run.startedAtMs);
  const recoverMs = (pastRun: PastRun) => pastRun.recoverMs ?? Number.POSITIVE_INFINITY;
  const best = earlier.toSorted((a, b) => b.total - a.total || recoverMs(a) - recoverMs(b))[0];
  return {
    earlier,
    last: earlier.at(-1) ?? null,
    best: best ?? null,
    aboveBest: best === undefined ? null : run.total - best.total,
  };
}

export interface Freshness {
  readonly lastPassedAtMs: number | null;
  /** Full days since the last pass. */
  readonly days: number | null;
  readonly isStale: boolean;
}

/** Takes the runs of one drill. */
export function freshnessOf(runs: readonly PastRun[], nowMs: number): Freshness {
  const passed = runs.filter((run) => isPracticeRun(run) && headlineOf(run) === 'passed');
  if (passed.length === 0) return { lastPassedAtMs: null, days: null, isStale: true };
  const lastPassedAtMs = Math.max(...passed.map(({ startedAtMs }) => startedAtMs));
  const days = Math.max(0, Math.floor((nowMs - lastPassedAtMs) / dayMs));
  return { lastPassedAtMs, days, isStale: days > freshDaysMax };
}

/** Takes the runs of one drill in one mode, newest first. */
export function practiceStatsOf(runs: readonly PastRun[]): PracticeStats {
  const practice = runs.filter(isPracticeRun);
  const formula = practice[0]?.formula ?? currentFormula;
  const scores = practice.filter((run) => run.formula === formula).map(({ total }) => total);
  return {
    runs: practice.length,
    lastScore: scores[0] ?? null,
    bestScore: scores.length === 0 ? null : Math.max(...scores),
    lastPassedAtMs: freshnessOf(practice, 0).lastPassedAtMs,
    isEarlierFormula: formula < currentFormula,
  };
}

/** Median times of the last five passed reference runs on this machine; null if there are none. */
export function measuredPars(
  runs: readonly PastRun[],
): (ParTimes & { readonly measuredRuns: number }) | null {
  const references = runs
    .filter(
      ({ operator, autopilot, result }) => operator === 'reference' && !autopilot && result === 'passed',
    )
    .sort((a, b) => a.startedAtMs - b.startedAtMs)
    .slice(-5);
  if (references.length === 0) return null;
  return {
    detectMs: median(references.map(({ detectMs }) => detectMs ?? 0)),
    locateMs: median(references.map(({ locateMs }) => locateMs ?? 0)),
    recoverMs: median(references.map(({ recoverMs }) => recoverMs ?? 0)),
    measuredRuns: references.length,
  };
}

function median(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? 0;
}
