/** Tags for a member's role, membership status and process state. */
import {
  CircleDashed,
  CircleHelp,
  CircleX,
  Crown,
  LoaderCircle,
  Pause,
  Square,
  Vote,
  Workflow,
} from 'lucide-react';
import type { ReactNode } from 'react';
import { engineTerms } from '#api/engine/engine-terms.ts';
import type { MemberRole, MemberView } from '#api/ensemble/ensemble.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectEngine, selectEnsemble } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Tag, type Tone } from '#renderer/ui/tag.tsx';
import { conditionLabels, type MemberCondition } from '../shared/member-display/member-state.ts';
import { memberProblems } from './member-problems.ts';

const roles: Readonly<Record<MemberRole, { readonly tone: Tone; readonly icon: ReactNode }>> = {
  leader: { tone: 'accent', icon: <Crown size="0.75rem" aria-hidden /> },
  follower: { tone: 'ok', icon: <Workflow size="0.75rem" aria-hidden /> },
  candidate: { tone: 'warn', icon: <Vote size="0.75rem" aria-hidden /> },
  preCandidate: { tone: 'warn', icon: <CircleDashed size="0.75rem" aria-hidden /> },
};

export function RoleTag({ member }: { readonly member: MemberView }) {
  const t = useTranslate();
  const lastRole = member.report?.role ?? null;
  const isObserver = useSelect((state) => engineTerms[selectEngine(state)].roleOf(member) === 'observer');
  // `StatusTags` already names an observer or a standalone server, which is neither a follower nor looking.
  if (lastRole === null || isObserver || member.report?.isStandalone) return null;
  const { tone, icon } = roles[lastRole];
  return (
    <Tag tone={tone} icon={icon}>
      {t(conditionLabels[lastRole])}
    </Tag>
  );
}

/** Renders nothing for a healthy voter. */
export function StatusTags({ member }: { readonly member: MemberView }) {
  const t = useTranslate();
  const ensemble = useSelect(selectEnsemble);
  const { membership, id } = member;
  const problems = ensemble === null ? [] : memberProblems(ensemble, id);
  return (
    <>
      {membership !== 'voter' && (
        <Tag tone={membership === 'lost' ? 'bad' : 'idle'}>{t(statusLabels[membership])}</Tag>
      )}
      {problems.map(({ kind, label }) => (
        <Tag key={kind} tone="warn">
          {t(label)}
        </Tag>
      ))}
    </>
  );
}

const statusLabels = {
  creating: 'membershipStatus.creating',
  joining: 'membershipStatus.joining',
  learner: 'membershipStatus.learner',
  lost: 'membershipStatus.lost',
} as const satisfies Record<Exclude<MemberView['membership'], 'voter'>, string>;

const icons: Readonly<Partial<Record<MemberCondition, ReactNode>>> = {
  crashed: <CircleX size="0.875rem" className="text-bad" aria-hidden />,
  down: <CircleX size="0.875rem" className="text-bad" aria-hidden />,
  paused: <Pause size="0.875rem" className="text-warn" aria-hidden />,
  silent: <CircleHelp size="0.875rem" className="text-warn" aria-hidden />,
  stopped: <Square size="0.875rem" className="text-ink-3" aria-hidden />,
  starting: (
    <LoaderCircle size="0.875rem" className="animate-[turn_1s_linear_infinite] text-ink-3" aria-hidden />
  ),
  stopping: (
    <LoaderCircle size="0.875rem" className="animate-[turn_1s_linear_infinite] text-ink-3" aria-hidden />
  ),
};

/** For a member that is not reporting. */
export function ProcessTag(props: { readonly member: MemberView; readonly condition: MemberCondition }) {
  const t = useTranslate();
  const { member, condition } = props;
  const { process } = member;
  return (
    <span className="flex items-center gap-1.5">
      {icons[condition]}
      {t(conditionLabels[condition])}
      <span className="font-mono text-xs text-ink-3">
        {process.kind === 'crashed' &&
          (process.signal ?? (process.exitCode !== null && t('process.exit', { code: process.exitCode })))}
      </span>
    </span>
  );
}
