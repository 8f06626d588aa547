/** What to watch for in an experiment, the explanation of the latest failure, and the steps that repair it. */
import type { EnsembleView } from '../../../cluster/api/ensemble.ts';
import type { FailureExplanation } from '../../../cluster/api/explanations.ts';
import { useLocalize, useTranslate } from '../../i18n/language-context.tsx';
import { experiments } from '../../store/experiments.ts';
import type { ExperimentRun } from '../../store/frame.ts';
import { useSelect } from '../../store/store-context.tsx';
import { Panel } from '../../ui/panel.tsx';
import { FailureText } from '../failure-text.tsx';
import { useAge } from '../use-age.ts';
import { RepairSteps, TrafficStep } from './repair-steps.tsx';
import { StepThroughButton } from './step-through-button.tsx';
import { useFailures } from './use-failures.ts';

/** Beside the details, the panel appears only with a failure, and the workload's own panel controls the traffic. */
export function OutcomePanel({
  ensemble,
  isBrief,
}: {
  readonly ensemble: EnsembleView;
  readonly isBrief: boolean;
}) {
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
  if (isBrief && latest === undefined) return null;
  return (
    <Panel
      title={t('outcome.title')}
      aside={latest && <span className="text-xs text-ink-3">{ageOf(latest.atMs)}</span>}
      className={isBrief ? 'max-h-1/2 shrink-0 text-xs' : 'grow'}
    >
      <div className="flex min-h-0 flex-col items-start gap-2 overflow-y-auto px-3 pb-3 *:shrink-0">
        {experiment !== null && !latest?.isOver && <WatchFor experiment={experiment} />}
        {experiment === null && latest === undefined && <p className="text-ink-2">{t('outcome.empty')}</p>}
        {latest !== undefined && <Sentences failure={latest} />}
        {latest !== undefined && <StepThroughButton run={null} failures={failures} />}
        {!isBrief && <RepairSteps ensemble={ensemble} />}
        {!isBrief && <TrafficStep />}
      </div>
    </Panel>
  );
}

/** Only the cause is announced to screen readers, because the figures change every second. */
function Sentences({ failure }: { readonly failure: FailureExplanation }) {
  const localize = useLocalize();
  const [cause, service, clients] = failure.sentences.map((sentence) => localize(sentence));
  return (
    <div className="flex flex-col gap-1">
      <p role="status" className="font-semibold">
        {cause}
      </p>
      <p>{service}</p>
      <p>{clients}</p>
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
    <p role="status" className="w-full rounded-md bg-accent-soft px-2.5 py-1.5 text-xs">
      {stage.kind === 'starting' && <span className="block font-semibold">{t('experiment.starting')}</span>}
      {t(experiments[name].watch)}
    </p>
  );
}
