/** Headline of the Recovery screen, with a link to the recommended method. */
import { CircleCheck, LifeBuoy, LoaderCircle, type LucideIcon, OctagonX, Wrench } from 'lucide-react';
import { useTranslate } from '../../i18n/language-context.tsx';
import type { Translate } from '../../i18n/translate.ts';
import { classNames } from '../../ui/class-names.ts';
import { type Verdict, wayOf } from './verdict.ts';
import { WayLink } from './way-link.tsx';

const looks: Readonly<Record<Verdict['kind'], { readonly icon: LucideIcon; readonly colors: string }>> = {
  looking: { icon: LoaderCircle, colors: 'bg-sunken text-ink-2' },
  nothing: { icon: CircleCheck, colors: 'bg-ok-soft text-ok' },
  mend: { icon: Wrench, colors: 'bg-warn-soft text-warn' },
  assemble: { icon: LifeBuoy, colors: 'bg-warn-soft text-warn' },
  members: { icon: LifeBuoy, colors: 'bg-warn-soft text-warn' },
  rebuild: { icon: LifeBuoy, colors: 'bg-warn-soft text-warn' },
  force: { icon: OctagonX, colors: 'bg-bad-soft text-bad' },
  refound: { icon: OctagonX, colors: 'bg-bad-soft text-bad' },
};

export function VerdictPanel({
  verdict,
  shown,
}: {
  readonly verdict: Verdict;
  readonly shown: string | null;
}) {
  const t = useTranslate();
  const { icon: Icon, colors } = looks[verdict.kind];
  const [title, why] = verdictWords(t, verdict);
  const way = wayOf(verdict);
  return (
    <section
      aria-label={t('recovery.verdict')}
      className="flex items-center gap-3 rounded-lg border border-line bg-surface p-3"
    >
      <span className={classNames('flex size-9 shrink-0 items-center justify-center rounded-full', colors)}>
        <Icon
          size="1.25rem"
          aria-hidden
          className={verdict.kind === 'looking' ? 'animate-[turn_1s_linear_infinite]' : ''}
        />
      </span>
      <div className="min-w-0 grow" aria-live="polite">
        <h2 className="text-lg leading-snug font-semibold">{title}</h2>
        <p className="max-w-prose text-ink-2">{why}</p>
      </div>
      {way !== null && way !== shown && <WayLink way={way} />}
    </section>
  );
}

function verdictWords(t: Translate, verdict: Verdict): readonly [string, string] {
  switch (verdict.kind) {
    case 'looking':
      return [t('recovery.verdict.looking'), t('recovery.verdict.lookingWhy')];
    case 'nothing':
      return [t('recovery.verdict.nothing'), t('recovery.verdict.nothingWhy')];
    case 'mend':
      return [t('recovery.verdict.mend'), t('recovery.verdict.mendWhy')];
    case 'assemble':
      return [
        t('recovery.verdict.assemble', {
          count: verdict.members.length,
          members: verdict.members.join(', '),
        }),
        t('recovery.verdict.assembleWhy'),
      ];
    case 'members':
      return [
        t('recovery.verdict.members', { count: verdict.members.length, members: verdict.members.join(', ') }),
        t('recovery.verdict.membersWhy'),
      ];
    case 'rebuild':
      return [
        t('recovery.verdict.rebuild', { count: verdict.members.length, members: verdict.members.join(', ') }),
        t('recovery.verdict.rebuildWhy'),
      ];
    case 'force':
      return [
        t('recovery.verdict.force', { left: verdict.left, total: verdict.total }),
        t('recovery.verdict.forceWhy'),
      ];
    case 'refound':
      return [t('recovery.verdict.refound'), t('recovery.verdict.refoundWhy')];
  }
}
