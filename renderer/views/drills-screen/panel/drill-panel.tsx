/** Panel shown during a drill: task, alert, handover notes, diagnosis, hints and actions. The top bar has the timer. */

import { PanelLeftClose } from 'lucide-react';
import { useEffect, useRef } from 'react';
import type { DrillRunView, TutorialStep } from '#api/drills/drills.ts';
import { stopwatch } from '#renderer/format/time.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { LabelKey } from '#renderer/i18n/translate.ts';
import { selectIsLive } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Banner } from '#renderer/ui/banner.tsx';
import { Button, IconButton } from '#renderer/ui/button.tsx';
import { ScrollRegion } from '#renderer/ui/scroll-region.tsx';
import { drillNameOfRun } from '../../frame/use-local-instances.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { AuthoredText, CodeText } from '../../shared/text/code-text.tsx';
import { ServerText } from '../../shared/text/server-text.tsx';
import { useFormats } from '../../shared/text/use-formats.ts';
import { useLocalText } from '../../shared/text/use-local-text.ts';
import { DrillText } from '../drill-text.tsx';
import { runModeLabel } from '../practice-mode.tsx';
import { reportRoute } from '../run-selectors.ts';
import { ActionsSection } from './actions-section.tsx';
import { AvailabilityStrip } from './availability-strip.tsx';
import { ConditionsSection } from './conditions-section.tsx';
import { CopyQuestion } from './copy-question.tsx';
import { DecisionSection } from './decision-section.tsx';
import { DiagnosisSection } from './diagnosis-section.tsx';
import { EndSection } from './end-section.tsx';
import { HintsSection } from './hints-section.tsx';
import { IncidentSection } from './incident-section.tsx';
import { isTimerRunning } from './is-timer-running.ts';
import { OutcomeSection } from './outcome-section.tsx';
import { RoutineSection } from './routine-section.tsx';
import { Section } from './section.tsx';
import { TutorialSteps } from './tutorial-steps.tsx';
import { useDrillTerminal } from './use-drill-terminal.ts';
import { WalkthroughSection } from './walkthrough-section.tsx';

export function DrillPanel({ run, onHide }: { readonly run: DrillRunView; readonly onHide: () => void }) {
  const t = useTranslate();
  const localText = useLocalText();
  const live = useSelect(selectIsLive);
  useDrillTerminal(run);
  const notices = operatorNotices(run);
  const content = useRef<HTMLElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new update must be seen.
  useEffect(() => {
    content.current?.scrollTo({ top: 0 });
  }, [run.updates.length]);
  return (
    <>
      <header className="flex items-start gap-2 border-b border-line px-3 py-2">
        <div className="min-w-0 grow">
          <h2 className="text-md font-semibold">{localText(run.title)}</h2>
          <p className="text-xs text-ink-2">
            <span className="text-ink-3">{t(runModeLabel(run))} · </span>
            <PhaseText run={run} />
          </p>
        </div>
        <IconButton label={t('drillPanel.hide')} onClick={onHide} className="-mr-1">
          <PanelLeftClose size="1rem" aria-hidden />
        </IconButton>
      </header>
      {!live && run.outcome === null && <DisconnectedNotice run={run.run} />}
      <RunNotice run={run} />
      {isTimerRunning(run) && run.missingCopies?.length ? <CopyQuestion members={run.missingCopies} /> : null}
      <ScrollRegion
        ref={content}
        label={drillNameOfRun(t, run.run)}
        className="min-h-0 grow overflow-y-auto -outline-offset-2"
      >
        {run.outcome !== null && <OutcomeSection outcome={run.outcome} />}
        {notices.length > 0 && (
          <p className="border-b border-line bg-accent-soft px-3 py-2 text-xs">
            {notices.map((key) => t(key)).join(' ')}
          </p>
        )}
        {run.walkthrough !== undefined ? (
          <>
            <IncidentSection run={run} />
            <WalkthroughSection run={run} steps={run.walkthrough} />
            {run.walkthrough.every(({ command }) => command !== undefined) && <Answer run={run} />}
            <HintsSection run={run} />
          </>
        ) : run.nextStep === undefined ? (
          <Sections run={run} />
        ) : (
          <TutorialSections run={run} step={run.nextStep} />
        )}
      </ScrollRegion>
      <EndSection run={run} />
    </>
  );
}

/** The drill's console closes when the drill has ended, and the console that started it keeps the report. */
function DisconnectedNotice({ run }: { readonly run: string }) {
  const t = useTranslate();
  const { home, goHome } = useOperations();
  return (
    <Banner tone="warn">
      <p>{t('drillPanel.stale')}</p>
      {home !== null && (
        <Button className="mt-1" onClick={() => goHome(reportRoute(run))}>
          {t('drillPanel.openDebrief')}
        </Button>
      )}
    </Banner>
  );
}

