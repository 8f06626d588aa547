/** The manual steps that end a failure. They follow from the ensemble's state, whatever caused it. */
import { HeartPulse, Play, Square, StepForward } from 'lucide-react';
import type { EnsembleView } from '../../../cluster/api/ensemble.ts';
import { termText } from '../../../cluster/i18n/message.ts';
import { useLocalize, useTranslate } from '../../i18n/language-context.tsx';
import { useSelect } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { CommandButton } from '../command-button.tsx';
import { CommandError } from '../command-error.tsx';
import { memberOperationKeys } from '../frame/operation-titles.ts';
import { useActiveFaults } from '../frame/use-active-faults.ts';
import { useOperations } from '../operations-context.tsx';
import { VerdictSummary } from '../overview/workload-verdict.tsx';
import { useCommand } from '../use-command.ts';

const processFaults: ReadonlySet<string> = new Set(['kill', 'stop', 'pause']);

export function RepairSteps({ ensemble }: { readonly ensemble: EnsembleView }) {
  const t = useTranslate();
  const localize = useLocalize();
  const { operateMember } = useOperations();
  const faults = useActiveFaults().faults.filter(({ request }) => !processFaults.has(request.fault.kind));
  const operations = ensemble.members.flatMap(({ id, standing, process: { kind } }) => {
    const canStart =
      (kind === 'stopped' || kind === 'crashed') && standing !== 'lost' && standing !== 'making';
    if (!canStart && kind !== 'paused') return [];
    return { id, operation: canStart ? 'start' : 'resume', Icon: canStart ? Play : StepForward } as const;
  });
  if (faults.length === 0 && operations.length === 0) return null;
  return (
    <section aria-label={t('repair.title')} className="w-full border-t border-line pt-2">
      <h3 className="font-semibold">{t('repair.title')}</h3>
      <div className="mt-1.5 flex flex-wrap gap-2">
        {operations.map(({ id, operation, Icon }) => (
          <Button
            key={id}
            changes
            tone="primary"
            icon={<Icon size="0.875rem" aria-hidden />}
            onClick={() => operateMember(operation, id)}
          >
            {t(memberOperationKeys[operation], { member: id })}
          </Button>
        ))}
        {faults.map(({ id, request }) => (
          <CommandButton
            key={id}
            name="fault.heal"
            input={{ id }}
            tone="primary"
            icon={<HeartPulse size="0.875rem" aria-hidden />}
          >
            {t('repair.heal', { fault: localize(termText(request.fault.kind)) })}
          </CommandButton>
        ))}
      </div>
    </section>
  );
}

/** Stopping the traffic checks that no acknowledged write was lost, which needs a quorum. */
export function TrafficStep() {
  const t = useTranslate();
  const workload = useSelect((state) => state.workload.view?.state);
  const isRepaired = useSelect(
    ({ ensemble: { view } }) => view !== null && view.health.working === view.health.total,
  );
  const stoppedAtMs = useSelect((state) => state.workload.view?.seconds.at(-1)?.atMs ?? 0);
  const { state, send } = useCommand('workload.stop');
  if (workload === 'off' && state.kind === 'done')
    return <VerdictSummary verdict={state.value} atMs={stoppedAtMs} />;
  const canStop = workload === 'stopping' || (workload === 'running' && isRepaired);
  return (
    <>
      {canStop && (
        <Button
          changes
          unavailable={workload === 'stopping' ? t('workload.verifying') : null}
          icon={<Square size="0.75rem" aria-hidden />}
          onClick={() => void send({ cuts: [] })}
        >
          {t('repair.stopTraffic')}
        </Button>
      )}
      <CommandError state={state} />
    </>
  );
}
