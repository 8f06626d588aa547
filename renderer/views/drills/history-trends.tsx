/** One score chart per attempted drill, engine and mode. Clicking a chart filters the history. */
import { engineOf, type PastRun } from '../../../cluster/api/drill-report.ts';
import type { DrillSummary } from '../../../cluster/api/drills.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import { useLocalText } from '../use-local-text.ts';
import { useQuery } from '../use-query.ts';
import { LastPassed } from './drill-card.tsx';
import { EngineTag } from './drill-engine.tsx';
import { EarlierFormulaMark } from './earlier-formula-mark.tsx';
import { practiceModeLabel, statsIn } from './practice-mode.tsx';
import { ScoreTrend, trendScores } from './score-trend.tsx';

/** Null matches every drill or both modes. */
export interface HistoryFilter {
  readonly drill: string | null;
  readonly unassisted: boolean | null;
}

export const allRuns: HistoryFilter = { drill: null, unassisted: null };

export function filterRuns(
  runs: readonly PastRun[],
  { drill, unassisted }: HistoryFilter,
): readonly PastRun[] {
  return runs.filter(
    (run) => (drill ?? run.drill) === run.drill && (unassisted ?? run.unassisted) === run.unassisted,
  );
}

export function HistoryTrends(props: {
  readonly runs: readonly PastRun[];
  readonly drills: readonly DrillSummary[];
  readonly filter: HistoryFilter;
  readonly onChoose: (filter: HistoryFilter) => void;
}) {
  const t = useTranslate();
  const localText = useLocalText();
  const summaries = [
    props.drills,
    useQuery('drill.list', { engine: 'raft' }).query.last?.value ?? [],
    useQuery('drill.list', { engine: 'paxos' }).query.last?.value ?? [],
    useQuery('drill.list', { engine: 'zookeeper' }).query.last?.value ?? [],
  ].flat();
  const attempted = [...new Map(summaries.map((drill) => [`${drill.id} ${drill.engine}`, drill])).values()]
    .flatMap((drill) =>
      [false, true].map((unassisted) => ({ drill, unassisted, stats: statsIn(drill, unassisted) })),
    )
    .filter(({ stats }) => stats.runs > 0);
  if (attempted.length === 0) return null;
  return (
    <ul
      aria-label={t('history.trends')}
      className="grid max-h-56 shrink-0 grid-cols-[repeat(auto-fill,minmax(16rem,1fr))] gap-2 overflow-y-auto border-b border-line p-3"
    >
      {attempted.map(({ drill, unassisted, stats }) => {
        const filter = { drill: drill.id, unassisted };
        const isSelected = props.filter.drill === drill.id && props.filter.unassisted === unassisted;
        return (
          <li key={`${drill.id} ${drill.engine} ${unassisted}`}>
            <button
              type="button"
              aria-pressed={isSelected}
              onClick={() => props.onChoose(isSelected ? allRuns : filter)}
              className={`w-full rounded-lg border bg-surface px-3 py-2 text-left hover:border-line-strong ${isSelected ? 'border-accent' : 'border-line'}`}
            >
              <span className="flex items-baseline gap-2">
                <span className="font-mono text-xs text-ink-3">{drill.id}</span>
                <span className="mr-auto truncate font-medium">{localText(drill.title)}</span>
                {stats.isEarlierFormula && <EarlierFormulaMark />}
                <strong className="font-semibold">{stats.lastScore}</strong>
              </span>
              <ScoreTrend
                totals={trendScores(
                  filterRuns(props.runs, filter).filter((run) => engineOf(run) === drill.engine),
                )}
              />
              <span className="flex justify-between gap-2 text-xs text-ink-2">
                {t(practiceModeLabel(unassisted))}
                <EngineTag engines={[drill.engine]} />
                <LastPassed stats={stats} />
              </span>
            </button>
          </li>
        );
      })}
    </ul>
  );
}
