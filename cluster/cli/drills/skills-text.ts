/** Formats the progress by kind of failure. */
import type { Skill } from '../../api/skill-names.ts';
import { nextDrill, type Recommendation, type SkillProgress } from '../../api/skills.ts';
import { table } from '../shared/table.ts';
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
  notAttempted: 'not attempted',
  guidedOnly: 'not passed unassisted',
  leastRecent: 'least recent',
};

/** Takes the weakest skill first. */
export function skillsText(skills: readonly SkillProgress[]): string {
  const rows = skills.map(({ skill, recent, diagnosisMs, earlierDiagnosisMs, next }) => [
    skillNames[skill],
    recent.map(({ total, result }) => `${total}${result === 'failed' ? '!' : ''}`).join(' ') || '-',
    durationOrDash(diagnosisMs) +
      (earlierDiagnosisMs === null ? '' : ` (was ${durationOrDash(earlierDiagnosisMs)})`),
    next === null ? '-' : `${next.drill}: ${reasons[next.reason]}`,
  ]);
  const first = nextDrill(skills);
  return [
    table([['kind of failure', 'recent scores', 'time to diagnose', 'practise next'], ...rows]),
    '',
    'The latest score is last, and ! marks a failed run. Times are medians.',
    ...(first === null
      ? []
      : [
          `Continue with \`muster drill run ${first.drill} --engine ${first.engine}${first.unassisted ? ' --unassisted' : ''}\`.`,
        ]),
  ].join('\n');
}
