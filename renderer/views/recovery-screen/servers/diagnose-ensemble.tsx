/** Opens an incident on the servers of the local ZooKeeper ensemble, as a connection does on its hosts. */

import { Stethoscope } from 'lucide-react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { incidentRoute } from '../../incidents-screen/use-incident.ts';
import { CommandError } from '../../shared/commands/command-error.tsx';
import { useCommand } from '../../shared/commands/use-command.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';

/** `isCompact` leaves out the frame and the explanation. */
export function DiagnoseEnsemble({
  sources,
  isCompact,
}: {
  readonly sources: string[];
  readonly isCompact: boolean;
}) {
  const t = useTranslate();
  const { navigate } = useOperations();
  const isDrill = useSelect((state) => state.run.facts?.purpose === 'drill');
  const { state, send } = useCommand('incident.collect');
  // The command continues an unfinished incident of these servers.
  const diagnose = async () => {
    const opened = await send({ key: '', id: null, sources, sudo: false, connection: null });
    if (opened.ok) navigate(incidentRoute(opened.value.id));
  };
  return (
    <div
      className={
        isCompact
          ? undefined
          : 'flex flex-wrap items-center gap-x-3 gap-y-1 rounded-lg border border-line bg-surface px-3 py-2'
      }
    >
      <Button
        tone={isDrill || isCompact ? 'quiet' : 'primary'}
        icon={<Stethoscope size="0.875rem" aria-hidden />}
        disabled={state.kind === 'running'}
        onClick={() => void diagnose()}
      >
        {t('incident.diagnoseOutage')}
      </Button>
      <p hidden={isCompact} className="min-w-0 grow basis-48 text-ink-2">
        {t(isDrill ? 'recovery.incident.inDrill' : 'recovery.incident')}
      </p>
      <CommandError state={state} />
    </div>
  );
}
