/** Runs scripted drills, several at once, and says of each whether it came out as its drill says. */
import { performance } from 'node:perf_hooks';
import type { DrillReport } from '../../api/drill-report.ts';
import { durationMs } from '../../drill/duration.ts';
import { deviations } from '../../drill/run/outcome.ts';
import type { DrillService } from '../../ops/drills/drill-service.ts';
import type { Job } from './jobs.ts';

export interface JobResult {
  readonly job: Job;
  /** Null: it never began, or Muster broke. */
  readonly report: DrillReport | null;
  /** What is not as the drill says. */
  readonly deviations: readonly string[];
  readonly tookMs: number;
}

export interface RunJobsOptions {
  readonly service: DrillService;
  readonly atOnce: number;
  readonly holdMs: number;
  readonly calledOff: () => boolean;
  readonly tell: (result: JobResult) => void;
}

/** Founding, steady state, debriefing and judging take no longer than this beside the drill's own limit. */
const besidesMs = 240_000;

/** In the order of the list, as places become free. */
export async function runJobs(jobs: readonly Job[], options: RunJobsOptions): Promise<readonly JobResult[]> {
  const waiting = [...jobs];
  const results: JobResult[] = [];
  const work = async (): Promise<void> => {
    for (let job = waiting.shift(); job !== undefined && !options.calledOff(); job = waiting.shift()) {
      const first = await runJob(job, options);
      // Where nothing was broken yet, nothing is said about the drill: the machine was too busy to begin.
      const isUntried = (first.report?.injectedAtMs ?? null) === null;
      const result = isUntried && !options.calledOff() ? await runJob(job, options) : first;
      results.push(result);
      options.tell(result);
    }
  };
  await Promise.all(Array.from({ length: options.atOnce }, work));
  return results;
}

async function runJob(job: Job, { service, holdMs }: RunJobsOptions): Promise<JobResult> {
  const startedMs = performance.now();
  const ended = (report: DrillReport | null, found: readonly string[]): JobResult => ({
    job,
    report,
    deviations: found,
    tookMs: performance.now() - startedMs,
  });
  const { drill, operator, kind } = job;
  const begun = await service.begin({
    drill,
    operator,
    autopilot: kind === 'autopilot',
    seed: null,
    onTime: true,
    holdMs: Math.min(holdMs, durationMs(drill.hold)),
    keep: false,
  });
  if (!begun.ok) return ended(null, [`${begun.error.what} ${begun.error.meaning}`]);
  const { run, report } = begun.value;
  const timer = setTimeout(() => run.abort('It hung.'), durationMs(drill.limit) + besidesMs);
  try {
    const judged = await report;
    return ended(judged, deviations(drill, judged));
  } catch (defect) {
    return ended(null, [`Muster broke: ${String(defect)}`]);
  } finally {
    clearTimeout(timer);
  }
}
