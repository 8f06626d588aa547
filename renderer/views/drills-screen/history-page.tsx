/** The progress by kind of failure, and the table of all drill runs. */

import { useMemo, useState } from 'react';
import { currentFormula, type Headline, headlineOf, type PastRun } from '#api/drills/drill-report.ts';
import type { DrillSummary } from '#api/drills/drills.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { entryRoutes } from '#renderer/store/route.ts';
import { Button } from '#renderer/ui/button.tsx';
import { type Column, DataTable } from '#renderer/ui/data-table.tsx';
import { Select } from '#renderer/ui/field.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { Segmented } from '#renderer/ui/segmented.tsx';
import { Switch } from '#renderer/ui/switch.tsx';
import { Tag } from '#renderer/ui/tag.tsx';
import { useQuery } from '../shared/commands/use-query.ts';
import { useOperations } from '../shared/context/operations-context.tsx';
import { FailureText } from '../shared/text/failure-text.tsx';
import { useFormats } from '../shared/text/use-formats.ts';
import { useLocalText } from '../shared/text/use-local-text.ts';
import { EngineTag } from './drill-engine.tsx';
import { DrillsHeader } from './drills-header.tsx';
import { EarlierFormulaMark } from './earlier-formula-mark.tsx';
import { PlayerBar } from './player-bar.tsx';
import { runModeLabel } from './practice-mode.tsx';
import { operatorText, resultLabels, resultStyles } from './run-labels.ts';
import { SkillTable } from './skill-table.tsx';

/** With a `player`, it shows imported results, which have no reports. */
export function HistoryPage({ player }: { readonly player: string | undefined }) {
  const t = useTranslate();
  const { navigate } = useOperations();
  const { query, refetch } = useQuery('drill.history', {
    drill: null,
    ...(player !== undefined && { player }),
  });
  const drills = useQuery('drill.list', {}).query.last?.value ?? [];
  const runs = query.last?.value ?? null;
  return (
    <div className="flex h-full flex-col">
      <DrillsHeader current="history" />
      <PlayerBar player={player} runs={runs ?? []} />
      {runs === null ? (
        query.kind === 'failed' ? (
          <Message kind="failed" title={t('history.failed')} detail={<FailureText failure={query.failure} />}>
            <Button onClick={refetch}>{t('drills.retry')}</Button>
          </Message>
        ) : (
          <Message kind="waiting" title={t('drills.loading')} />
        )
      ) : runs.length === 0 ? (
        <Message kind="empty" title={t('history.empty')} detail={t('history.emptyDetail')}>
          <Button tone="primary" onClick={() => navigate(entryRoutes.drills)}>
            {t('history.toCatalogue')}
          </Button>
        </Message>
      ) : (
        <History runs={runs} drills={drills} isOwn={player === undefined} />
      )}
    </div>
  );
}

interface HistoryProps {
  readonly runs: readonly PastRun[];
  readonly drills: readonly DrillSummary[];
  readonly isOwn: boolean;
}

/** Null matches every drill or both modes. */
interface HistoryFilter {
  readonly drill: string | null;
  readonly unassisted: boolean | null;
}

function History({ runs, drills, isOwn }: HistoryProps) {
  const t = useTranslate();
  const localText = useLocalText();
  const { navigate } = useOperations();
  const [filter, setFilter] = useState<HistoryFilter>({ drill: null, unassisted: null });
  const [manualOnly, setManualOnly] = useState(false);
  const columns = useColumns(
    drills,
    runs.some(({ formula }) => formula < currentFormula),
  );
  const runsInMode = runs.filter(({ unassisted }) => (filter.unassisted ?? unassisted) === unassisted);
  const visibleRuns = runsInMode
    .filter(({ drill }) => (filter.drill ?? drill) === drill)
    .filter((run) => !manualOnly || (run.operator === 'person' && !run.autopilot));
  const drillIds = [...new Set(runs.map((run) => run.drill))].sort();
  return (
    <>
      <SkillTable runs={runsInMode} drills={drills} isOwn={isOwn} />
      <div className="flex shrink-0 flex-wrap items-center gap-3 border-y border-line bg-surface px-3 py-2">
        <Select
          aria-label={t('history.drill')}
          value={filter.drill ?? ''}
          onChange={({ target }) =>
            setFilter({ ...filter, drill: target.value === '' ? null : target.value })
          }
        >
          <option value="">{t('drills.all')}</option>
          {drillIds.map((id) => {
            const summary = drills.find((candidate) => candidate.id === id);
            return (
              <option key={id} value={id}>
                {summary === undefined ? id : `${id} ${localText(summary.title)}`}
              </option>
            );
          })}
        </Select>
        <Segmented
          label={t('practiceMode.label')}
          value={filter.unassisted === null ? 'all' : filter.unassisted ? 'unassisted' : 'guided'}
          choices={[
            { value: 'all', label: t('drills.allModes') },
            { value: 'guided', label: t('practiceMode.guided') },
            { value: 'unassisted', label: t('practiceMode.unassisted') },
          ]}
          onChoose={(mode) =>
            setFilter({ ...filter, unassisted: mode === 'all' ? null : mode === 'unassisted' })
          }
        />
        {isOwn && <Switch label={t('history.manualOnly')} on={manualOnly} onChange={setManualOnly} />}
        <span role="status" className="ml-auto text-ink-3">
          {t('history.count', { shown: visibleRuns.length, total: runs.length })}
        </span>
      </div>
      <div className="flex min-h-40 grow flex-col bg-surface">
        <DataTable
          label={t('drills.history')}
          columns={columns}
          rows={visibleRuns}
          keyOf={({ run }) => run}
          sorting={{ column: 'when', descending: true }}
          {...(isOwn && { onOpen: ({ run }: PastRun) => navigate({ screen: 'drills', drill: null, run }) })}
          empty={<Message kind="empty" title={t('history.noMatch')} />}
        />
      </div>
    </>
  );
}