function Sections({ run }: { readonly run: DrillRunView }) {
  const t = useTranslate();
  const localText = useLocalText();
  const isManual = run.operator === 'person';
  // The question and its choices must be visible without scrolling.
  const isDeciding = Boolean(run.decision?.choices.length);
  // The Overview shows the workload's figures in its charts, unless the terminal is open.
  const showsCharts = useSelect(({ route, frame }) => route.screen === 'overview' && frame.terminal === null);
  return (
    <>
      {!isDeciding && <TaskSection run={run} />}
      <IncidentSection run={run} />
      {isManual && run.decision !== undefined && <Answer run={run} />}
      {isDeciding && <TaskSection run={run} />}
      {run.handover !== null && (
        // The notes of a surprise are the same in every run, so they close when the alert arrives.
        <section aria-label={t('drillPanel.handover')}>
          <details className="border-b border-line px-3 py-2" open={!run.isConcealed || run.alert === null}>
            <summary className="cursor-pointer text-xs font-semibold text-ink-2">
              {t('drillPanel.handover')}
            </summary>
            <AuthoredText text={localText(run.handover)} />
          </details>
        </section>
      )}
      <RoutineSection run={run} />
      {isManual && run.decision === undefined && <Answer run={run} />}
      <ConditionsSection conditions={run.conditions} />
      {!showsCharts && <AvailabilityStrip />}
      <ActionsSection run={run} />
      {isManual && <HintsSection run={run} />}
    </>
  );
}

function Answer({ run }: { readonly run: DrillRunView }) {
  if (run.isPlannedWork) return null;
  return run.decision === undefined ? <DiagnosisSection run={run} /> : <DecisionSection run={run} />;
}

function TutorialSections({ run, step }: { readonly run: DrillRunView; readonly step: TutorialStep }) {
  const t = useTranslate();
  return (
    <>
      <Section title={t('drillPanel.briefing')}>
        <p>
          <DrillText text={run.briefing} />
        </p>
      </Section>
      {run.alert !== null && <IncidentSection run={run} />}
      <TutorialSteps run={run} step={step} />
      {run.needsSetting && <DiagnosisSection run={run} />}
      {run.actions.length > 0 && <ActionsSection run={run} />}
      {run.alert !== null && <HintsSection run={run} />}
    </>
  );
}

function PhaseText({ run }: { readonly run: DrillRunView }) {
  const t = useTranslate();
  const { elapsed } = useFormats();
  const { phase, holdLeftMs } = run;
  if (run.nextStep?.kind === 'begin') return t('tutorial.waiting');
  return {
    preparing: () => t('phase.preparing.help'),
    steady: () => t('phase.steady.help'),
    running: () =>
      t(
        run.isPlannedWork
          ? 'task.unfinished'
          : run.alert === null
            ? 'phase.running.help'
            : 'phase.running.alerted',
      ),
    holding: () =>
      holdLeftMs === 0
        ? t('phase.holding.complete')
        : t('phase.holding.help', { time: elapsed(Math.ceil((holdLeftMs ?? 0) / 1_000) * 1_000) }),
    debriefing: () => t('phase.debriefing.help'),
    finished: () => t('phase.finished.help'),
  }[phase]();
}

/** The briefing of planned work is its task. That of an incident closes when the alert arrives. */
function TaskSection({ run }: { readonly run: DrillRunView }) {
  const t = useTranslate();
  const briefing = (
    <p className="whitespace-pre-line">
      <DrillText text={run.briefing} />
    </p>
  );
  // In the other modes, the briefing would only repeat the task and the handover notes.
  const hasOwnBriefing = !run.unassisted && !run.isConcealed;
  return (
    <Section title={t('task.title')}>
      {run.isPlannedWork ? briefing : <p>{t(run.decision === undefined ? 'task.goal' : 'task.restore')}</p>}
      {hasOwnBriefing && !run.isPlannedWork && (
        <details className="mt-1" open={run.alert === null}>
          <summary className="cursor-pointer text-xs text-ink-2">{t('drillPanel.briefing')}</summary>
          {briefing}
        </details>
      )}
    </Section>
  );
}

/** By the part of the operator before the name of its script. */
const noticesByOperator = new Map<string | undefined, readonly LabelKey[]>([
  ['none', ['operatorNotice.none']],
  ['reference', ['operatorNotice.reference']],
  ['accepted', ['operatorNotice.accepted']],
  ['careless', ['operatorNotice.wrong']],
  ['wrong', ['operatorNotice.wrong']],
]);

/** Notices for runs in which a script or the autopilot acts, or that have no operator. */
function operatorNotices({
  operator,
  autopilot,
}: Pick<DrillRunView, 'operator' | 'autopilot'>): readonly LabelKey[] {
  const notices = noticesByOperator.get(operator.split(':')[0]) ?? [];
  return autopilot ? [...notices, 'operatorNotice.autopilot'] : notices;
}

/** Says that the run can no longer be passed, or that only the diagnosis is missing. */
function RunNotice({ run }: { readonly run: DrillRunView }) {
  const t = useTranslate();
  const localText = useLocalText();
  if (!isTimerRunning(run)) return null;
  if (run.failure !== null)
    return (
      <Banner tone="bad">
        <strong className="block font-semibold">{t('drillPanel.cannotPass')}</strong>
        {run.failureDetail === null ? (
          <ServerText text={run.failure} />
        ) : (
          <CodeText text={localText(run.failureDetail)} />
        )}
        {run.operator === 'person' && <span className="block text-xs">{t('drillPanel.cannotPassHelp')}</span>}
      </Banner>
    );
  if (run.diagnosisLeftMs === null) return null;
  return (
    <Banner tone="warn">
      {t(run.decision === undefined ? 'drillPanel.diagnosisMissing' : 'decision.missing')}{' '}
      {!run.isSelfPaced && (
        <span role="timer" className="font-semibold">
          {t('drillPanel.timeLeft', { time: stopwatch(run.diagnosisLeftMs) })}
        </span>
      )}
    </Banner>
  );
}
