/** Runs scripted drills concurrently and compares each outcome with the drill's expectations. */

import { randomInt } from 'node:crypto';
import { performance } from 'node:perf_hooks';
import type { DrillReport } from '#api/drills/drill-report.ts';
import { durationMs } from '#drills/duration.ts';
import { findOutcomeDeviations } from '#drills/run/outcome.ts';
import type { InstanceContext } from '#drills/service/drill-options.ts';
import type { DrillService } from '#drills/service/drill-service.ts';
import { findDebriefProblems, findScoreProblems } from './check-debrief.ts';
import { playCourseRun } from './course/course-run.ts';
import { playCopyingRun } from './generated/copying-run.ts';
import { playGeneratedRun, playShellRun } from './generated/generated-run.ts';
import { playMistakenRun } from './generated/mistaken-run.ts';
import { checkIdleRun } from './idle-run.ts';
import { playIncidentRun } from './incident-run.ts';
import type { Job } from './jobs.ts';
import { playWipingRun } from './wiping-run.ts';

export interface JobResult {
  readonly job: Job;
  /** Null if the drill did not start or hit an internal error. */
  readonly report: DrillReport | null;
  readonly deviations: readonly string[];
  /** What a generic operator did or was told. */
  readonly notes?: readonly string[];
  readonly tookMs: number;
}

export interface RunJobsOptions {
  readonly service: DrillService;
  readonly instanceContext: InstanceContext;
  readonly concurrency: number;
  readonly holdMs: number;
  /** How long the symptoms of an idle run must last. */
  readonly watchMs: number;
  /** Null gives each run a random seed. */
  readonly seed: string | null;
  readonly isAborted: () => boolean;
  readonly onResult: (result: JobResult) => void;
}

/** Allowance beyond the drill's time limit for bootstrap, steady state, debrief and scoring. */
const overheadMs = 240_000;

const players: Partial<Record<Job['kind'], typeof playGeneratedRun>> = {
  wiping: playWipingRun,
  incident: playIncidentRun,
  generated: playGeneratedRun,
  shell: playShellRun,
  copying: playCopyingRun,
  course: playCourseRun,
  mistaken: playMistakenRun,
};

/** Starts jobs in list order and returns results in completion order. */
export async function runJobs(jobs: readonly Job[], options: RunJobsOptions): Promise<readonly JobResult[]> {
  const waiting = [...jobs];
  const results: JobResult[] = [];
  const work = async (): Promise<void> => {
    for (let job = waiting.shift(); job !== undefined && !options.isAborted(); job = waiting.shift()) {
      const first = await runJob(job, options);
      // Retry once if no fault was injected, which indicates that the machine was too busy for the setup.
      const failedInSetup = (first.report?.injectedAtMs ?? null) === null;
      const result = failedInSetup && !options.isAborted() ? await runJob(job, options) : first;
      results.push(result);
      options.onResult(result);
    }
  };
  await Promise.all(Array.from({ length: options.concurrency }, work));
  return results;
}

async function runJob(job: Job, options: RunJobsOptions): Promise<JobResult> {
  const { service, instanceContext, holdMs, watchMs } = options;
  const seed = options.seed ?? String(randomInt(2 ** 32));
  const startedMs = performance.now();
  const toResult = (report: DrillReport | null, found: readonly string[]): JobResult => ({
    job,
    report,
    deviations: found,
    tookMs: performance.now() - startedMs,
  });
  const { drill, operator, kind } = job;
  const started = await service.startRun({
    drill,
    operator,
    autopilot: kind === 'autopilot',
    unassisted: kind === 'idle' || kind === 'varied',
    surprise: kind === 'varied',
    seed,
    onTime: true,
    holdMs: Math.min(holdMs, durationMs(drill.hold)),
    keep: false,
  });
  if (!started.ok) return toResult(null, [`${started.error.what} ${started.error.meaning}`]);
  const { run, report } = started.value;
  const timer = setTimeout(() => run.abort('The run timed out.'), durationMs(drill.limit) + overheadMs);
  try {
    if (kind === 'idle') {
      const deviations = await checkIdleRun(run.drill, started.value, watchMs);
      return toResult(await report, [...deviations, ...findDebriefProblems(run.drill, await report)]);
    }
    const play = players[kind];
    if (play !== undefined) {
      const { deviations, notes } = await play(started.value, seed, instanceContext);
      return {
        ...toResult(await report, [...deviations, ...findDebriefProblems(run.drill, await report)]),
        notes,
      };
    }
    const finalReport = await report;
    return toResult(finalReport, [
      ...findOutcomeDeviations(drill, finalReport),
      ...findDebriefProblems(run.drill, finalReport),
      ...findScoreProblems(job, finalReport),
    ]);
  } catch (error) {
    run.abort(String(error));
    // With its report, a run that failed after the fault is not repeated.
    return toResult(await report, [`Internal error: ${String(error)}`]);
  } finally {
    clearTimeout(timer);
  }
}
