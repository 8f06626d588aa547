/** The Rehearsal tab: the plan on local servers with copies of the data. It shows no commands. */

import { FlaskConical, Play } from 'lucide-react';
import { useState } from 'react';
import type { IncidentProgress, IncidentView } from '#api/outage/incidents.ts';
import type { RehearsalView } from '#api/outage/rehearsal.ts';
import { serverTitle } from '#features/production/outage/diagnosis/report/server-rows.ts';
import { joinText } from '#i18n/message.ts';
import { diagnosisReportMessages } from '#i18n/messages/diagnosis-report.en.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { entryRoutes } from '#renderer/store/route.ts';
import { Banner } from '#renderer/ui/banner.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Checkbox } from '#renderer/ui/checkbox.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { Panel } from '#renderer/ui/panel.tsx';
import { Tag } from '#renderer/ui/tag.tsx';
import { CommandError } from '../shared/commands/command-error.tsx';
import { ConfirmButton } from '../shared/commands/confirm-button.tsx';
import { useOperations } from '../shared/context/operations-context.tsx';
import { ServerText } from '../shared/text/server-text.tsx';
import { RunResult, Texts, twoColumns } from './parts.tsx';
import { PhaseList } from './phase-list.tsx';
import { CheckResult } from './rehearsal/rehearsal-panel.tsx';
import { Question } from './run-controls.tsx';
import { type IncidentProps, incidentRoute, useIncidentCommand } from './use-incident.ts';

export function TryOnCopies({
  incident: { id, rehearsal, progress },
  isStepwise = false,
}: IncidentProps & { readonly isStepwise?: boolean }) {
  const t = useTranslate();
  const { navigate } = useOperations();
  const { send, state, isRunning } = useIncidentCommand('incident.rehearse', id);
  const start = async () => {
    if ((await send({ id, isStepwise })).ok) navigate(incidentRoute(id, 'rehearsal'));
  };
  const isCurrent = rehearsal?.progress.copies?.revision === progress.revision;
  return (
    <div className="flex flex-wrap items-center gap-2">
      <Button
        tone={rehearsal === null ? 'primary' : 'plain'}
        icon={<FlaskConical size="0.875rem" aria-hidden />}
        disabled={isRunning || rehearsal?.isRunning}
        onClick={() => void start()}
      >
        {t('incident.try')}
      </Button>
      {rehearsal?.progress.check && rehearsal.progress.notices.length === 0 && (
        <Tag tone="idle">{t(isCurrent ? 'incident.rehearsed' : 'incident.rehearsedEarlier')}</Tag>
      )}
      <CommandError state={state} />
    </div>
  );
}

export function RehearsalTab({ incident }: IncidentProps) {
  const t = useTranslate();
  const { visitConsole } = useOperations();
  const { id, rehearsal, progress, state } = incident;
  const [isStepwise, setStepwise] = useState(false);
  if (!progress.hasDataFiles)
    return <Message kind="empty" title={t('incident.noData')} detail={t('incident.noDataHelp')} />;
  const start = state === 'open' && (
    <>
      <TryOnCopies incident={incident} isStepwise={isStepwise} />
      <Checkbox label={t('incident.stepwise')} checked={isStepwise} onChange={setStepwise} />
    </>
  );
  if (rehearsal === null)
    return (
      <Message kind="empty" title={t('incident.notRehearsed')} detail={t('incident.tryHelp')}>
        {start}
      </Message>
    );
  const {
    address,
    isRunning,
    progress: { copies },
  } = rehearsal;
  return (
    <div className={twoColumns}>
      <div className="flex flex-col gap-3">
        {copies !== null && copies.revision !== progress.revision && state === 'open' && (
          <Banner tone="warn">{t('incident.rehearsalOutdated')}</Banner>
        )}
        <RehearsedPhases id={id} {...rehearsal} />
      </div>
      <div className="flex flex-col gap-3">
        <Kept servers={progress.servers} rehearsed={rehearsal.progress} />
        <Panel title={t('copies.copies')}>
          <div className="flex flex-col items-start gap-2 px-3 pb-3">
            <p className="text-ink-2">
              {t(isRunning || address !== null ? 'rehearsal.introduction' : 'rehearsal.ended')}
            </p>
            {address !== null && (
              <Button onClick={() => visitConsole(address, entryRoutes.znodes)}>
                {t('incident.openCopies')}
              </Button>
            )}
            {(isRunning || address !== null) && (
              <ConfirmButton
                name="incident.endRehearsal"
                input={{ id }}
                label={t('rehearsal.end')}
                question={t('rehearsal.endHelp')}
              />
            )}
            {!isRunning && start}
            {copies !== null && <Differences {...copies} />}
          </div>
        </Panel>
      </div>
    </div>
  );
}

