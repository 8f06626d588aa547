/** Starts and stops the workload, and shows its charts and consistency check. */
import { Square } from 'lucide-react';
import type { WorkloadView } from '#api/workload/workload.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectQuery } from '#renderer/store/queries.ts';
import { selectIsLive } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { ProgressBar } from '#renderer/ui/progress-bar.tsx';
import { useOperations } from '../shared/context/operations-context.tsx';
import { useIsReplay } from '../shared/context/replay-context.tsx';
import { FailureText } from '../shared/text/failure-text.tsx';
import { ServerText } from '../shared/text/server-text.tsx';
import { ApplicationProcesses } from './application-processes.tsx';
import { WorkloadCharts } from './workload-charts.tsx';
import { WorkloadForm } from './workload-form.tsx';
import { VerdictSummary } from './workload-verdict.tsx';

/** No extra `cuts`: only writes discarded by a recorded recovery may be lost. */
const stopInput = { permittedLosses: [] };

export function Workload() {
  const t = useTranslate();
  const view = useSelect((state) => state.workload.view);
  const stopResult = useSelect((state) => selectQuery(state.queries, 'workload.stop', stopInput));
  const isStopping = stopResult.kind === 'waiting' && view?.state === 'stopping';
  const isRunning = view?.state === 'running';
  const isPast = useIsReplay();
  // A drill starts and stops its own workload.
  const isDrill = useSelect(({ run }) => run.facts?.purpose === 'drill');
  return (
    <div className="@container relative flex min-h-0 grow flex-col gap-2 overflow-y-auto px-3 pb-3">
      {isRunning && !isStopping && !isPast && !isDrill && <StopButton />}
      {view?.application && view.state !== 'off' && (
        <ApplicationProcesses view={view.application} hasControls={isRunning && !isPast} />
      )}
      {view === null ? (
        <Message kind="waiting" title={t('app.loading')} />
      ) : isPast ? (
        <ReplayContent view={view} />
      ) : isDrill && view.state === 'off' ? null : (
        <Content view={view} />
      )}
    </div>
  );
}

function ReplayContent({ view }: { readonly view: WorkloadView }) {
  const t = useTranslate();
  return view.state !== 'running' ? (
    <p className="text-ink-3">{t('replay.noClients')}</p>
  ) : (
    <WorkloadCharts view={view} />
  );
}

function StopButton() {
  const t = useTranslate();
  const { read } = useOperations();
  const live = useSelect(selectIsLive);
  return (
    <Button
      changes
      className="self-end @3xl:absolute @3xl:right-3"
      icon={<Square size="0.75rem" aria-hidden />}
      disabled={!live}
      onClick={() => void read('workload.stop', stopInput)}
    >
      {t('workload.stop')}
    </Button>
  );
}

function Content({ view }: { readonly view: WorkloadView }) {
  const t = useTranslate();
  const stopResult = useSelect((state) => selectQuery(state.queries, 'workload.stop', stopInput));
  const failureAtMs = useSelect(
    ({ eventList }) => eventList.events.findLast(({ level }) => level !== 'info')?.atMs ?? 0,
  );
  switch (view.state) {
    case 'running':
      return <WorkloadCharts view={view} />;
    case 'starting':
      return <Busy label={t(view.application ? 'workload.startingProcesses' : 'workload.starting')} />;
    case 'stopping':
      return <Busy label={t('workload.verifying')} />;
    case 'off':
    case 'failed': {
      const startedAtMs = view.seconds[0]?.atMs ?? 0;
      // Ignore a result that is older than this workload, or than the latest failure.
      const isCurrentResult = (stopResult.last?.atMs ?? 0) > Math.max(startedAtMs, failureAtMs);
      return (
        <>
          {view.state === 'failed' && (
            <div role="alert" className="rounded-md bg-bad-soft px-3 py-2 text-bad">
              <p className="font-medium">{t('workload.failed')}</p>
              <p className="text-xs wrap-anywhere">
                <ServerText text={view.problem ?? ''} />
              </p>
            </div>
          )}
          {stopResult.kind === 'failed' && (
            <div role="alert" className="rounded-md bg-bad-soft px-3 py-2 text-bad">
              <FailureText failure={stopResult.failure} />
            </div>
          )}
          {isCurrentResult && stopResult.last !== null && (
            <VerdictSummary verdict={stopResult.last.value} atMs={stopResult.last.atMs} />
          )}
          <WorkloadForm />
        </>
      );
    }
  }
}

function Busy({ label }: { readonly label: string }) {
  return (
    <div role="status" className="flex flex-col gap-2 py-6">
      <p className="text-center text-ink-2">{label}</p>
      <ProgressBar label={label} done={null} />
    </div>
  );
}
