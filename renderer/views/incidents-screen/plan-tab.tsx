/** The Repair tab: the phases for the real servers, the reasons, and the decisions that only a person can make. */

import { Play } from 'lucide-react';
import { useState } from 'react';
import type { IncidentAnswer, IncidentPhase, IncidentProgress } from '#api/outage/incidents.ts';
import { serverLabel } from '#features/production/outage/diagnosis/report/server-rows.ts';
import type { DisplayText } from '#i18n/message.ts';
import { joinText } from '#i18n/message.ts';
import { readTerminalKey } from '#renderer/bridge/console-navigation.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Checkbox } from '#renderer/ui/checkbox.tsx';
import { Field, TextInput } from '#renderer/ui/field.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { Panel } from '#renderer/ui/panel.tsx';
import { CommandError } from '../shared/commands/command-error.tsx';
import { ServerText } from '../shared/text/server-text.tsx';
import { useFormats } from '../shared/text/use-formats.ts';
import { Decisions, LossPanel } from './decisions.tsx';
import { ForeignDiskPanel } from './foreign-disk-panel.tsx';
import { RunResult, Texts, twoColumns } from './parts.tsx';
import { PhaseCommands } from './phase-commands.tsx';
import { EarlierPhases, PhaseList } from './phase-list.tsx';
import { divideReasons } from './plan-reasons.ts';
import { ServerData, ServerStates } from './plan-servers.tsx';
import { TryOnCopies } from './rehearsal-tab.tsx';
import { CollectAgain } from './run-controls.tsx';
import { type IncidentProps, useIncidentCommand } from './use-incident.ts';

interface PlanProps extends IncidentProps {
  /** The name of a protected connection, which is typed once for all phases. */
  readonly typedName: string;
  readonly onType: (name: string) => void;
}

export function PlanTab(props: PlanProps) {
  const t = useTranslate();
  const { incident } = props;
  const { progress, state } = incident;
  const { plan } = progress;
  const isOpen = state === 'open';
  const reasons =
    plan?.summary.filter(
      (text) => ![...plan.loss, ...(progress.ending?.texts ?? [])].map(String).includes(String(text)),
    ) ?? [];
  const Question = plan?.foreignDisk ? ForeignDiskPanel : LossPanel;
  const hasPhases = plan !== null && plan.phases.length > 0;
  const rehearse = isOpen && plan !== null && progress.hasDataFiles && <TryOnCopies incident={incident} />;
  return (
    <div className={twoColumns}>
      <div className="flex flex-col gap-3">
        <RunResult progress={progress} />
        {plan !== null && <Question incident={incident} plan={plan} />}
        {(isOpen || !hasPhases) && <Reasons reasons={reasons} isOpen={!hasPhases} />}
        <CollectAgain incident={incident} />
        {plan === null && isOpen && (
          <Message kind="empty" title={t('incident.noPlan')} detail={t('incident.noPlanHelp')} />
        )}
        <EarlierPhases phases={progress.earlierPhases} />
        {hasPhases && (
          <Panel title={t('incident.realPhases')} aside={rehearse}>
            {isOpen && progress.earlierPhases.length > 0 && (
              <p className="px-3 pb-2 text-xs text-ink-2">{t('incident.revised')}</p>
            )}
            <PhaseList
              progress={progress}
              controls={(phase, isCurrent) =>
                isOpen &&
                phase.state !== 'done' &&
                phase.state !== 'shared' &&
                phase.state !== 'running' && <PhaseControls {...props} phase={phase} isCurrent={isCurrent} />
              }
            />
          </Panel>
        )}
      </div>
      <div className="flex flex-col gap-3">
        {!hasPhases && rehearse}
        {isOpen && plan !== null && <Decisions incident={incident} plan={plan} />}
        <ServerStates incident={incident} />
        <ServerData incident={incident} />
        <Events progress={progress} />
      </div>
    </div>
  );
}

/** A plan without phases has its instructions in the details, so they are open. */
function Reasons({
  reasons,
  isOpen,
}: {
  readonly reasons: readonly DisplayText[];
  readonly isOpen: boolean;
}) {
  const t = useTranslate();
  const { first, details } = divideReasons(reasons, useLocalize());
  const [choice, choose] = useState<boolean | null>(null);
  if (first.length === 0) return null;
  const showsDetails = choice ?? isOpen;
  const toggle = (
    <Button aria-expanded={showsDetails} onClick={() => choose(!showsDetails)}>
      {t('incident.details')}
    </Button>
  );
  return (
    <Panel title={t('incident.why')} aside={details.length > 0 && toggle}>
      <p className="px-3 pb-2 break-words">
        {[...first.entries()].map(([position, { text, isWarning }]) => (
          <span key={position} className={isWarning ? 'block font-medium text-warn' : ''}>
            <ServerText text={text} />{' '}
          </span>
        ))}
      </p>
      {showsDetails && <Texts texts={details} className="px-3 pb-3" />}
    </Panel>
  );
}

