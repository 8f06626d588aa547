/** A member's label in the diagram: role, problem, commit index and fsync latency. */
import type { MemberView } from '../../../cluster/api/ensemble.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import { conditionLabels, isCurrent, type MemberCondition } from '../member-state.ts';
import { useAge } from '../use-age.ts';
import { useFormats } from '../use-formats.ts';
import { worthTelling } from './lag.ts';
import type { Trouble } from './member-trouble.ts';
import { labelPlace, type Point, type Stage } from './ring-geometry.ts';

const tones: Readonly<Record<MemberCondition, string>> = {
  leader: 'var(--accent)',
  follower: 'var(--ink)',
  candidate: 'var(--warn)',
  preCandidate: 'var(--warn)',
  starting: 'var(--ink-2)',
  stopping: 'var(--ink-2)',
  stopped: 'var(--ink-2)',
  paused: 'var(--warn)',
  crashed: 'var(--bad)',
  silent: 'var(--warn)',
};

export interface LabelProps {
  readonly stage: Stage;
  readonly member: MemberView;
  readonly condition: MemberCondition;
  readonly trouble: Trouble | null;
  readonly lag: number | null;
  readonly position: Point;
}

export function MemberLabel(props: LabelProps) {
  const t = useTranslate();
  const { stage, member, condition, position } = props;
  const place = labelPlace(stage, position);
  const isLearner = member.standing === 'learner' && condition === 'follower';
  const lines = useLines(props).slice(0, stage.labels === 'beside' ? 2 : stage.labels === 'below' ? 1 : 0);
  return (
    <g
      textAnchor={place.anchor}
      className={stage.labels === 'beside' ? 'text-xs' : 'text-2xs'}
      stroke="var(--surface)"
      strokeWidth="5"
      strokeLinejoin="round"
      paintOrder="stroke"
      transform={`translate(${position.x + place.x} ${position.y + place.y})`}
    >
      <text fill={tones[condition]} fontWeight="600">
        {isLearner ? t('standing.learner') : t(conditionLabels[condition])}
      </text>
      {lines.map(({ text, isBad }, at) => (
        <text
          key={text}
          y={`${(at + 1) * 1.35}em`}
          fill={isBad ? 'var(--warn)' : 'var(--ink-3)'}
          fontWeight={isBad ? 600 : 400}
        >
          {text}
        </text>
      ))}
    </g>
  );
}

interface Words {
  readonly text: string;
  readonly isBad: boolean;
}

/** Ordered by importance, because small layouts show only the first lines. */
function useLines({ member, condition, trouble, lag }: LabelProps): readonly Words[] {
  const t = useTranslate();
  const { count, duration } = useFormats();
  const ageOf = useAge();
  const { report, reportedAtMs } = member;
  if (report === null) return [];
  if (!isCurrent(condition))
    return [{ text: t('overview.lastWord', { age: ageOf(reportedAtMs) }), isBad: false }];
  const lines: Words[] = [];
  if (lag !== null && lag > worthTelling)
    lines.push({ text: t('overview.behind', { count: lag }), isBad: true });
  else if (trouble !== null) lines.push({ text: t(trouble.label), isBad: true });
  lines.push({ text: t('overview.commitOf', { index: count(report.commit) }), isBad: false });
  if (report.fsyncP99Ms !== null)
    lines.push({ text: t('overview.fsyncOf', { time: duration(report.fsyncP99Ms) }), isBad: false });
  return lines;
}
