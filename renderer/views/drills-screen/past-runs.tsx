/** Recent runs of one drill in one mode, with a score trend and links to the reports. */
import { currentFormula, headlineOf, type PastRun } from '#api/drills/drill-report.ts';
import type { EngineName } from '#api/engine/engines.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { routeHash } from '#renderer/store/route.ts';
import { Panel } from '#renderer/ui/panel.tsx';
import { useQuery } from '../shared/commands/use-query.ts';
import { useFormats } from '../shared/text/use-formats.ts';
import { EarlierFormulaMark } from './earlier-formula-mark.tsx';
import { operatorText, resultLabels } from './run-labels.ts';
import { ScoreTrend, trendScores } from './score-trend.tsx';

const shownMax = 8;

export function PastRuns({
  drill,
  engine,
  unassisted,
}: {
  readonly drill: string;
  readonly engine: EngineName;
  readonly unassisted: boolean;
}) {
  const t = useTranslate();
  const { query } = useQuery('drill.history', { drill });
  const runs = (query.last?.value ?? []).filter(
    (run) => run.unassisted === unassisted && run.engine === engine,
  );
  if (runs.length === 0) return null;
  const totals = trendScores(runs);
  return (
    <Panel title={t('pastRuns.title')}>
      {totals.length > 1 && (
        <div className="px-3 pb-2">
          <ScoreTrend totals={totals} />
        </div>
      )}
      <ul className="pb-1.5">
        {runs.slice(0, shownMax).map((run) => (
          <PastRunRow key={run.run} run={run} />
        ))}
      </ul>
    </Panel>
  );
}

function PastRunRow({ run }: { readonly run: PastRun }) {
  const t = useTranslate();
  const { dateTime } = useFormats();
  return (
    <li>
      <a
        href={routeHash({ screen: 'drills', drill: null, run: run.run })}
        className="grid grid-cols-[2rem_1fr_auto] gap-2 px-3 py-1 hover:bg-hover"
      >
        <strong className="text-right font-semibold">
          {run.result === 'aborted' ? t('common.unknown') : run.total}
        </strong>
        <span className="truncate text-ink-2">{dateTime(run.startedAtMs)}</span>
        <span className="flex flex-col items-end text-xs text-ink-3">
          {run.operator === 'person' && !run.autopilot
            ? t(resultLabels[headlineOf(run)])
            : operatorText(run, t)}
          {run.formula < currentFormula && <EarlierFormulaMark />}
        </span>
      </a>
    </li>
  );
}
