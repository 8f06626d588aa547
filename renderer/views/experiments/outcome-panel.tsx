/** The account of a failure, the answer to its experiment, and the next step of the repair. */

import { lazy, useRef, useState } from 'react';
import type { FailureExplanation } from '../../../cluster/api/history/explanations.ts';
import { useLocalize, useTranslate } from '../../i18n/language-context.tsx';
import { experiments } from '../../store/experiments.ts';
import type { ExperimentRun } from '../../store/frame.ts';
import { useSelect } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { DialogBoundary } from '../../ui/dialog.tsx';
import { ErrorBoundary } from '../../ui/error-boundary.tsx';
import { useFailures } from '../commands/use-failures.ts';
import { useNextStep } from '../next-step/use-next-step.ts';
import { IncidentOffer, selectHasOutageToDiagnose } from '../recovery/incident-offer.tsx';
import { FailureText } from '../text/failure-text.tsx';
import { AccountSummary } from './account-summary.tsx';
import { Introduction } from './introduction.tsx';
import { DismissButton, Neighbours, UndismissedLosses } from './other-failures.tsx';
import { RepairSection } from './repair-section.tsx';
import { StepThroughButton } from './step-through-button.tsx';
import { TrafficStep } from './traffic-step.tsx';
import type { ShownFailure } from './use-shown-failure.ts';

const AccountDetails = lazy(async () => ({
  default: (await import('./account-details.tsx')).AccountDetails,
}));

const noteStyle = 'w-full rounded-md bg-accent-soft px-2.5 py-1 text-xs';

export function OutcomePanel({ shown, experiment, onShow }: ShownFailure) {
  const failures = useFailures();
  const t = useTranslate();
  const localize = useLocalize();
  const step = useNextStep();
  const summary = shown?.account?.summary;
  const emptyTitle = experiment
    ? experiments[experiment.name].title
    : step
      ? 'outcome.unseen'
      : 'outcome.empty';
  const repairs = shown?.account?.events.filter(({ kind }) => kind === 'repair');
  return (
    <section
      aria-label={t('outcome.title')}
      className="@container flex min-h-0 min-w-0 grow flex-col rounded-lg border border-line bg-surface"
    >
      <header className="flex min-h-9 shrink-0 items-start justify-between gap-2 pr-1 pl-3">
        {/* Only the headline is announced to screen readers, because the figures change every second. */}
        <h2 aria-live="polite" className="py-1.75 text-[0.9375rem] leading-5.5 font-semibold wrap-anywhere">
          {shown === undefined ? t(emptyTitle) : localize(summary?.headline ?? shown.sentences[0] ?? '')}
        </h2>
        {shown !== undefined && <Neighbours failures={failures} shown={shown} onShow={onShow} />}
      </header>
      <ErrorBoundary>
        <div
          key={shown?.id}
          className="flex min-h-0 grow flex-col gap-1.5 overflow-y-auto px-3 pb-0.5 wrap-anywhere *:shrink-0"
        >
          {summary !== undefined && (
            <AccountSummary summary={summary} isByAutopilot={repairs?.at(-1)?.by === 'autopilot'} />
          )}
          <UndismissedLosses
            failures={failures.filter((other) => other !== shown).reverse()}
            onShow={onShow}
          />
          {experiment !== null && <Lesson experiment={experiment} failure={shown} />}
          {shown !== undefined && <Links failures={failures} shown={shown} />}
          {shown === undefined && experiment === null && step === null && <Introduction />}
        </div>
        {step !== null && <RepairSection step={step} />}
        {step === null && (
          <div className="max-h-1/2 shrink-0 overflow-y-auto border-t border-line px-3 py-1.5 empty:hidden">
            <TrafficStep key={failures.at(-1)?.id} />
          </div>
        )}
      </ErrorBoundary>
    </section>
  );
}

function Links(props: {
  readonly failures: readonly FailureExplanation[];
  readonly shown: FailureExplanation;
}) {
  const t = useTranslate();
  const { failures, shown } = props;
  const button = useRef<HTMLButtonElement>(null);
  const [isOpen, setOpen] = useState(false);
  const close = () => setOpen(false);
  const hasOutage = useSelect(selectHasOutageToDiagnose);
  return (
    <div className="-mx-1.5 -mt-1 flex flex-wrap items-start [&_button]:border-transparent [&_button]:px-1.5 [&_button]:text-xs [&_button]:text-accent">
      <Button ref={button} onClick={() => setOpen(true)}>
        {t('account.details')}
      </Button>
      <StepThroughButton run={null} failures={failures} first={shown.id} />
      {shown.account?.hasUndismissedLoss && <DismissButton failure={shown} />}
      {hasOutage && <IncidentOffer isCompact />}
      {isOpen && (
        <DialogBoundary onClose={close}>
          <AccountDetails failure={shown} returnTo={button} onClose={close} />
        </DialogBoundary>
      )}
    </div>
  );
}

/** What to watch for, and then the answer to the experiment's question. */
function Lesson({
  experiment,
  failure,
}: {
  readonly experiment: ExperimentRun;
  readonly failure: FailureExplanation | undefined;
}) {
  const t = useTranslate();
  const localize = useLocalize();
  const isRepaired = failure?.marks?.some(({ kind }) => kind === 'repair') || failure?.isOver;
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
