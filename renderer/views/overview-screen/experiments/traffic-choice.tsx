/** Chooses the workload that runs during an experiment. A running workload is replaced at once. */
import { SlidersHorizontal } from 'lucide-react';
import { useState } from 'react';
import { isApplication } from '#api/workload/applications.ts';
import { type WorkloadProfile, workloadProfile } from '#api/workload/workload.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectTraffic } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { useBlocked } from '#renderer/ui/blocked.tsx';
import { IconButton } from '#renderer/ui/button.tsx';
import { Select } from '#renderer/ui/field.tsx';
import { Popover } from '#renderer/ui/popover.tsx';
import { CommandError } from '../../shared/commands/command-error.tsx';
import type { CommandState } from '../../shared/commands/use-command.ts';
import { useLightTraffic } from '../../shared/commands/use-light-traffic.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { JarDownload, profiles } from '../workload-form.tsx';
import { selectIsTrafficBusy } from './experiment-buttons.tsx';

export function TrafficChoice() {
  const t = useTranslate();
  const { dispatch } = useOperations();
  const startTraffic = useLightTraffic();
  const isBlocked = useBlocked() !== null;
  const isBusy = useSelect(selectIsTrafficBusy);
  const profile = useSelect(selectTraffic);
  const isRunning = useSelect(({ workload }) => workload.view?.state === 'running');
  const [state, setState] = useState<CommandState<null>>({ kind: 'idle' });
  async function choose(traffic: WorkloadProfile): Promise<void> {
    dispatch({ kind: 'frame.changed', change: { traffic } });
    // An application may first need its download, so it starts with the next experiment.
    const failure = isRunning && !isApplication(traffic) ? await startTraffic() : null;
    setState(failure === null ? { kind: 'idle' } : { kind: 'failed', failure });
  }
  return (
    <>
      <Popover
        label={t('experiment.traffic')}
        align="end"
        trigger={
          <IconButton label={t('experiment.chooseTraffic')}>
            <SlidersHorizontal size="0.875rem" aria-hidden />
          </IconButton>
        }
      >
        {/* biome-ignore lint/a11y/noLabelWithoutControl: `Select` renders the control. */}
        <label className="flex items-center gap-2 font-medium">
          {t('experiment.traffic')}
          <Select
            value={profile}
            disabled={isBusy || isBlocked}
            onChange={({ target }) => void choose(workloadProfile.parse(target.value))}
          >
            {workloadProfile.options.map((name) => (
              <option key={name} value={name}>
                {t(profiles[name].label)}
              </option>
            ))}
          </Select>
        </label>
        <p className="mt-2 text-ink-2">{t(profiles[profile].help)}</p>
      </Popover>
      <div className="order-last w-full empty:hidden">
        {isApplication(profile) && <JarDownload key={profile} profile={profile} />}
        <CommandError state={state} className="px-1.5 text-xs" />
      </div>
    </>
  );
}
