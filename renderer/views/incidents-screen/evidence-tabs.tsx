/** The Cause and Data tabs. Each shows the evidence of the outage, or the latest. */

import { FolderTree } from 'lucide-react';
import { useState } from 'react';
import type { IncidentProgress } from '#api/outage/incidents.ts';
import { serverRows } from '#features/production/outage/diagnosis/report/server-rows.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { entryRoutes } from '#renderer/store/route.ts';
import { Button } from '#renderer/ui/button.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { Panel } from '#renderer/ui/panel.tsx';
import { ProgressBar } from '#renderer/ui/progress-bar.tsx';
import { Segmented } from '#renderer/ui/segmented.tsx';
import { HistoriesPanel } from '../recovery-screen/copies/copies-screen.tsx';
import { HistoryChart } from '../recovery-screen/copies/history-chart.tsx';
import { useOpenCopies } from '../recovery-screen/copies/open-copies.tsx';
import { RecoveryResult } from '../recovery-screen/copies/result-panel.tsx';
import { CommandError } from '../shared/commands/command-error.tsx';
import { DiagnosisResult } from './diagnosis/diagnosis-result.tsx';
import { MissingEvidenceNotice } from './missing-evidence.tsx';
import { Pending, RunResult } from './parts.tsx';
import { type IncidentProps, useComparison, useDecision, useDiagnosis } from './use-incident.ts';

function useCollection({ outage, latest }: IncidentProgress, prefersLatest: boolean) {
  const t = useTranslate();
  const [chosen, choose] = useState(prefersLatest ? 'latest' : 'outage');
  const choices = [
    { value: 'outage', label: t('incident.atOutage') },
    { value: 'latest', label: t('incident.latest') },
  ];
  return {
    collection: (chosen === 'latest' ? latest : outage) ?? 'files',
    picker: outage !== latest && (
      <Segmented label={t('incident.evidence')} value={chosen} choices={choices} onChoose={choose} />
    ),
  };
}

export function CauseTab({ incident }: IncidentProps) {
  const { progress } = incident;
  const { collection, picker } = useCollection(progress, false);
  const query = useDiagnosis(incident, collection);
  const { plan, ending } = progress;
  const nextStep = collection === progress.latest ? query.last?.value.nextStep : null;
  return (
    <div className="flex flex-col gap-3">
      <RunResult
        progress={{ ...progress, ending: plan === null || ending?.outcome === 'failed' ? ending : null }}
      />
      {picker}
      {nextStep && <MissingEvidenceNotice incident={incident} step={nextStep} />}
      {query.last === null ? <Pending query={query} /> : <DiagnosisResult diagnosis={query.last.value} />}
    </div>
  );
}

export function DataTab({ incident }: IncidentProps) {
  const t = useTranslate();
  const { state, progress } = incident;
  const { collection, picker } = useCollection(progress, state === 'open');
  const isLatest = collection === progress.latest;
  const query = useComparison(incident, collection);
  const decision = useDecision(incident);
  if (!progress.hasDataFiles)
    return <Message kind="empty" title={t('incident.noData')} detail={t('incident.noDataHelp')} />;
  if (query.last === null)
    return (
      <>
        {picker}
        <Pending query={query} />
      </>
    );
  const { comparison, paths } = query.last.value;
  const { current, earlier } = serverRows(comparison, collection, progress.servers);
  const needsHistory = isLatest && progress.plan?.needsHistory === true;
  return (
    <div className="flex flex-col gap-3">
      {picker}
      <HistoryChart view={comparison} rows={current} title={t('incident.serverStates')} />
      {earlier.length > 0 && (
        <details>
          <summary className="min-h-6 cursor-pointer text-ink-2">
            {t('incident.earlierCopies', { total: earlier.length })}
          </summary>
          <HistoryChart view={comparison} rows={earlier} />
        </details>
      )}
      {(comparison.histories.length > 1 || needsHistory) && (
        <HistoriesPanel
          view={needsHistory ? { ...comparison, plan: null } : comparison}
          state={decision.state}
          disabled={decision.isBusy || !isLatest || state !== 'open'}
          onKeep={(survivor) => decision.decide({ survivor })}
        />
      )}
      {comparison.plan !== null && (
        <Panel title={t('incident.combined')}>
          <div className="flex flex-col gap-2 px-3 pb-3">
            <RecoveryResult plan={comparison.plan} />
          </div>
        </Panel>
      )}
      <BrowseButton paths={paths} />
    </div>
  );
}

function BrowseButton({ paths }: { readonly paths: readonly string[] }) {
  const t = useTranslate();
  const { state, done, open } = useOpenCopies();
  return (
    <div className="flex flex-wrap items-center gap-3">
      <Button
        icon={<FolderTree size="0.875rem" aria-hidden />}
        disabled={state.kind === 'running'}
        onClick={() => void open(paths, entryRoutes.znodes)}
      >
        {t('incident.browse')}
      </Button>
      {state.kind === 'running' && <ProgressBar label={t('diagnose.reading')} done={done} />}
      <CommandError state={state} />
    </div>
  );
}