function Kept({
  servers,
  rehearsed: { check, copies, plan },
}: Pick<IncidentProgress, 'servers'> & { readonly rehearsed: IncidentProgress }) {
  const t = useTranslate();
  const localize = useLocalize();
  if (check === null) return null;
  const labelOf = (member: number) => {
    const id = copies?.servers.find((it) => it.member === member)?.originalId ?? member;
    return serverTitle(servers.find((it) => it.id === id) ?? { id });
  };
  return (
    <Panel title={t('incident.kept')}>
      <div className="px-3 pb-3">
        <CheckResult
          {...check}
          isComplete={check.isComplete && !plan?.loss.length}
          nameMembers={(members) => localize(joinText(members.map(labelOf), ', '))}
        />
      </div>
    </Panel>
  );
}

function Differences({ servers, differences }: RehearsalView) {
  const t = useTranslate();
  return (
    <details>
      <summary className="min-h-6 cursor-pointer text-ink-2">{t('rehearsal.differences')}</summary>
      {servers.map(
        ({ member, copy }) =>
          copy !== null && (
            <p key={member} className="text-xs break-words">
              {t('incident.copyOf', { member, copy })}
            </p>
          ),
      )}
      <Texts texts={differences} className="mt-1.5 text-xs" />
    </details>
  );
}

function RehearsedPhases({
  id,
  progress,
  isRunning,
}: { readonly id: string } & NonNullable<IncidentView['rehearsal']>) {
  const t = useTranslate();
  const { send, state } = useIncidentCommand('incident.answerRehearsal', id);
  const { plan, question, activity, ending } = progress;
  const status = (
    <span role="status" className="text-xs text-ink-2">
      {activity !== null && <ServerText text={activity} />}
    </span>
  );
  return (
    <>
      <RunResult
        progress={{
          ...progress,
          // Only the real servers are shown as verified.
          ending:
            ending?.outcome === 'verified'
              ? {
                  outcome: 'planned',
                  texts: [t(progress.hasChanges ? 'incident.rehearsalPassed' : 'incident.notRehearsed')],
                }
              : ending && {
                  outcome: ending.outcome,
                  texts: ending.texts.map((result, index) =>
                    index === 0 ? diagnosisReportMessages.rehearsed({ result }) : result,
                  ),
                },
        }}
      />
      <Question progress={progress} changes={false} onAnswer={(answer) => send({ id, ...answer })} />
      <CommandError state={state} />
      {plan === null && isRunning && (
        <Message kind="waiting" title={t('incident.reproducing')} detail={status} />
      )}
      {plan !== null && (
        <Panel title={t('incident.copyPhases')} aside={status}>
          <Texts texts={plan.phases.length === 0 ? plan.summary : plan.loss} className="px-3 pb-3 text-bad" />
          <PhaseList
            progress={progress}
            controls={({ name }) =>
              question?.kind === name && (
                <Button
                  tone="primary"
                  icon={<Play size="0.875rem" aria-hidden />}
                  onClick={() => void send({ id, question: question.id, answer: 'yes' })}
                >
                  {t('incident.runOnCopies')}
                </Button>
              )
            }
          />
        </Panel>
      )}
    </>
  );
}
