/** Progress by kind of failure: the recent results, the time to diagnose and the drill to practise next. */

import type { EngineName } from '../engine/engines.ts';
import { headlineOf, isPracticeRun, type PastRun } from './drill-report.ts';
import type { DrillSummary } from './drills.ts';
import { causesByLayer, type IncidentCause } from './incident-causes.ts';
import { type Skill, skills } from './skill-names.ts';

export function skillOf(cause: IncidentCause): Skill | undefined {
  return skills.find((skill) => causesByLayer[skill].some((candidate) => candidate === cause));
}

type Drill = Pick<DrillSummary, 'id' | 'level' | 'engines' | 'unavailable' | 'hasApplication'> & {
  readonly skill?: Skill | undefined;
};

export interface Recommendation {
  readonly drill: string;
  readonly engine: EngineName;
  readonly unassisted: boolean;
  /**
   * `failed`: its latest run failed. `weakSkill`: the latest run of its kind was not a clean pass. `dueSkill`: its
   * kind has not been practised lately. `guidedOnly`: it was passed only with guidance. `missingSkill`: a higher
   * level needs a pass of its kind.
   */
  readonly reason:
    | 'failed'
    | 'weakSkill'
    | 'dueSkill'
    | 'missingSkill'
    | 'notAttempted'
    | 'guidedOnly'
    | 'leastRecent';
  /** The level that the operator has reached. The drill's own level may differ. */
  readonly level: number;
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
/** A run with lasting harm or a skipped precaution cannot reach this score. */
const cleanScoreMin = 85;
const levelMax = 5;
/** A guided pass leads no higher, unless it was scored with a formula that preceded this rule. */
const guidedLimit = { level: 2, sinceFormula: 5 };
/** The highest level by the number of kinds of failure that were passed safely. */
const levelsByBreadth = [1, 2, 3, 4, 4];
/** From this level, drills are recommended on Apache ZooKeeper. */
const advancedLevel = 3;
/** A drill or a kind of failure is due again after this many days. */
export const freshDaysMax = 30;

interface Operator {
  /** The practice runs, newest first. */
  readonly runs: readonly PastRun[];
  readonly level: number;
  /** The kinds of failure without a safe pass, if they keep the level down. */
  readonly missingSkills: readonly Skill[];
  /** Earlier runs are no longer recent. */
  readonly freshSinceMs: number;
}

/** Takes the history, newest first. Returns the skill to practise next first. Only practice runs count. */
export function progressBySkill(
  history: readonly PastRun[],
  drills: readonly Drill[],
  nowMs: number,
): readonly SkillProgress[] {
  const runs = history.filter(isPracticeRun);
  const operator = {
    runs,
    ...levelOf(runs, drills),
    freshSinceMs: nowMs - freshDaysMax * 86_400_000,
  };
  return skills
    .flatMap((skill) => {
      const ownDrills = drills.filter((drill) => drill.skill === skill);
      if (ownDrills.length === 0) return [];
      const ownRuns = runs.filter((run) => ownDrills.some(({ id }) => id === run.drill));
      const recent = ownRuns.slice(0, recentRunsMax);
      const [best] = ownDrills
        .filter(({ unavailable }) => unavailable === undefined)
        .map((drill) => rateDrill(drill, recent[0], operator))
        .sort((a, b) => a.cost - b.cost || a.lastRunMs - b.lastRunMs);
      const progress = {
        skill,
        recent: recent.toReversed(),
        diagnosisMs: medianDiagnosisMs(recent),
        earlierDiagnosisMs: medianDiagnosisMs(ownRuns.slice(recentRunsMax, 2 * recentRunsMax)),
        next: best?.next ?? null,
      };
      return { progress, cost: best?.cost ?? Number.MAX_VALUE, lastRunMs: recent[0]?.startedAtMs ?? -1 };
    })
    .sort((a, b) => a.cost - b.cost || a.lastRunMs - b.lastRunMs)
    .map(({ progress }) => progress);
}

/** The one drill to recommend. Takes the result of `progressBySkill`. */
export function nextDrill(progress: readonly SkillProgress[]): Recommendation | null {
  return progress[0]?.next ?? null;
}

function isCleanPass({ result, total }: PastRun): boolean {
  return result === 'passed' && total >= cleanScoreMin;
}

/** The top level needs a safe pass of every kind of failure that has a drill on this machine. */
function levelOf(
  runs: readonly PastRun[],
  drills: readonly Drill[],
): Pick<Operator, 'level' | 'missingSkills'> {
  const passed = runs.filter((run) => headlineOf(run) === 'passed').map(({ drill }) => drill);
  const covered = skills.filter((skill) => drills.some((it) => it.skill === skill && passed.includes(it.id)));
  const missing = skills.filter(
    (skill) =>
      !covered.includes(skill) && drills.some((it) => it.skill === skill && it.unavailable === undefined),
  );
  const reached = reachedLevel(runs, drills);
  const level =
    missing.length === 0 ? reached : Math.min(reached, levelsByBreadth[covered.length] ?? levelMax);
  return { level, missingSkills: level < reached ? missing : [] };
}

/** It rises after one unassisted or two guided clean passes, and falls after two failures in a row. */
function reachedLevel(runs: readonly PastRun[], drills: readonly Drill[]): number {
  let level = 1;
  // Positive for clean passes at this level, and negative for failures.
  let balance = 0;
  for (const run of runs.toReversed()) {
    const played = drills.find(({ id }) => id === run.drill)?.level;
    if (played === undefined || headlineOf(run) === 'recoveredUnsafely') continue;
    if (run.result === 'passed') {
      const isLimited = !run.unassisted && run.formula >= guidedLimit.sinceFormula;
      const reachable = isLimited ? guidedLimit.level : levelMax;
      const raised = Math.max(level, Math.min(played, reachable));
      balance = raised > level ? 0 : Math.max(0, balance);
      level = raised;
      if (played === level && level < reachable && isCleanPass(run)) balance += run.unassisted ? 2 : 1;
    } else if (played <= level) balance = Math.min(0, balance) - 1;
    if (Math.abs(balance) < 2) continue;
    level = Math.min(levelMax, Math.max(1, level + Math.sign(balance)));
    balance = 0;
  }
  return level;
}

function medianDiagnosisMs(runs: readonly PastRun[]): number | null {
  // The answer of a guided drill declares the incident too, so it takes no time.
  const times = runs.flatMap(({ locateMs }) => locateMs || []).sort((a, b) => a - b);
  const lower = times[Math.ceil(times.length / 2) - 1];
  const upper = times[Math.floor(times.length / 2)];
  return lower === undefined || upper === undefined ? null : (lower + upper) / 2;
}

/** The drill with the lowest sum is recommended. */
const costs = {
  perLevelBelow: 3,
  perLevelAbove: 7,
  otherEngine: 4,
  needsDownload: 4,
  passedLately: 8,
  byReason: {
    failed: -8,
    weakSkill: -7,
    dueSkill: -7,
    missingSkill: -7,
    notAttempted: 0,
    guidedOnly: 1,
    leastRecent: 2,
  },
};

function rateDrill(drill: Drill, latestOfSkill: PastRun | undefined, operator: Operator) {
  const { runs, level, freshSinceMs } = operator;
  const last = runs.find((run) => run.drill === drill.id);
  const reason = reasonFor(drill, latestOfSkill, operator);
  const retried = reason === 'failed' ? last : undefined;
  const isAdvanced = level >= advancedLevel;
  const preferred =
    isAdvanced && retried === undefined ? 'zookeeper' : ((retried ?? runs[0])?.engine ?? 'raft');
  const engine = drill.engines.includes(preferred) ? preferred : (drill.engines[0] ?? preferred);
  const unassisted =
    retried?.unassisted ??
    (level >= guidedLimit.level || reason === 'guidedOnly' || runs[0]?.unassisted === true);
  const cost =
    costs.byReason[reason] +
    Math.abs(drill.level - level) * (drill.level > level ? costs.perLevelAbove : costs.perLevelBelow) +
    // A beginner may have no Java.
    (engine === preferred ? 0 : costs.otherEngine + (engine === 'zookeeper' ? costs.needsDownload : 0)) +
    (drill.hasApplication ? costs.needsDownload : 0) +
    (last !== undefined && headlineOf(last) === 'passed' && last.startedAtMs >= freshSinceMs
      ? costs.passedLately
      : 0);
  return {
    next: { drill: drill.id, engine, unassisted, reason, level },
    cost,
    lastRunMs: last?.startedAtMs ?? -1,
  };
}

function reasonFor(
  { id, skill }: Drill,
  latestOfSkill: PastRun | undefined,
  { runs, freshSinceMs, missingSkills }: Operator,
): Recommendation['reason'] {
  const own = runs.filter(({ drill }) => drill === id);
  if (own[0]?.result === 'failed') return 'failed';
  if (latestOfSkill !== undefined && !isCleanPass(latestOfSkill)) return 'weakSkill';
  if (skill !== undefined && missingSkills.includes(skill)) return 'missingSkill';
  // A kind that was never practised has been waiting since the first run.
  if (((latestOfSkill ?? runs.at(-1))?.startedAtMs ?? freshSinceMs) < freshSinceMs) return 'dueSkill';
  if (own.length === 0) return 'notAttempted';
  return own.some(({ unassisted, result }) => unassisted && result === 'passed')
    ? 'leastRecent'
    : 'guidedOnly';
}
