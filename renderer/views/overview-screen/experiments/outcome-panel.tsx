/** The account of a failure, the answer to its experiment, and the next step of the repair. */

import { useState } from 'react';
import type { FailureAccount } from '#api/history/accounts.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { experiments } from '#renderer/store/experiments.ts';
import type { ExperimentRun } from '#renderer/store/frame.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { IncidentOffer, selectHasOutageToDiagnose } from '../../recovery-screen/incident-offer.tsx';
import { AccountDetails } from '../../shared/account/account-details.tsx';
import { AccountFrame, AccountLinks } from '../../shared/account/account-frame.tsx';
import { AccountSummary } from '../../shared/account/account-summary.tsx';
import { useFailures } from '../../shared/commands/use-failures.ts';
import { useNextStep } from '../../shared/next-step/use-next-step.ts';
import { SaveDrillButton } from '../../shared/save-drill/save-drill-button.tsx';
import { FailureText } from '../../shared/text/failure-text.tsx';
import type { FailureTimeline } from '../../shared/timeline/use-timeline.ts';
import { CourseLink } from './course-link.tsx';
import { Introduction, isIntroduction } from './introduction.tsx';
import { LostWritesButton } from './lost-writes-button.tsx';
import { DismissButton, Neighbours, UndismissedLosses } from './other-failures.tsx';
import { RepairSection } from './repair-section.tsx';
import { StepThroughButton } from './step-through-button.tsx';
import { TrafficStep } from './traffic-step.tsx';
import { periodOf, type ShownFailure } from './use-shown-failure.ts';

const noteStyle = 'w-full rounded-md bg-accent-soft px-2 py-0.5 text-xs leading-4';

export function OutcomePanel(props: {
  readonly account: ShownFailure;
  readonly fitted: FailureTimeline;
  /** The screen around it has the actions. */
  readonly isReadOnly?: boolean;
}) {
  const { shown, experiment, onShow } = props.account;
  const failures = useFailures();
  const t = useTranslate();
  const localize = useLocalize();
  const step = useNextStep();
  const hasOutage = useSelect(selectHasOutageToDiagnose);
  const [detailed, setDetailed] = useState<number | null>(null);
  const isDetailed = detailed === shown?.id;
  const opening = shown?.account.summary.opening;
  const emptyTitle = experiment
    ? experiments[experiment.name].title
    : step
      ? 'outcome.unseen'
      : 'outcome.empty';
  const lesson = experiment !== null && <Lesson experiment={experiment} failure={shown} />;
  const footer = (
    <>
      <AccountLinks>
        {shown !== undefined && (
          <>
            {Boolean(shown.account.summary.writesLost.count) && <LostWritesButton failure={shown.id} />}
            <Button aria-expanded={isDetailed} onClick={() => setDetailed(isDetailed ? null : shown.id)}>
              {t('account.details')}
            </Button>
            <StepThroughButton run={null} failures={failures} first={shown.id} />
            {shown.account.endedAtMs !== null && <SaveDrillButton failure={shown.id} />}
            {shown.account.hasUndismissedLoss && <DismissButton failure={shown} />}
            {hasOutage && <IncidentOffer isCompact />}
          </>
        )}
        <CourseLink />
        {step === null && <TrafficStep key={failures.at(-1)?.id} />}
      </AccountLinks>
      {step !== null && <RepairSection step={step} />}
    </>
  );
  return (
    <AccountFrame
      headline={opening === undefined ? t(emptyTitle) : localize(opening.headline)}
      severity={opening?.severity}
      aside={shown !== undefined && <Neighbours failures={failures} shown={shown} onShow={onShow} />}
      isEmpty={shown === undefined}
      footer={!props.isReadOnly && footer}
    >
      {shown !== undefined && (
        <AccountSummary
          summary={shown.account.summary}
          lanes={props.fitted.lanes}
          period={periodOf(shown, failures)}
          endedAtMs={shown.account.endedAtMs}
        >
          {lesson}
        </AccountSummary>
      )}
      <UndismissedLosses failures={failures.filter((other) => other !== shown).reverse()} onShow={onShow} />
      {shown === undefined && lesson}
      {shown !== undefined && isDetailed && (
        <AccountDetails failure={shown} period={periodOf(shown, failures)} />
      )}
      {isIntroduction(props.account, step) && <Introduction />}
    </AccountFrame>
  );
}

/** What to watch for, and then the answer to the experiment's question. */
function Lesson({
  experiment,
  failure,
}: {
  readonly experiment: ExperimentRun;
  readonly failure: FailureAccount | undefined;
}) {
  const t = useTranslate();
  const localize = useLocalize();
  const isRepaired =
    failure !== undefined &&
    (failure.account.endedAtMs !== null || failure.account.events.some(({ kind }) => kind === 'repair'));
  if (failure?.answer === undefined) return isRepaired ? null : <WatchFor experiment={experiment} />;
  return (
    <p className={noteStyle}>
      <span className="font-semibold">{t(experiments[experiment.name].question)}</span>{' '}
      {localize(failure.answer)}
    </p>
  );
}

function WatchFor({ experiment: { name, stage } }: { readonly experiment: ExperimentRun }) {
  const t = useTranslate();
  if (stage.kind === 'failed' || stage.kind === 'cancelled')
    return (
      <div role="alert" className="text-bad">
        {stage.kind === 'failed' ? <FailureText failure={stage.failure} /> : t('experiment.cancelled')}
      </div>
    );
  return (
    <p role="status" className={noteStyle}>
      {stage.kind === 'starting' && <span className="block font-semibold">{t('experiment.starting')}</span>}
      {t(experiments[name].watch)}
    </p>
  );
}