function AlreadyStopped({ incident, phase }: IncidentProps & { readonly phase: IncidentPhase }) {
  const t = useTranslate();
  const localize = useLocalize();
  const stopped = incident.progress.servers.filter(
    ({ id, lastState }) =>
      lastState === 'stopped' && phase.steps.some(({ action, member }) => action === 'stop' && member === id),
  );
  if (stopped.length === 0 || phase.state !== 'pending' || !incident.progress.hasChanges) return null;
  return (
    <p className="mb-2 text-xs text-ink-2">
      {t('incident.alreadyStopped', { servers: localize(joinText(stopped.map(serverLabel), ', ')) })}
    </p>
  );
}

function usePhase({ incident: { id, run, progress }, typedName }: PlanProps, phase: IncidentPhase['name']) {
  const answer = useIncidentCommand('incident.answer', id);
  const tick = useIncidentCommand('incident.tick', id);
  const [answered, setAnswered] = useState<string | null>(null);
  const question = run === 'here' && progress.question?.kind === phase ? progress.question.id : null;
  const reply = async (value: IncidentAnswer['answer']) => {
    if (question === null) return;
    setAnswered(question);
    const sent = await answer.send({
      id,
      key: readTerminalKey(),
      name: typedName.trim(),
      question,
      answer: value,
    });
    if (!sent.ok) setAnswered(null);
  };
  return {
    isAsked: question !== null,
    isBusy: question === null ? run !== 'none' || tick.isRunning : question === answered,
    state: question === null ? tick.state : answer.state,
    start: () => void reply('yes'),
    setDone: (isDone: boolean) =>
      void (question === null ? tick.send({ id, phase, isDone }) : reply('ticked')),
  };
}

function PhaseControls(props: PlanProps & { readonly phase: IncidentPhase; readonly isCurrent: boolean }) {
  const t = useTranslate();
  const { incident, phase, isCurrent, typedName, onType } = props;
  const { run, sources, protectedName, progress } = incident;
  const { isAsked, isBusy, state, start, setDone } = usePhase(props, phase.name);
  // A longer plan first shows all its phases.
  const [showsCommands, setShowsCommands] = useState(
    sources.length === 0 && (progress.hasChanges || (progress.plan?.phases.length ?? 0) < 3),
  );
  const [isTicked, isLast] = [phase.state === 'ticked', phase.name === 'verify'];
  if (isLast && run !== 'none' && sources.length > 0)
    return <p className="text-xs text-ink-2">{t('incident.automatic')}</p>;
  return (
    <>
      <AlreadyStopped incident={incident} phase={phase} />
      <div className="flex flex-wrap items-end gap-x-3 gap-y-2">
        {isAsked && protectedName !== null && (
          <Field
            label={t('incident.typeName', { name: protectedName })}
            control={(ids) => (
              <TextInput {...ids} value={typedName} onChange={({ target }) => onType(target.value)} />
            )}
          />
        )}
        {isAsked && (
          <Button
            tone="danger"
            changes
            icon={<Play size="0.875rem" aria-hidden />}
            disabled={isBusy || (protectedName !== null && typedName.trim() !== protectedName)}
            onClick={start}
          >
            {t('incident.runPhase')}
          </Button>
        )}
        <Button aria-expanded={showsCommands} onClick={() => setShowsCommands(!showsCommands)}>
          {t(showsCommands ? 'incident.hideCommands' : 'incident.showCommands')}
        </Button>
        {isLast && (
          <Button disabled={isBusy} onClick={() => setDone(true)}>
            {t('incident.checkNew')}
          </Button>
        )}
      </div>
      <CommandError state={state} className="mt-2" />
      {showsCommands && <PhaseCommands incident={incident} phase={phase} />}
      {showsCommands && !isLast && (
        <Checkbox
          label={t('incident.tick')}
          checked={isTicked}
          disabled={isBusy || !(isCurrent || isTicked)}
          onChange={setDone}
        />
      )}
    </>
  );
}

function Events({ progress: { events } }: { readonly progress: IncidentProgress }) {
  const t = useTranslate();
  const { dateTime } = useFormats();
  return (
    <details className="rounded-lg border border-line bg-surface px-3 py-2">
      <summary className="cursor-pointer font-semibold">{t('incident.events')}</summary>
      {[...events.entries()].map(([position, { atMs, text }]) => (
        <p key={position} className="mt-1.5 text-xs break-words">
          <span className="block text-ink-3">{dateTime(atMs)}</span>
          <ServerText text={text} />
        </p>
      ))}
    </details>
  );
}
