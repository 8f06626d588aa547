/** A member's label in the diagram: role, problem, commit index and fsync latency. */

import type { MemberView } from '#api/ensemble/ensemble.ts';
import type { Lag } from '#api/ensemble/lag.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectEngine } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { useLagNote } from '../shared/member-display/lag-figure.tsx';
import { conditionLabels, isCurrent, type MemberCondition } from '../shared/member-display/member-state.ts';
import { TermsTooltip } from '../shared/text/term.tsx';
import { useAge } from '../shared/text/use-age.ts';
import { useFormats } from '../shared/text/use-formats.ts';
import { labelledPosition } from './lag.ts';
import type { MemberProblem } from './member-problems.ts';
import { labelOffset, type Point, type RingLayout } from './ring-geometry.ts';

const tones: Readonly<Record<MemberCondition, string>> = {
  leader: 'var(--accent)',
  follower: 'var(--ink)',
  candidate: 'var(--warn)',
  preCandidate: 'var(--warn)',
  starting: 'var(--ink-2)',
  formerLeader: 'var(--warn)',
  stopping: 'var(--ink-2)',
  stopped: 'var(--ink-2)',
  paused: 'var(--warn)',
  crashed: 'var(--bad)',
  down: 'var(--bad)',
  silent: 'var(--warn)',
};

/** The lines below the member's state. */
const lineCounts = { beside: 2, low: 1, below: 1, tag: 0 } as const;

export interface LabelProps {
  readonly layout: RingLayout;
  readonly member: MemberView;
  readonly condition: MemberCondition;
  readonly problem: MemberProblem | null;
  readonly lag: Lag | null;
  /** All of its links are cut. */
  readonly isCutOff: boolean;
  readonly position: Point;
}

export function MemberLabel(props: LabelProps) {
  const t = useTranslate();
  const { member, condition } = props;
  const isLearner = member.membership === 'learner' && condition === 'follower';
  const title = t(isLearner ? 'membershipStatus.learner' : conditionLabels[condition]);
  return <DiscLabel {...props} title={title} lines={useLines(props)} />;
}

export function DiscLabel(
  props: Pick<LabelProps, 'layout' | 'condition' | 'position'> & {
    readonly title: string;
    readonly lines: readonly LabelLine[];
  },
) {
  const { layout, condition, position, title } = props;
  const offset = labelOffset(layout, position);
  const lines = props.lines.slice(0, lineCounts[layout.labels]);
  return (
    <g
      textAnchor={offset.anchor}
      className={layout.labels === 'beside' || layout.labels === 'low' ? 'text-xs' : 'text-2xs'}
      stroke="var(--surface)"
      strokeWidth="5"
      strokeLinejoin="round"
      paintOrder="stroke"
      transform={`translate(${position.x + offset.x} ${position.y + offset.y})`}
    >
      <TermsTooltip label={title}>
        <text fill={tones[condition]} fontWeight="600">
          {title}
        </text>
      </TermsTooltip>
      {lines.map(({ text, isBad }, index) => (
        <TermsTooltip key={text} label={text}>
          <text
            y={`${(index + 1) * 1.35}em`}
            fill={isBad ? 'var(--warn)' : 'var(--ink-3)'}
            fontWeight={isBad ? 600 : 400}
          >
            {text}
          </text>
        </TermsTooltip>
      ))}
    </g>
  );
}

interface LabelLine {
  readonly text: string;
  readonly isBad: boolean;
}

/** Ordered by importance, because small layouts show only the first lines. */
function useLines({ layout, member, condition, problem, lag, isCutOff }: LabelProps): readonly LabelLine[] {
  const t = useTranslate();
  const { duration } = useFormats();
  const engine = useSelect(selectEngine);
  const ageOf = useAge();
  const behind = useLagNote(lag, { isRunning: true });
  const { report, reportedAtMs } = member;
  // A small ring has no room for the age of the last report beside the Start button or between the discs.
  if (report === null || (layout.labels !== 'beside' && !('pid' in member.process))) return [];
  if (!isCurrent(condition))
    return [
      ...(problem?.kind === 'directoryRefused' || problem?.kind === 'memberLost'
        ? [{ text: t(problem.label), isBad: true }]
        : []),
      { text: t('overview.lastSeen', { age: ageOf(reportedAtMs) }), isBad: false },
    ];
  const lines: LabelLine[] = isCutOff ? [{ text: t('lanes.cutOff'), isBad: true }] : [];
  if (behind !== null) lines.push({ text: behind, isBad: true });
  else if (problem !== null) lines.push({ text: t(problem.label), isBad: true });
  const index = labelledPosition(engine, report);
  if (index !== null) lines.push({ text: t('overview.commitOf', { index }), isBad: false });
  if (report.fsyncP99Ms !== null)
    lines.push({ text: t('overview.fsyncOf', { time: duration(report.fsyncP99Ms) }), isBad: false });
  return lines;
}
