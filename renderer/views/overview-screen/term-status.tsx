/** Term and election status, shown in the centre of the ring or, if it does not fit, in the corner. */

import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import { majorityOf } from '#base/majority.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { Translate } from '#renderer/i18n/translate.ts';
import { leaderTerm } from '#renderer/store/leader-term.ts';
import { classNames } from '#renderer/ui/class-names.ts';
import { conditionOf } from '../shared/member-display/member-state.ts';
import { TextWithTerms } from '../shared/text/term.tsx';
import { useAge } from '../shared/text/use-age.ts';
import { useFormats } from '../shared/text/use-formats.ts';
import type { Vote } from './links.ts';
import type { RingLayout } from './ring-geometry.ts';

export function TermStatus(props: {
  readonly layout: RingLayout;
  readonly ensemble: EnsembleView;
  readonly votes: readonly Vote[];
  readonly evaluatedAtMs: number | null;
  /** Time of the last leader change, or null if it is not recent. */
  readonly changedAtMs: number | null;
}) {
  const t = useTranslate();
  const { count } = useFormats();
  const ageOf = useAge();
  const { layout, ensemble, changedAtMs } = props;
  const leaderless = leaderlessStatus(t, ensemble, props);
  const electedText = changedAtMs === null ? null : t('overview.justElected', { age: ageOf(changedAtMs) });
  const status = leaderless?.text ?? electedText;
  const color = leaderless?.color ?? 'text-accent';
  if (layout.termPosition === 'corner') {
    return (
      <p className="pointer-events-none absolute top-0 left-1 flex items-baseline gap-2 text-sm">
        <span className="text-ink-3">
          <TextWithTerms text={t('overview.term')} />
        </span>
        <span className="text-lg font-semibold">{count(leaderTerm(ensemble))}</span>
        {layout.labels !== 'tag' && <span className={classNames('font-medium', color)}>{status}</span>}
      </p>
    );
  }
  return (
    <div
      className="pointer-events-none absolute flex w-32 -translate-x-1/2 -translate-y-1/2 flex-col items-center text-center"
      style={{ left: layout.centre.x, top: layout.centre.y }}
    >
      <span className="text-xs text-ink-3">
        <TextWithTerms text={t('overview.term')} />
      </span>
      <span className="text-[1.75rem] leading-8 font-semibold">{count(leaderTerm(ensemble))}</span>
      <span className={classNames('min-h-4 text-xs leading-4 font-medium', color)}>{status}</span>
    </div>
  );
}

function leaderlessStatus(
  t: Translate,
  { leader, health, members }: EnsembleView,
  { evaluatedAtMs, votes }: { readonly evaluatedAtMs: number | null; readonly votes: readonly Vote[] },
) {
  if (leader !== null) return null;
  if (health.level === 'stopped') return { text: t('overview.stopped'), color: 'text-bad' };
  const conditions = members.map((member) => conditionOf(member, evaluatedAtMs));
  if (!conditions.includes('candidate') && !conditions.includes('preCandidate'))
    return { text: t('overview.noLeader'), color: 'text-bad' };
  const needed = majorityOf(health.total);
  const maxVotes = Math.max(0, ...members.map(({ id }) => votes.filter(({ to }) => to === id).length));
  return { text: t('overview.electing', { votes: maxVotes, needed }), color: 'text-warn' };
}
