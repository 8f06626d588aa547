/** Progress by kind of failure: the recent results, the time to diagnose and the drill to practise next. */
import { engineOf, isPracticeRun, type PastRun } from './drill-report.ts';
import type { DrillSummary } from './drills.ts';
import type { EngineName } from './engines.ts';
import { causesByLayer, type IncidentCause } from './incident-causes.ts';
import { type Skill, skills } from './skill-names.ts';

export function skillOf(cause: IncidentCause): Skill | undefined {
  return skills.find((skill) => causesByLayer[skill].some((candidate) => candidate === cause));
}

type Drill = Pick<DrillSummary, 'id' | 'level' | 'engines' | 'unavailable'> & {
  readonly skill?: Skill | undefined;
};

export interface Recommendation {
  readonly drill: string;
  readonly engine: EngineName;
  readonly unassisted: boolean;
  /** `failed`: its latest run failed. `guidedOnly`: it was passed only with guidance. */
  readonly reason: 'failed' | 'notAttempted' | 'guidedOnly' | 'leastRecent';
}

export interface SkillProgress {
  readonly skill: Skill;
  /** Oldest first. */
  readonly recent: readonly PastRun[];
  /** The median time to diagnose in the recent runs; null if none had a correct diagnosis. */
  readonly diagnosisMs: number | null;
  /** The same for the equally many runs before them. */
  readonly earlierDiagnosisMs: number | null;
  /** Null if no drill of this kind can run on this machine. */
  readonly next: Recommendation | null;
}

const recentRunsMax = 5;

/** Takes the history, newest first. Returns the weakest skill first. Only practice runs count. */
export function progressBySkill(
  runs: readonly PastRun[],
  drills: readonly Drill[],
): readonly SkillProgress[] {
  const practice = runs.filter(isPracticeRun);
  return skills
    .map((skill) => ({ skill, ownDrills: drills.filter((drill) => drill.skill === skill) }))
    .filter(({ ownDrills }) => ownDrills.length > 0)
    .map(({ skill, ownDrills }): SkillProgress => {
      const ownRuns = practice.filter((run) => ownDrills.some(({ id }) => id === run.drill));
      const recent = ownRuns.slice(0, recentRunsMax);
      return {
        skill,
        recent: recent.toReversed(),
        diagnosisMs: medianDiagnosisMs(recent),
        earlierDiagnosisMs: medianDiagnosisMs(ownRuns.slice(recentRunsMax, 2 * recentRunsMax)),
        next: recommend(ownDrills, { runs: ownRuns, latest: practice[0] }),
      };
    })
    .toSorted(
      (a, b) =>
        failureRate(b) - failureRate(a) ||
        Number(a.recent.length > 0) - Number(b.recent.length > 0) ||
        (b.diagnosisMs ?? 0) - (a.diagnosisMs ?? 0),
    );
}

/** The one drill to recommend: that of the weakest skill. Takes the result of `progressBySkill`. */
export function nextDrill(progress: readonly SkillProgress[]): Recommendation | null {
  return progress.find(({ next }) => next !== null)?.next ?? null;
}

function failureRate({ recent }: SkillProgress): number {
  return recent.filter(({ result }) => result === 'failed').length / Math.max(1, recent.length);
}

function medianDiagnosisMs(runs: readonly PastRun[]): number | null {
  const times = runs.flatMap(({ locateMs }) => locateMs ?? []).sort((a, b) => a - b);
  const lower = times[Math.ceil(times.length / 2) - 1];
  const upper = times[Math.floor(times.length / 2)];
  return lower === undefined || upper === undefined ? null : (lower + upper) / 2;
}

/** `latest` is the latest run of any kind. A new drill is recommended in its mode and, if possible, on its engine. */
function recommend(
  drills: readonly Drill[],
  { runs, latest }: { readonly runs: readonly PastRun[]; readonly latest: PastRun | undefined },
): Recommendation | null {
  const available = drills.filter(({ unavailable }) => unavailable === undefined);
  const latestRuns = available
    .flatMap(({ id }) => runs.find(({ drill }) => drill === id) ?? [])
    .sort((a, b) => a.startedAtMs - b.startedAtMs);
  const repeat = (run: PastRun, reason: Recommendation['reason']): Recommendation => ({
    drill: run.drill,
    engine: engineOf(run),
    unassisted: run.unassisted || reason === 'guidedOnly',
    reason,
  });
  const failed = latestRuns.findLast(({ result }) => result === 'failed');
  if (failed !== undefined) return repeat(failed, 'failed');

  const engine = engineOf(latest ?? {});
  const lacksEngine = ({ engines }: Drill) => Number(!engines.includes(engine));
  const [untried] = available
    .filter(({ id }) => !runs.some(({ drill }) => drill === id))
    .sort((a, b) => lacksEngine(a) - lacksEngine(b) || a.level - b.level);
  if (untried !== undefined)
    return {
      drill: untried.id,
      engine: untried.engines.includes(engine) ? engine : (untried.engines[0] ?? engine),
      unassisted: latest?.unassisted ?? false,
      reason: 'notAttempted',
    };

  const guidedOnly = latestRuns.find(
    ({ drill }) => !runs.some((run) => run.drill === drill && run.unassisted && run.result === 'passed'),
  );
  if (guidedOnly !== undefined) return repeat(guidedOnly, 'guidedOnly');
  return latestRuns[0] === undefined ? null : repeat(latestRuns[0], 'leastRecent');
}