function useColumns(drills: readonly DrillSummary[], hasEarlierFormula: boolean): readonly Column<PastRun>[] {
  const t = useTranslate();
  const localText = useLocalText();
  const { dateTime, duration } = useFormats();
  return useMemo(() => {
    const titles = new Map(drills.map(({ id, title }) => [id, title]));
    const time = (ms: number | null) => (ms === null ? t('common.unknown') : duration(ms));
    const nullsLast = (ms: number | null) => ms ?? Number.MAX_SAFE_INTEGER;
    return [
      {
        key: 'when',
        label: t('history.when'),
        track: '11rem',
        cell: ({ startedAtMs }) => dateTime(startedAtMs),
        order: ({ startedAtMs }) => startedAtMs,
      },
      {
        key: 'drill',
        label: t('history.drill'),
        track: 'minmax(18rem,1fr)',
        cell: (run) => (
          <span title={localText(titles.get(run.drill) ?? '')}>
            <span className="mr-2 font-mono text-xs text-ink-3">{run.drill}</span>
            {localText(titles.get(run.drill) ?? '')} <EngineTag engines={[run.engine]} />
          </span>
        ),
        order: ({ drill }) => drill,
      },
      {
        key: 'mode',
        label: t('practiceMode.label'),
        track: '6rem',
        cell: (run) =>
          run.operator === 'person' && !run.autopilot ? (
            t(runModeLabel(run))
          ) : (
            <span title={operatorText(run, t)}>
              {t(run.autopilot ? 'history.autopilot' : 'history.scripted')}
            </span>
          ),
        order: ({ unassisted }) => Number(unassisted),
      },

      {
        key: 'result',
        label: t('history.result'),
        track: '9.5rem',
        cell: (run) => <ResultTag result={headlineOf(run)} />,
        order: headlineOf,
      },
      {
        key: 'score',
        label: t('history.score'),
        track: hasEarlierFormula ? '8.5rem' : '4rem',
        align: 'end',
        cell: ({ total, result, formula }) => (
          <>
            {formula < currentFormula && <EarlierFormulaMark />}
            <strong className="ml-1.5 font-semibold">
              {result === 'aborted' ? t('common.unknown') : total}
            </strong>
          </>
        ),
        order: ({ total, result }) => (result === 'aborted' ? -1 : total),
      },
      {
        key: 'recovered',
        label: t('history.recovered'),
        track: '6.5rem',
        align: 'end',
        cell: ({ recoverMs }) => time(recoverMs),
        order: ({ recoverMs }) => nullsLast(recoverMs),
      },

      {
        key: 'lost',
        label: t('history.lost'),
        track: '5.5rem',
        align: 'end',
        cell: ({ lost }) => lost ?? t('common.unknown'),
        order: ({ lost }) => lost ?? -1,
      },
      {
        key: 'unsafe',
        label: t('history.unsafe'),
        track: '6rem',
        align: 'end',
        cell: ({ unsafePoints }) =>
          unsafePoints === 0 ? '0' : <span className="font-medium text-bad">−{unsafePoints}</span>,
        order: ({ unsafePoints }) => unsafePoints,
      },
    ];
  }, [drills, hasEarlierFormula, t, localText, dateTime, duration]);
}

/** Badge for a run's result, with an icon so that it does not rely on colour. */
function ResultTag({ result }: { readonly result: Headline }) {
  const t = useTranslate();
  const { tone, icon: Icon } = resultStyles[result];
  return (
    <Tag tone={tone} icon={<Icon size="0.75rem" aria-hidden />}>
      {t(resultLabels[result])}
    </Tag>
  );
}
