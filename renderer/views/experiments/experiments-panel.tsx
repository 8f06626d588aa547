/** The experiments of the Overview, each of which starts with one click. */

import { HardDrive, LockKeyhole, type LucideIcon, PowerOff, Skull, Snail, Split } from 'lucide-react';
import { lazy, useRef, useState } from 'react';
import type { EnsembleView } from '../../../cluster/api/ensemble/ensemble.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import { experimentObstacle, experiments, offeredExperiments } from '../../store/experiments.ts';
import type { ExperimentName } from '../../store/frame.ts';
import { useSelect } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { DialogBoundary } from '../../ui/dialog.tsx';
import { Panel } from '../../ui/panel.tsx';
import { useActiveFaults } from '../frame/use-active-faults.ts';
import { SampleData } from './sample-data.tsx';
import { useRunExperiment } from './use-run-experiment.ts';

const FaultDialog = lazy(async () => ({ default: (await import('./fault-dialog.tsx')).FaultDialog }));

const icons: Readonly<Record<ExperimentName, LucideIcon>> = {
  killLeader: Skull,
  isolateLeader: Split,
  loseQuorum: PowerOff,
  slowDisk: HardDrive,
  slowLink: Snail,
  cutLockHolder: LockKeyhole,
};

export function ExperimentsPanel({ ensemble }: { readonly ensemble: EnsembleView }) {
  const t = useTranslate();
  const run = useRunExperiment();
  const hasFaults = useActiveFaults().faults.length > 0;
  const isBusy = useSelect(
    ({ frame, workload: { view } }) =>
      frame.experiment?.stage.kind === 'starting' || view?.state === 'starting' || view?.state === 'stopping',
  );
  const commonObstacle = isBusy ? 'experiment.busy' : hasFaults ? 'experiment.repairFirst' : null;
  // The experiments cannot start during a failure, whose account needs their space.
  const isCollapsed = hasFaults || ensemble.health.working < ensemble.health.total;
  const moreButton = useRef<HTMLButtonElement>(null);
  const [isChoosing, setChoosing] = useState(false);
  const close = () => setChoosing(false);
  const links = (
    <div className="flex min-w-0 items-center gap-2">
      <SampleData />
      <Button ref={moreButton} tone="quiet" className="text-accent!" onClick={() => setChoosing(true)}>
        {t('experiment.moreFaults')}
      </Button>
      {isChoosing && (
        <DialogBoundary onClose={close}>
          <FaultDialog returnTo={moreButton} onClose={close} />
        </DialogBoundary>
      )}
    </div>
  );
  return (
    <Panel title={t('experiment.title')} aside={links} className="shrink-0">
      <div hidden={isCollapsed} className="grid grid-cols-2 gap-2 px-3 pb-3 @3xl:grid-cols-5">
        {offeredExperiments(ensemble).map((name) => {
          const Icon = icons[name];
          const obstacle = commonObstacle ?? experimentObstacle(name, ensemble);
          return (
            <Button
              key={name}
              changes
              unavailable={obstacle && t(obstacle)}
              icon={<Icon size="1.125rem" className="shrink-0 text-accent" aria-hidden />}
              className="h-auto! justify-start! gap-2! px-2! py-1.5 text-left whitespace-normal!"
              onClick={() => void run(name)}
            >
              <span>
                <span className="block font-semibold">{t(experiments[name].title)}</span>{' '}
                <span className="block text-xs font-normal text-ink-2">{t(experiments[name].question)}</span>
              </span>
            </Button>
          );
        })}
      </div>
    </Panel>
  );
}
