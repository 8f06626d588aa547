/** Recent runs of one drill, with a score trend and links to the reports. */
import type { PastRun } from '../../../cluster/api/drill-report.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import { routeHash } from '../../store/route.ts';
import { Panel } from '../../ui/panel.tsx';
import { useFormats } from '../use-formats.ts';
import { useQuery } from '../use-query.ts';
import { operatorText, resultLabels } from './run-labels.ts';
import { ScoreTrend } from './score-trend.tsx';

const shownMax = 8;

export function PastRuns({ drill }: { readonly drill: string }) {
  const t = useTranslate();
  const { query } = useQuery('drill.history', { drill });
  const runs = query.last?.value ?? [];
  if (runs.length === 0) return null;
  const scored = runs.filter(({ operator, result }) => operator === 'person' && result !== 'aborted');
  return (
    <Panel title={t('pastRuns.title')}>
      {scored.length > 1 && (
        <div className="px-3 pb-2">
          <ScoreTrend totals={scored.map(({ total }) => total).reverse()} />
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
        <span className="text-xs text-ink-3">
          {run.operator === 'person' ? t(resultLabels[run.result]) : operatorText(run, t)}
        </span>
      </a>
    </li>
  );
}
