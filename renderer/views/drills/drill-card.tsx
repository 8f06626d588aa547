/** Catalogue card for a drill. It must not reveal the fault. */
import { CircleCheck, Clock3 } from 'lucide-react';
import type { DrillSummary, PracticeStats } from '../../../cluster/api/drills.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import { routeHash } from '../../store/route.ts';
import { selectNow } from '../../store/selectors.ts';
import { useSelect } from '../../store/store-context.tsx';
import { classNames } from '../../ui/class-names.ts';
import { CodeText } from '../code-text.tsx';
import { useLocalText } from '../use-local-text.ts';
import { briefingRoute, incidentName, lastPassAge } from './catalogue-order.ts';
import { EngineTag } from './drill-engine.tsx';
import { Level, Mode } from './drill-tags.tsx';
import { EarlierFormulaMark } from './earlier-formula-mark.tsx';
import { practiceModeLabel, statsIn } from './practice-mode.tsx';

export function DrillCard({ drill }: { readonly drill: DrillSummary }) {
  const t = useTranslate();
  const localText = useLocalText();
  const incident = drill.grounding.map((text) => incidentName(localText(text))).find((name) => name !== null);
  return (
    <article className="flex flex-col overflow-hidden rounded-lg border border-line bg-surface">
      <a
        href={routeHash(briefingRoute(drill))}
        className="flex grow flex-col p-3.5 -outline-offset-2 hover:bg-hover"
      >
        <span className="flex items-center gap-x-2">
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
        <span className="mt-auto flex pt-1.5">
          <EngineTag engines={drill.engines} />
        </span>
      </a>
      {drill.unavailable === undefined ? (
        <div className="grid grid-cols-2 divide-x divide-line border-t border-line">
          <ModeLink drill={drill} unassisted={false} />
          <ModeLink drill={drill} unassisted />
        </div>
      ) : (
        <p className="px-3.5 pb-3.5 text-xs text-warn">{localText(drill.unavailable)}</p>
      )}
    </article>
  );
}

/** Opens the briefing in one mode and shows the results in that mode. */
function ModeLink({ drill, unassisted }: { readonly drill: DrillSummary; readonly unassisted: boolean }) {
  const t = useTranslate();
  const stats = statsIn(drill, unassisted);
  return (
    <a
      href={routeHash({ ...briefingRoute(drill), unassisted })}
      className="flex flex-col items-start gap-0.5 px-3.5 py-2 -outline-offset-2 hover:bg-hover"
    >
      <span className="font-medium text-accent">
        {t(practiceModeLabel(unassisted))}
        <span className="sr-only"> {drill.id}</span>
      </span>
      {stats.runs > 0 && (
        <>
          <span className="flex flex-wrap items-baseline gap-x-3">
            <Score label={t('drills.last')} score={stats.lastScore} />
            <Score label={t('drills.best')} score={stats.bestScore} />
            {stats.isEarlierFormula && <EarlierFormulaMark />}
          </span>
          <LastPassed stats={stats} />
        </>
      )}
    </a>
  );
}

function Score(props: { readonly label: string; readonly score: number | null }) {
  const t = useTranslate();
  return (
    <span className="text-xs text-ink-3">
      {props.label}{' '}
      <strong className="text-md font-semibold text-ink">{props.score ?? t('common.unknown')}</strong>
    </span>
  );
}

/** Time since the last pass, in red once the drill is stale. */
export function LastPassed({ stats }: { readonly stats: PracticeStats }) {
  const t = useTranslate();
  const { days, isStale } = lastPassAge(stats, useSelect(selectNow));
  const Icon = isStale ? Clock3 : CircleCheck;
  return (
    <span
      className={classNames(
        'inline-flex items-center gap-1 text-xs font-medium',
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
