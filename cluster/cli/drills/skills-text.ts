/** Reads and formats the progress by kind of failure. */

import type { Skill } from '#api/drills/skill-names.ts';
import { nextDrill, progressBySkill, type Recommendation, type SkillProgress } from '#api/drills/skills.ts';
import { lessonNames, lessonOf } from '#drills/course/lessons.ts';
import { courseOf } from '#drills/course/tracks.ts';
import { summarizeDrills } from '#drills/service/briefing.ts';
import { drillCatalogue, drillHistory } from '../shared/instance-context.ts';
import { table } from '../shared/table.ts';
import { muster } from '../shared/wording.ts';
import { durationOrDash } from './format.ts';

const skillNames: Readonly<Record<Skill, string>> = {
  process: 'processes',
  network: 'network',
  disk: 'disks',
  control: 'configuration',
  store: 'data and load',
};

const reasons: Readonly<Record<Recommendation['reason'], string>> = {
  failed: 'failed last time',
  weakSkill: 'lost points on this kind',
  dueSkill: 'not practised lately',
  missingSkill: 'needed for the next level',
  notAttempted: 'not attempted',
  guidedOnly: 'not passed unassisted',
  leastRecent: 'least recent',
};

export function readProgress(runs = drillHistory().runs()): readonly SkillProgress[] {
  return progressBySkill(runs, summarizeDrills(drillCatalogue().read().drills, { runs }), Date.now());
}

/** The next drill of the course, whose lessons are only in the console. After the course, it is the recommended drill. */
export function nextStepLines(): readonly string[] {
  const runs = drillHistory().runs();
  const { next } = courseOf(summarizeDrills(drillCatalogue().read().drills, { runs }), {
    runs,
    finishedLessons: lessonNames,
  });
  if (next === undefined) return recommendationLines(readProgress());
  const args = next.kind === 'drill' ? next.drill.id : '--surprise --final --unassisted';
  const hasLesson = next.kind === 'drill' && lessonOf(next.drill.id) !== undefined;
  return [
    `The course continues with \`${muster()} drill run ${args}\`.${hasLesson ? ' Its lesson is under Drills in the console.' : ''}`,
  ];
}

/** Empty if no drill can run. */
function recommendationLines(skills: readonly SkillProgress[]): readonly string[] {
  const next = nextDrill(skills);
  if (next === null) return [];
  const { drill, engine, unassisted, level } = next;
  const isFirstOnZooKeeper =
    engine === 'zookeeper' && !skills.some(({ recent }) => recent.some((run) => run.engine === engine));
  return [
    `You are at level ${level}. Continue with \`${muster()} drill run ${drill} --engine ${engine}${unassisted ? ' --unassisted' : ''}\`.`,
    ...(isFirstOnZooKeeper
      ? ['If Apache ZooKeeper is not installed, add --fetch to download it. That needs Java and Maven.']
      : []),
  ];
}

export function skillsText(skills: readonly SkillProgress[], { isOwn = true } = {}): string {
  const rows = skills.map(({ skill, recent, diagnosisMs, earlierDiagnosisMs, next }) => [
    skillNames[skill],
    recent.map(({ total, result }) => `${total}${result === 'failed' ? '!' : ''}`).join(' ') || '-',
    durationOrDash(diagnosisMs) +
      (earlierDiagnosisMs === null ? '' : ` (was ${durationOrDash(earlierDiagnosisMs)})`),
    next === null ? '-' : `${next.drill}: ${reasons[next.reason]}`,
  ]);

  return [
    table([['kind of failure', 'recent scores', 'time to diagnose', 'practise next'], ...rows]),
    '',
    'The latest score is last, and ! marks a failed run. Times are medians.',
    ...(isOwn ? recommendationLines(skills) : []),
  ].join('\n');
}
