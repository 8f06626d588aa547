/** What to watch for in an experiment, the explanation of the latest failure, and the next step of its repair. */

import { lazy, Suspense, useState } from 'react';
import type { FailureExplanation } from '../../../cluster/api/history/explanations.ts';
import { useLocalize, useTranslate } from '../../i18n/language-context.tsx';
import { experiments } from '../../store/experiments.ts';
import type { ExperimentRun } from '../../store/frame.ts';
import { useSelect } from '../../store/store-context.tsx';
import { Panel } from '../../ui/panel.tsx';
import { FailureText } from '../failure-text.tsx';
import { useNextStep } from '../next-step/use-next-step.ts';
import { useAge } from '../use-age.ts';
import { useFailures } from '../use-failures.ts';
import { AccountDetails, Answers, Outstanding } from './account-view.tsx';
import { DismissButton, Neighbours, OtherFailures, UndismissedLosses } from './other-failures.tsx';
import { RepairSection } from './repair-section.tsx';
import { StepThroughButton } from './step-through-button.tsx';
import { TrafficStep } from './traffic-step.tsx';

/** Loaded lazily because it includes the chart library. */
const FailureChart = lazy(async () => ({ default: (await import('./failure-chart.tsx')).FailureChart }));

const noteStyle = 'w-full rounded-md bg-accent-soft px-2.5 py-1.5 text-xs';

/** Beside the details, the panel appears only with a failure, and the workload's own panel controls the traffic. */
export function OutcomePanel({ isBrief }: { readonly isBrief: boolean }) {
  const [choice, setChoice] = useState<{ id: number; latest: number | undefined } | null>(null);
  const step = useNextStep();
  const t = useTranslate();
  const ageOf = useAge();
  const failures = useFailures();
  const lastRun = useSelect((state) => state.frame.experiment);
  // If a failure is still active when an experiment starts, the injected fault may be recorded as part of it.
  const sinceRun = failures.filter(
    ({ atMs, lastCauseAtMs = atMs }) => lastCauseAtMs >= (lastRun?.startedAtMs ?? 0),
  );
  // A second failure is not the experiment's.
  const experiment = sinceRun.length > 1 || isBrief ? null : lastRun;
  const latest = (experiment === null ? failures : sinceRun).at(-1);
  if (isBrief && latest === undefined && step === null) return null;
  // A new failure replaces the one that the user has chosen.
  const shown = failures.find(({ id }) => id === choice?.id && choice.latest === latest?.id) ?? latest;
  const others = {
    failures: failures.filter((failure) => failure !== shown).reverse(),
    onShow: (id: number) => setChoice({ id, latest: latest?.id }),
  };
  // The experiment on locks affects none of the workload's clients, and its answer needs the space.
  const hasChart = !isBrief && !(experiment?.name === 'cutLockHolder' && shown === latest);
  const aside = shown && (
    <div className="flex min-w-0 items-center gap-1 text-xs">
      {!isBrief && <span className="mr-1 truncate text-ink-3">{ageOf(shown.atMs)}</span>}
      <Neighbours failures={failures} shown={shown} onShow={others.onShow} />
      {!isBrief && <StepThroughButton run={null} failures={failures} first={shown.id} />}
    </div>
  );
  return (
    <Panel
      title={t('outcome.title')}
      aside={aside}
      className={isBrief ? 'max-h-1/2 shrink-0 text-xs' : 'grow'}
    >
      <div
        key={shown?.id}
        className="flex min-h-0 grow flex-col gap-2 overflow-y-auto px-3 pb-3 wrap-anywhere *:shrink-0"
      >
        <UndismissedLosses {...others} />
        {experiment === null && shown === undefined && (
          <p className="text-ink-2">{t(step === null ? 'outcome.empty' : 'outcome.unseen')}</p>
        )}
        {shown !== undefined && <Answers failure={shown} />}
        {shown !== undefined && <Outstanding failure={shown} />}
        <Suspense>{shown !== undefined && hasChart && <FailureChart failure={shown} />}</Suspense>
        {experiment !== null && shown === latest && <Lesson experiment={experiment} failure={latest} />}
        {shown?.account !== undefined && <AccountDetails account={shown.account} />}
        {shown !== undefined && isBrief && (
          <StepThroughButton run={null} failures={failures} first={shown.id} />
        )}
        {shown?.account?.hasUndismissedLoss && <DismissButton failure={shown} />}
        <OtherFailures {...others} />
      </div>
      {step !== null && <RepairSection step={step} />}
      {step === null && !isBrief && (
        <div className="max-h-1/2 shrink-0 overflow-y-auto border-t border-line px-3 py-1.5 empty:hidden">
          <TrafficStep key={latest?.id} />
        </div>
      )}
    </Panel>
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
