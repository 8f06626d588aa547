/** Runs the workload on a remote cluster while the user breaks and repairs it, and shows the report. */
import { Square } from 'lucide-react';
import { useState } from 'react';
import type { WorkloadView } from '#api/workload/workload.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Field, TextInput } from '#renderer/ui/field.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { Panel } from '#renderer/ui/panel.tsx';
import { ProgressBar } from '#renderer/ui/progress-bar.tsx';
import { CommandError } from '../../shared/commands/command-error.tsx';
import { useCommand } from '../../shared/commands/use-command.ts';
import { WorkloadCharts } from '../workload-charts.tsx';
import { WorkloadForm } from '../workload-form.tsx';
import { GameDayReportView } from './game-day-report.tsx';

export function GameDayPanel() {
  const t = useTranslate();
  const view = useSelect((state) => state.workload.view);
  const stopping = useCommand('workload.stop');
  const isReadOnly = useSelect(({ remote }) => remote?.protection === 'readOnly');
  if (isReadOnly && view?.state !== 'running' && !view?.gameDay) return null;
  const stopButton = (
    <Button
      changes
      icon={<Square size="0.75rem" aria-hidden />}
      disabled={stopping.state.kind === 'running'}
      onClick={() => void stopping.send({ permittedLosses: [] })}
    >
      {t('workload.stop')}
    </Button>
  );
  return (
    <Panel title={t('gameDay.title')} aside={view?.state === 'running' ? stopButton : undefined}>
      <div className="grid grid-cols-[repeat(auto-fit,minmax(20rem,1fr))] items-start gap-x-6 gap-y-3 px-3 pb-3">
        {view === null ? <Message kind="waiting" title={t('app.loading')} /> : <Controls view={view} />}
        {view?.gameDay ? (
          <GameDayReportView report={view.gameDay} />
        ) : (
          <p className="text-ink-2">{t('gameDay.about')}</p>
        )}
        {view?.state === 'running' && <CommandError state={stopping.state} />}
      </div>
    </Panel>
  );
}

function Controls({ view }: { readonly view: WorkloadView }) {
  const t = useTranslate();
  const [path, setPath] = useState('');
  const isBusy = view.state === 'starting' || view.state === 'stopping';
  const busyLabel = t(view.state === 'starting' ? 'workload.starting' : 'workload.verifying');
  return (
    <div className="flex min-w-0 flex-col gap-2">
      {view.state === 'running' && <WorkloadCharts view={view} />}
      {isBusy && (
        <div role="status" className="flex flex-col gap-2 py-6">
          <p className="text-center text-ink-2">{busyLabel}</p>
          <ProgressBar label={busyLabel} done={null} />
        </div>
      )}
      {/* The form stays mounted, so that it keeps its values and can show why the start failed. */}
      <div hidden={isBusy || view.state === 'running'}>
        <WorkloadForm remotePath={path.trim()}>
          <Field
            label={t('gameDay.path')}
            help={t('gameDay.pathHelp')}
            control={(ids) => (
              <TextInput
                {...ids}
                placeholder="/game-day"
                maxLength={1_000}
                value={path}
                onChange={({ target }) => setPath(target.value)}
                className="font-mono text-xs"
              />
            )}
          />
        </WorkloadForm>
      </div>
    </div>
  );
}
