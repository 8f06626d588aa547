/** What to watch for in an experiment, the explanation of the latest failure, and the next step of its repair. */
import { lazy, Suspense } from 'react';
import type { FailureExplanation } from '../../../cluster/api/history/explanations.ts';
import { useLocalize, useTranslate } from '../../i18n/language-context.tsx';
import { experiments } from '../../store/experiments.ts';
import type { ExperimentRun } from '../../store/frame.ts';
import { useSelect } from '../../store/store-context.tsx';
import { Panel } from '../../ui/panel.tsx';
import { FailureText } from '../failure-text.tsx';
import { useNextStep } from '../next-step/use-next-step.ts';
import { useAge } from '../use-age.ts';
import { RepairSection } from './repair-section.tsx';
import { StepThroughButton } from './step-through-button.tsx';
import { TrafficStep } from './traffic-step.tsx';
import { useFailures } from './use-failures.ts';

/** Loaded lazily because it includes the chart library. */
const FailureChart = lazy(async () => ({ default: (await import('./failure-chart.tsx')).FailureChart }));

const noteStyle = 'w-full rounded-md bg-accent-soft px-2.5 py-1.5 text-xs';

/** Beside the details, the panel appears only with a failure, and the workload's own panel controls the traffic. */
export function OutcomePanel({ isBrief }: { readonly isBrief: boolean }) {
  const localize = useLocalize();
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
  const isRepaired = latest?.marks?.some(({ kind }) => kind === 'repair') === true || latest?.isOver;
  return (
    <Panel
      title={t('outcome.title')}
      aside={latest && <span className="text-xs text-ink-3">{ageOf(latest.atMs)}</span>}
      className={isBrief ? 'max-h-1/2 shrink-0 text-xs' : 'grow'}
    >
      <div className="flex min-h-0 grow flex-col items-start gap-2 overflow-y-auto px-3 pb-3 *:shrink-0">
        {experiment !== null && latest?.answer !== undefined ? (
          <p className={noteStyle}>
            <span className="font-semibold">{t(experiments[experiment.name].question)}</span>{' '}
            {localize(latest.answer)}
          </p>
        ) : (
          experiment !== null && !isRepaired && <WatchFor experiment={experiment} />
        )}
        {experiment === null && latest === undefined && (
          <p className="text-ink-2">{t(step === null ? 'outcome.empty' : 'outcome.unseen')}</p>
        )}
        {latest !== undefined && <Sentences failure={latest} hasChart={!isBrief} />}
        <div className="flex flex-wrap items-start gap-2 [&>section]:w-full">
          {latest !== undefined && <StepThroughButton run={null} failures={failures} />}
          {!isBrief && step === null && <TrafficStep key={latest?.id} />}
        </div>
      </div>
      {step !== null && <RepairSection step={step} />}
    </Panel>
  );
}

/** Only the cause is announced to screen readers, because the figures change every second. */
function Sentences({
  failure,
  hasChart,
}: {
  readonly failure: FailureExplanation;
  readonly hasChart: boolean;
}) {
  const localize = useLocalize();
  const { sentences, state, recovery = [] } = failure;
  const [cause = '', service = '', clients = ''] = sentences;
  return (
    <div className="flex w-full flex-col gap-1">
      <p role="status" className="font-semibold">
        {localize(cause)}
      </p>
      <p>
        {localize(service)} {state !== undefined && localize(state)}
      </p>
      {recovery.length > 0 && <p>{recovery.map((sentence) => localize(sentence)).join(' ')}</p>}
      <p>{localize(clients)}</p>
      <Suspense>{hasChart && <FailureChart failure={failure} />}</Suspense>
    </div>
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
