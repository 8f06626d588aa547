/** The buttons that start the experiments: their questions on the first screen, and their short titles afterwards. */
import { ChevronRight } from 'lucide-react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { experimentObstacle, experiments, offeredExperiments } from '#renderer/store/experiments.ts';
import { selectEnsemble } from '#renderer/store/selectors.ts';
import type { AppState } from '#renderer/store/state.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { useActiveFaults } from '../../frame/use-active-faults.ts';
import { useMeanings } from '../../shared/text/term.tsx';
import { useRunExperiment } from './use-run-experiment.ts';
import { useShownFailure } from './use-shown-failure.ts';

export function selectIsTrafficBusy({ frame, workload: { view } }: AppState): boolean {
  return (
    frame.experiment?.stage.kind === 'starting' || view?.state === 'starting' || view?.state === 'stopping'
  );
}

/** The first experiment is the most important one. */
export function QuestionButtons() {
  const meaningsOf = useMeanings();
  return (
    <div className="flex flex-col gap-1">
      {useOffers().map(({ name, title, question, control }, index) => (
        <Button
          key={name}
          {...control}
          tone={index === 0 ? 'primary' : 'plain'}
          hint={meaningsOf(`${title} ${question}`)}
          className={classNames('h-auto! min-h-7 text-left whitespace-normal!', index === 0 && 'py-1.5')}
        >
          <span className={classNames('flex grow gap-x-2', index === 0 ? 'flex-col' : 'items-baseline')}>
            <span
              className={classNames('font-semibold', index === 0 ? 'text-md' : 'w-2/5 min-w-fit shrink-0')}
            >
              {title}
            </span>{' '}
            <span className={classNames('font-normal', index > 0 && 'text-ink-2')}>{question}</span>
          </span>
          <ChevronRight size="1rem" className="shrink-0" aria-hidden />
        </Button>
      ))}
    </div>
  );
}

export function TitleButtons() {
  const running = useRunningExperiment();
  return useOffers().map(({ name, title, question, control }) => (
    <Button
      key={name}
      {...control}
      hint={question}
      aria-current={name === running || undefined}
      className={classNames(
        'px-1.5! text-xs!',
        name === running && 'border-accent! bg-accent-soft! text-accent! opacity-100!',
      )}
    >
      {title}
    </Button>
  ));
}

function useOffers() {
  const t = useTranslate();
  const run = useRunExperiment();
  const ensemble = useSelect(selectEnsemble);
  const isBusy = useSelect(selectIsTrafficBusy);
  const hasFaults = useActiveFaults().faults.length > 0;
  if (ensemble === null) return [];
  const commonObstacle = isBusy ? 'experiment.busy' : hasFaults ? 'experiment.repairFirst' : null;
  return offeredExperiments(ensemble).map((name) => {
    const obstacle = commonObstacle ?? experimentObstacle(name, ensemble);
    return {
      name,
      title: t(experiments[name].title),
      question: t(experiments[name].question),
      control: {
        'data-experiment': name,
        changes: true,
        unavailable: obstacle && t(obstacle),
        onClick: () => void run(name),
      },
    };
  });
}

/** The faults of one experiment are injected within this time. */
const injectionMsMax = 3_000;

/** An experiment runs until its failure is over, or until another fault becomes a part of that. */
function useRunningExperiment() {
  const { experiment, shown } = useShownFailure();
  if (experiment === null || experiment.stage.kind === 'failed' || experiment.stage.kind === 'cancelled')
    return null;
  const [first = 0, ...later] = (shown?.account.events ?? []).flatMap(({ kind, atMs }) =>
    kind === 'cause' && atMs >= experiment.startedAtMs ? atMs : [],
  );
  const isOver = shown !== undefined && shown.account.endedAtMs !== null;
  return isOver || later.some((atMs) => atMs - first > injectionMsMax) ? null : experiment.name;
}
