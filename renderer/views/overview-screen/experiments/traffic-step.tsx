/** Stops the traffic, which checks that no acknowledged write was lost and needs a quorum. */
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { CommandError } from '../../shared/commands/command-error.tsx';
import { useCommand } from '../../shared/commands/use-command.ts';
import { VerdictSummary } from '../workload-verdict.tsx';

/** Give it the key of the latest failure, so that a verdict does not stay under a later one. */
export function TrafficStep() {
  const t = useTranslate();
  const workload = useSelect((state) => state.workload.view?.state);
  const isRepaired = useSelect(
    ({ ensemble: { view } }) => view !== null && view.health.working === view.health.total,
  );
  const stoppedAtMs = useSelect((state) => state.workload.view?.seconds.at(-1)?.atMs ?? 0);
  const { state, send } = useCommand('workload.stop');
  if (workload === 'off' && state.kind === 'done')
    return (
      <div className="w-full px-1.5 pb-1.5">
        <VerdictSummary verdict={state.value} atMs={stoppedAtMs} />
      </div>
    );
  const canStop = workload === 'stopping' || (workload === 'running' && isRepaired);
  return (
    <>
      {canStop && (
        <Button
          changes
          tone="quiet"
          unavailable={workload === 'stopping' ? t('workload.verifying') : null}
          onClick={() => void send({ permittedLosses: [] })}
        >
          {t('repair.stopTraffic')}
        </Button>
      )}
      <CommandError state={state} />
    </>
  );
}
