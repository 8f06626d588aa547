/** The processes of a Kafka or HDFS workload, with their states and controls. */

import { Play, Square, Zap } from 'lucide-react';
import { activeProcessText } from '#api/history/events.ts';
import {
  type ApplicationProcessState,
  type ApplicationView,
  applicationTitles,
  isReadyState,
} from '#api/workload/applications.ts';
import { asTitle, termText } from '#i18n/message.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { IconButton } from '#renderer/ui/button.tsx';
import { Tag, type Tone } from '#renderer/ui/tag.tsx';
import { useCommand } from '../shared/commands/use-command.ts';
import { FailureText } from '../shared/text/failure-text.tsx';
import { ServerText } from '../shared/text/server-text.tsx';

function toneOf(state: ApplicationProcessState): Tone {
  if (isReadyState(state)) return 'ok';
  if (state === 'exited' || state === 'stalled') return 'bad';
  return state === 'outOfSync' || state === 'unknown' ? 'warn' : 'idle';
}

export function ApplicationProcesses(props: {
  readonly view: ApplicationView;
  readonly hasControls: boolean;
}) {
  const t = useTranslate();
  const { name, active, processes, acknowledged, consumed } = props.view;
  return (
    <section aria-label={applicationTitles[name]} className="border-b border-line pb-2">
      <p className="font-medium">
        <ServerText text={asTitle(activeProcessText(name, active))} />
      </p>
      <p className="text-xs text-ink-2">
        {name === 'kafka'
          ? t('workload.records', { acknowledged, consumed })
          : t('workload.files', { acknowledged })}
      </p>
      <ul className="mt-1">
        {processes.map((process) => (
          <ProcessRow key={process.name} process={process} hasControls={props.hasControls} />
        ))}
      </ul>
    </section>
  );
}

function ProcessRow(props: {
  readonly process: ApplicationView['processes'][number];
  readonly hasControls: boolean;
}) {
  const t = useTranslate();
  const control = useCommand('workload.control');
  const { name: process, state, pid } = props.process;
  const isRunning = pid !== null;
  return (
    <li>
      <div className="flex min-h-7 items-center">
        <span className="grow font-mono text-xs whitespace-nowrap">{process}</span>
        <Tag tone={toneOf(state)}>
          <ServerText text={termText(state)} />
        </Tag>
        {props.hasControls && (
          <>
            <IconButton
              changes
              label={t(isRunning ? 'workload.stopProcess' : 'workload.startProcess', { process })}
              onClick={() => void control.send({ process, action: isRunning ? 'stop' : 'start' })}
            >
              {isRunning ? <Square size="0.75rem" aria-hidden /> : <Play size="0.75rem" aria-hidden />}
            </IconButton>
            <IconButton
              changes
              label={t('workload.killProcess', { process })}
              disabled={!isRunning}
              onClick={() => void control.send({ process, action: 'kill' })}
            >
              <Zap size="0.75rem" aria-hidden />
            </IconButton>
          </>
        )}
      </div>
      {control.state.kind === 'failed' && (
        <div role="alert" className="text-bad">
          <FailureText failure={control.state.failure} />
        </div>
      )}
    </li>
  );
}
