import { headlineOf, type PastRun } from '#api/drills/drill-report.ts';
import type { DrillSummary } from '#api/drills/drills.ts';
import { progressBySkill, type Recommendation, type SkillProgress } from '#api/drills/skills.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { LabelKey } from '#renderer/i18n/translate.ts';
import { routeHash } from '#renderer/store/route.ts';
import { selectNow } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { ScrollRegion } from '#renderer/ui/scroll-region.tsx';
import { Tag } from '#renderer/ui/tag.tsx';
import { useFormats } from '../shared/text/use-formats.ts';
import { useLocalText } from '../shared/text/use-local-text.ts';
import { resultLabels, resultStyles } from './run-labels.ts';
import { skillLabels } from './skill-labels.ts';

const cell = 'h-8 px-3 text-left whitespace-nowrap';
const headings = ['skills.kind', 'skills.recent', 'skills.diagnosis', 'skills.next'] as const;

export const reasonLabels: Readonly<Record<Recommendation['reason'], LabelKey>> = {
  failed: 'skills.failed',
  weakSkill: 'skills.weakSkill',
  missingSkill: 'skills.missingSkill',
  dueSkill: 'skills.dueSkill',
  notAttempted: 'skills.notAttempted',
  guidedOnly: 'skills.guidedOnly',
  leastRecent: 'skills.leastRecent',
};

export function recommendationRoute({ drill, engine, unassisted }: Omit<Recommendation, 'reason' | 'level'>) {
  return { screen: 'drills', run: null, drill, engine, unassisted } as const;
}

export function SkillTable(props: {
  readonly runs: readonly PastRun[];
  readonly drills: readonly DrillSummary[];
  /** Imported results have no reports. */
  readonly isOwn: boolean;
}) {
  const t = useTranslate();
  const skills = progressBySkill(props.runs, props.drills, useSelect(selectNow));
  if (skills.length === 0) return null;
  return (
    <ScrollRegion
      label={t('skills.title')}
      className="m-3 shrink-0 overflow-x-auto rounded-lg border border-line bg-surface"
    >
      <table className="w-full border-collapse">
        <caption className="px-3 pt-2 text-left">
          <span className="font-semibold">{t('skills.title')}</span>
          <span className="ml-3 text-xs text-ink-3">{t('skills.help')}</span>
        </caption>
        <thead className="text-xs text-ink-3">
          <tr>
            {headings.map((label) => (
              <th key={label} scope="col" className={`${cell} font-medium`}>
                {t(label)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {skills.map((progress) => (
            <SkillRow key={progress.skill} progress={progress} drills={props.drills} isOwn={props.isOwn} />
          ))}
        </tbody>
      </table>
    </ScrollRegion>
  );
}

function SkillRow(props: {
  readonly progress: SkillProgress;
  readonly drills: readonly DrillSummary[];
  readonly isOwn: boolean;
}) {
  const t = useTranslate();
  const localText = useLocalText();
  const { duration } = useFormats();
  const { skill, recent, diagnosisMs, earlierDiagnosisMs, next } = props.progress;
  return (
    <tr className="border-t border-line">
      <th scope="row" className={`${cell} font-medium`}>
        {t(skillLabels[skill])}
      </th>
      <td className={cell}>
        <span className="flex items-center gap-1">
          {recent.length === 0 && <span className="text-ink-3">{t('skills.none')}</span>}
          {recent.map((run) => (
            <RecentResult key={run.run} run={run} isOwn={props.isOwn} />
          ))}
        </span>
      </td>
      <td className={cell}>
        {diagnosisMs === null ? t('common.unknown') : duration(diagnosisMs)}
        {earlierDiagnosisMs !== null && (
          <span className="ml-2 text-xs text-ink-3">
            {t('skills.earlier', { time: duration(earlierDiagnosisMs) })}
          </span>
        )}
      </td>
      <td className="h-8 px-3">
        {next !== null && (
          <>
            <a
              href={routeHash(recommendationRoute(next))}
              className="text-accent underline underline-offset-2"
            >
              {next.drill} {localText(props.drills.find(({ id }) => id === next.drill)?.title ?? '')}
            </a>
            <span className="ml-2 text-xs text-ink-3">{t(reasonLabels[next.reason])}</span>
          </>
        )}
      </td>
    </tr>
  );
}

/** Links to the report, or else to the drill. The icon keeps the result recognizable without colour. */
function RecentResult({ run, isOwn }: { readonly run: PastRun; readonly isOwn: boolean }) {
  const t = useTranslate();
  const { dateTime } = useFormats();
  const { tone, icon: Icon } = resultStyles[headlineOf(run)];
  const label = `${run.drill}, ${t(resultLabels[headlineOf(run)])}, ${run.total}`;
  return (
    <a
      href={routeHash({
        screen: 'drills',
        ...(isOwn ? { drill: null, run: run.run } : { drill: run.drill, run: null }),
      })}
      aria-label={label}
      title={`${label}, ${dateTime(run.startedAtMs)}`}
      className="flex h-6 items-center rounded"
    >
      <Tag tone={tone} icon={<Icon size="0.75rem" aria-hidden />}>
        {run.total}
      </Tag>
    </a>
  );
}
