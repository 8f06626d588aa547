/** The experiments of the Overview, each of which starts with one click, with their traffic and recovery mode. */

import { lazy, useRef, useState } from 'react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { experimentObstacle, experiments, offeredExperiments } from '#renderer/store/experiments.ts';
import { selectEnsemble } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { DialogBoundary } from '#renderer/ui/dialog.tsx';
import { ModeSwitch } from '../../frame/mode-switch.tsx';
import { useActiveFaults } from '../../frame/use-active-faults.ts';
import { CommandError } from '../../shared/commands/command-error.tsx';
import { useCommand } from '../../shared/commands/use-command.ts';
import { TrafficChoice } from './traffic-choice.tsx';
import { useRunExperiment } from './use-run-experiment.ts';
import { useShownFailure } from './use-shown-failure.ts';

const FaultDialog = lazy(async () => ({ default: (await import('./fault-dialog.tsx')).FaultDialog }));

export function ExperimentsBar() {
  const t = useTranslate();
  const setting = useCommand('autopilot.set');
  const moreButton = useRef<HTMLButtonElement>(null);
  const [isChoosing, setChoosing] = useState(false);
  const close = () => setChoosing(false);
  const isBusy = useSelect(
    ({ frame, workload: { view } }) =>
      frame.experiment?.stage.kind === 'starting' || view?.state === 'starting' || view?.state === 'stopping',
  );
  return (
    <section
      aria-label={t('experiment.title')}
      className="flex min-h-10 shrink-0 flex-wrap items-center gap-1 rounded-lg border border-line bg-surface px-1.5 py-1"
    >
      <Experiments isBusy={isBusy} />
      <Button
        ref={moreButton}
        tone="quiet"
        className="mr-auto px-1.5! text-xs!"
        onClick={() => setChoosing(true)}
      >
        {t('experiment.moreFaults')}
      </Button>
      {isChoosing && (
        <DialogBoundary onClose={close}>
          <FaultDialog returnTo={moreButton} onClose={close} />
        </DialogBoundary>
      )}
      <TrafficChoice isBusy={isBusy} />
      <div className="ml-1.5 flex items-center gap-1.5">
        <span aria-hidden className="text-xs text-ink-3">
          {t('experiment.repair')}
        </span>
        <ModeSwitch setting={setting} />
      </div>
      <CommandError state={setting.state} className="w-full px-1.5 text-xs" />
    </section>
  );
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

function Experiments({ isBusy }: { readonly isBusy: boolean }) {
  const t = useTranslate();
  const run = useRunExperiment();
  const ensemble = useSelect(selectEnsemble);
  const hasFaults = useActiveFaults().faults.length > 0;
  const last = useRunningExperiment();
  if (ensemble === null) return null;
  const commonObstacle = isBusy ? 'experiment.busy' : hasFaults ? 'experiment.repairFirst' : null;
  return offeredExperiments(ensemble).map((name) => {
    const obstacle = commonObstacle ?? experimentObstacle(name, ensemble);
    return (
      <Button
        key={name}
        changes
        unavailable={obstacle && t(obstacle)}
        aria-current={name === last || undefined}
        className={classNames(
          'px-2! text-xs!',
          name === last && 'border-accent! bg-accent-soft! text-accent! opacity-100!',
        )}
        onClick={() => void run(name)}
      >
        {t(experiments[name].title)}
      </Button>
    );
  });
}
