/** Runs the doctor in an unassisted drill, and shows its findings in a dialog. */

import { Stethoscope } from 'lucide-react';
import type { CommandOutput } from '#api/commands.ts';
import type { DrillRunView } from '#api/drills/drills.ts';
import { reasonKey, remedyFor } from '#api/findings/findings.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Dialog } from '#renderer/ui/dialog.tsx';
import { CommandError } from '../../shared/commands/command-error.tsx';
import { useCommand } from '../../shared/commands/use-command.ts';
import { ServerText } from '../../shared/text/server-text.tsx';
import { useFindingTitle } from '../../shared/text/use-engine-text.ts';
import { ConditionList } from './conditions-section.tsx';
import { isTimerRunning } from './is-timer-running.ts';

export function DoctorButton({ run }: { readonly run: DrillRunView }) {
  const t = useTranslate();
  const { state, send, clear } = useCommand('drill.doctor');
  return (
    <div className="mt-1.5">
      <Button
        changes
        icon={<Stethoscope size="0.875rem" aria-hidden />}
        disabled={!isTimerRunning(run) || state.kind === 'running'}
        onClick={() => void send({})}
      >
        {run.doctorPrice === 0 ? t('doctor.again') : t('doctor.run', { points: run.doctorPrice })}
      </Button>
      <CommandError state={state} className="mt-1.5" />
      <Dialog
        title={t('doctor.title')}
        closeLabel={t('common.close')}
        open={state.kind === 'done'}
        onClose={clear}
      >
        {state.kind === 'done' && <Findings {...state.value} />}
      </Dialog>
    </div>
  );
}

function Findings({ ensemble, conditions }: CommandOutput<'drill.doctor'>) {
  const titleOf = useFindingTitle();
  const { health } = ensemble;
  const t = useTranslate();
  return (
    <>
      {health.reasons.length === 0 && <p>{t('health.noReasons')}</p>}
      <ul className="flex flex-col gap-2">
        {health.reasons.map((reason) => (
          <li key={reasonKey(reason)}>
            <p className="font-medium">{titleOf(reason)}</p>
            <p className="text-ink-2">
              <ServerText text={remedyFor(reason, ensemble).advice} />
            </p>
          </li>
        ))}
      </ul>
      {conditions.length > 0 && <h3 className="mt-4 mb-1 font-semibold">{t('conditions.title')}</h3>}
      <ConditionList conditions={conditions} />
    </>
  );
}
