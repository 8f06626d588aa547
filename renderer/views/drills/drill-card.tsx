/** Catalogue card for a drill. It must not reveal the fault. */
import { CircleCheck, Clock3 } from 'lucide-react';
import type { DrillSummary } from '../../../cluster/api/drills.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import { routeHash } from '../../store/route.ts';
import { selectNow } from '../../store/selectors.ts';
import { useSelect } from '../../store/store-context.tsx';
import { classNames } from '../../ui/class-names.ts';
import { CodeText } from '../code-text.tsx';
import { useLocalText } from '../use-local-text.ts';
import { incidentName, lastPassAge } from './catalogue-order.ts';
import { Level, Mode } from './drill-tags.tsx';

export function DrillCard({ drill }: { readonly drill: DrillSummary }) {
  const t = useTranslate();
  const localText = useLocalText();
  const incident = drill.grounding.map((text) => incidentName(localText(text))).find((name) => name !== null);
  return (
    <a
      href={routeHash({ screen: 'drills', drill: drill.id, run: null })}
      className="flex min-h-40 flex-col rounded-lg border border-line bg-surface p-3.5 hover:border-line-strong hover:bg-hover"
    >
      <span className="flex items-center gap-2">
        <span className="font-mono text-xs text-ink-3">{drill.id}</span>
        <Level level={drill.level} />
        <span className="ml-auto">
          <Mode mode={drill.mode} />
        </span>
      </span>
      <span className="mt-1.5 text-lg font-semibold">{localText(drill.title)}</span>
      <span className="mt-0.5 line-clamp-2 text-xs text-ink-3">
        {drill.origin === 'built-in' ? <CodeText text={incident ?? ''} /> : t('drills.custom')}
      </span>
      <span className="mt-auto flex items-end gap-5 pt-3">
        {drill.unavailable !== undefined ? (
          <span className="text-xs text-warn">{localText(drill.unavailable)}</span>
        ) : drill.runs === 0 ? (
          <span className="font-medium text-accent">{t('drills.neverRun')}</span>
        ) : (
          <>
            <Score label={t('drills.last')} score={drill.lastScore} />
            <Score label={t('drills.best')} score={drill.bestScore} />
            <LastPassed drill={drill} />
          </>
        )}
      </span>
    </a>
  );
}

function Score(props: { readonly label: string; readonly score: number | null }) {
  const t = useTranslate();
  return (
    <span className="flex flex-col">
      <span className="text-2xs text-ink-3">{props.label}</span>
      <span className="text-lg leading-6 font-semibold">{props.score ?? t('common.unknown')}</span>
    </span>
  );
}

/** Time since the last pass, in red once the drill is stale. */
export function LastPassed({ drill }: { readonly drill: DrillSummary }) {
  const t = useTranslate();
  const { days, isStale } = lastPassAge(drill, useSelect(selectNow));
  const Icon = isStale ? Clock3 : CircleCheck;
  return (
    <span
      className={classNames(
        'ml-auto inline-flex items-center gap-1 text-xs font-medium',
        isStale ? 'text-bad' : 'text-ok',
      )}
    >
      <Icon size="0.8125rem" aria-hidden />
      {days === null
        ? t('drills.notPassed')
        : days === 0
          ? t('drills.passedToday')
          : t('drills.passedDays', { count: days })}
    </span>
  );
}
