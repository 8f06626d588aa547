/** The controls for the run of an incident that do not belong to a phase. */
import { RefreshCw } from 'lucide-react';
import type { IncidentAnswer, IncidentProgress } from '#api/outage/incidents.ts';
import { readTerminalKey } from '#renderer/bridge/console-navigation.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Banner } from '#renderer/ui/banner.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { CommandError } from '../shared/commands/command-error.tsx';
import { ServerText } from '../shared/text/server-text.tsx';
import { Texts } from './parts.tsx';
import { type IncidentProps, isWorking, useIncidentCommand } from './use-incident.ts';

export function RunActivity({ incident }: IncidentProps) {
  const t = useTranslate();
  const { id, run, progress } = incident;
  const { send, state, isRunning } = useIncidentCommand('incident.pause', id);
  if (run === 'none') return null;
  return (
    <div className="flex min-w-0 items-center gap-2 text-xs text-ink-2">
      <span role="status">
        {run === 'elsewhere' ? (
          t('incident.elsewhere')
        ) : progress.activity !== null ? (
          <ServerText text={progress.activity} />
        ) : (
          t(isWorking(incident) ? 'command.running' : 'incident.waiting')
        )}
      </span>
      <CommandError state={state} />
      {run === 'here' && (
        <Button disabled={isRunning} onClick={() => void send({ id })}>
          {t('incident.pause')}
        </Button>
      )}
    </div>
  );
}

/** Shows a question that is not about a phase. */
export function Question({
  progress: { question },
  changes,
  onAnswer,
}: {
  readonly progress: IncidentProgress;
  readonly changes: boolean;
  readonly onAnswer: (answer: IncidentAnswer) => unknown;
}) {
  const t = useTranslate();
  if (question?.kind !== 'request' && question?.kind !== 'helper') return null;
  const actions = (
    <>
      <Button changes={changes} onClick={() => onAnswer({ question: question.id, answer: 'no' })}>
        {t('incident.notNow')}
      </Button>
      <Button
        changes={changes}
        tone="primary"
        onClick={() => onAnswer({ question: question.id, answer: 'yes' })}
      >
        {t(question.kind === 'helper' ? 'incident.allow' : 'incident.requestDone')}
      </Button>
    </>
  );
  return (
    <Banner tone="warn" action={actions}>
      <Texts texts={question.texts} />
    </Banner>
  );
}

export function RunQuestion({ incident: { id, run, progress } }: IncidentProps) {
  const { send, state } = useIncidentCommand('incident.answer', id);
  if (run !== 'here') return null;
  return (
    <>
      <Question
        progress={progress}
        changes
        onAnswer={(answer) => send({ id, key: readTerminalKey(), name: '', ...answer })}
      />
      <CommandError state={state} className="px-3" />
    </>
  );
}

/** Muster never acts on old evidence, so every run begins with a collection. */
export function CollectAgain({
  incident: { id, sources, sudo, connection, run, origin, state },
}: IncidentProps) {
  const t = useTranslate();
  const collect = useIncidentCommand('incident.collect', id);
  if (sources.length === 0 || origin !== 'own' || run !== 'none' || state !== 'open') return null;
  return (
    <div className="flex flex-wrap items-center gap-x-3 gap-y-1">
      <Button
        tone="primary"
        icon={<RefreshCw size="0.875rem" aria-hidden />}
        disabled={collect.isRunning}
        onClick={() => void collect.send({ key: readTerminalKey(), id, sources, sudo, connection })}
      >
        {t('incident.collectAgain')}
      </Button>
      <span className="min-w-0 grow basis-48 text-xs break-words text-ink-2">{sources.join(', ')}</span>
      <CommandError state={collect.state} />
    </div>
  );
}
