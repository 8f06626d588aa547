/** Button that declares an incident, which records the detection time. */
import { Siren } from 'lucide-react';
import type { DrillRunView } from '../../../../cluster/api/drills.ts';
import { stopwatch } from '../../../format/time.ts';
import { useTranslate } from '../../../i18n/language-context.tsx';
import { Button } from '../../../ui/button.tsx';
import { CommandError } from '../../command-error.tsx';
import { useCommand } from '../../use-command.ts';
import { isTimerRunning } from './is-timer-running.ts';

export function DeclareSection({ run }: { readonly run: DrillRunView }) {
  const t = useTranslate();
  const { state, send } = useCommand('drill.declare');
  const { declaredMs } = run.moments;
  const isDeclared = declaredMs !== null;
  return (
    <section aria-label={t('drillPanel.declare')} className="border-b border-line px-3 py-2.5">
      <div className="flex items-center gap-3">
        <Button
          changes
          tone={isDeclared ? 'plain' : 'danger'}
          icon={<Siren size="0.9375rem" aria-hidden />}
          disabled={!isTimerRunning(run) || state.kind === 'running'}
          onClick={() => void send({})}
        >
          {t(isDeclared ? 'drillPanel.declareAgain' : 'drillPanel.declare')}
        </Button>
        <span role="status" className="text-xs font-medium">
          {isDeclared && t('drillPanel.declared', { time: stopwatch(declaredMs) })}
        </span>
      </div>
      {!isDeclared && <p className="mt-1.5 text-xs text-ink-3">{t('drillPanel.declareHelp')}</p>}
      <CommandError state={state} className="mt-1.5" />
    </section>
  );
}
