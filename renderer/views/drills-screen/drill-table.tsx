/** The catalogue as a table with one row per drill. It must not reveal the fault of a drill that was not played. */
import { CircleCheck, Clock3 } from 'lucide-react';
import type { DrillSummary, PracticeStats } from '#api/drills/drills.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { routeHash } from '#renderer/store/route.ts';
import { selectNow } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { Tag } from '#renderer/ui/tag.tsx';
import { useLocalText } from '../shared/text/use-local-text.ts';
import { briefingRoute, incidentName, lastPassAge } from './catalogue-order.ts';
import { engineLabels } from './drill-engine.tsx';
import { Duration, Level } from './drill-tags.tsx';
import { EarlierFormulaMark } from './earlier-formula-mark.tsx';
import { practiceModeLabel, statsIn } from './practice-mode.tsx';

const cell = 'px-3 py-1.5 text-left';
const secondaryCell = `${cell} @max-4xl:hidden`;

export function DrillTable({ drills }: { readonly drills: readonly DrillSummary[] }) {
  const t = useTranslate();
  const heading = (label: string, className = cell) => (
    <th scope="col" className={`${className} font-medium whitespace-nowrap`}>
      {label}
    </th>
  );
  return (
    <div className="@container overflow-x-auto rounded-lg border border-line bg-surface">
      <table aria-label={t('drills.title')} className="w-full border-collapse">
        <thead className="text-xs text-ink-3">
          <tr>
            {heading(t('history.drill'))}
            {heading(t('drills.level'))}
            {heading(t('course.duration'))}
            {heading(t('drills.engine'), secondaryCell)}
            {heading(t('practiceMode.guided'))}
            {heading(t('practiceMode.unassisted'))}
          </tr>
        </thead>
        <tbody>
          {drills.map((drill) => (
            <DrillRow key={drill.id} drill={drill} />
          ))}
        </tbody>
      </table>
    </div>
  );
}

function DrillRow({ drill }: { readonly drill: DrillSummary }) {
  const t = useTranslate();
  const localText = useLocalText();
  const incident = drill.sources.map((text) => incidentName(localText(text))).find((name) => name !== null);
  return (
    <tr className="border-t border-line hover:bg-hover">
      <th scope="row" className={`${cell} font-medium`}>
        <a
          href={routeHash(briefingRoute(drill))}
          title={incident}
          className="flex items-baseline gap-2 rounded hover:underline"
        >
          <span className="font-mono text-xs font-normal text-ink-3">{drill.id}</span>{' '}
          {localText(drill.title)}
          {drill.origin !== 'built-in' && <Tag tone="idle">{t('drills.custom')}</Tag>}
        </a>
        {drill.lesson !== undefined && (
          <p className="text-xs font-normal text-ink-2">{localText(drill.lesson)}</p>
        )}
      </th>
      <td className={cell}>
        <Level level={drill.level} />
      </td>
      <td className={`${cell} text-xs whitespace-nowrap text-ink-2`}>
        <Duration drill={drill} />
      </td>
      <td className={`${secondaryCell} text-xs whitespace-nowrap text-ink-2`}>
        {drill.engines.map((engine) => engineLabels[engine]).join(' · ')}
      </td>
      {drill.unavailable === undefined ? (
        <>
          <ModeCell drill={drill} unassisted={false} />
          <ModeCell drill={drill} unassisted />
        </>
      ) : (
        <td colSpan={2} className={`${cell} text-xs text-warn`}>
          {localText(drill.unavailable)}
        </td>
      )}
    </tr>
  );
}

/** Opens the briefing in one mode and shows the results in that mode. */
function ModeCell({ drill, unassisted }: { readonly drill: DrillSummary; readonly unassisted: boolean }) {
  const t = useTranslate();
  const stats = statsIn(drill, unassisted);
  return (
    <td className={cell}>
      <a
        href={routeHash({ ...briefingRoute(drill), unassisted })}
        className="relative flex flex-wrap items-center gap-x-2 rounded hover:underline"
      >
        <span className="sr-only">
          {t(practiceModeLabel(unassisted))} {drill.id}
        </span>{' '}
        {stats.runs === 0 ? (
          <span className="whitespace-nowrap text-accent">{t('drills.open')}</span>
        ) : (
          <>
            <Score label={t('drills.last')} score={stats.lastScore} />
            <Score label={t('drills.best')} score={stats.bestScore} />
            {stats.isEarlierFormula && <EarlierFormulaMark />}
            <LastPassed stats={stats} />
          </>
        )}
      </a>
    </td>
  );
}

function Score(props: { readonly label: string; readonly score: number | null }) {
  const t = useTranslate();
  return (
    <span className="text-xs text-ink-3">
      {props.label}{' '}
      <strong className="text-sm font-semibold text-ink">{props.score ?? t('common.unknown')}</strong>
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
