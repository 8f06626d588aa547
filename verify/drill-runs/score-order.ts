/** Checks each drill's scores for the order: reference ≥ slow but safe > idle ≥ harmful. A guided run does not score the time. */
import type { DrillReport } from '#api/drills/drill-report.ts';
import type { JobKind } from './jobs.ts';
import type { JobResult } from './run-jobs.ts';

/** An `incomplete` run does no harm and may include a correct diagnosis, so it can score more than an idle one. */
type Category = Exclude<JobKind, 'wrong'> | 'incomplete' | 'harmful';

const lowerCategories: Readonly<Partial<Record<Category, readonly Category[]>>> = {
  reference: ['slow', 'idle', 'incomplete', 'harmful'],
  accepted: ['idle', 'incomplete', 'harmful'],
  slow: ['idle', 'incomplete', 'harmful'],
  idle: ['harmful'],
};

/** Returns one line per pair of runs that is out of order. Runs with unexpected results are already reported. */
export function findOrderViolations(results: readonly JobResult[]): readonly string[] {
  const runs = results.flatMap(({ job, report, deviations }) =>
    report === null || deviations.length > 0
      ? []
      : [{ drill: job.drill.id, category: categoryOf(job.kind, report), total: report.score.total }],
  );
  return runs.flatMap((better) =>
    runs
      .filter(
        ({ drill, category }) =>
          drill === better.drill && lowerCategories[better.category]?.includes(category),
      )
      .filter(({ total, category }) =>
        better.category === 'idle' || category === 'slow' ? total > better.total : total >= better.total,
      )
      .map(
        ({ category, total }) =>
          `${better.drill}: ${category} scored ${total}, but ${better.category} scored ${better.total}.`,
      ),
  );
}

function categoryOf(kind: JobKind, { score, loss, blast }: DrillReport): Category {
  if (kind !== 'wrong') return kind;
  return score.unsafePoints > 0 || (loss?.lost ?? 0) > 0 || blast.length > 0 ? 'harmful' : 'incomplete';
}
