/** Hints revealed so far, and buttons that show the cost of further help. */
import { Lightbulb } from 'lucide-react';
import { type DrillRunView, textIn } from '#api/drills/drills.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { CommandError } from '../../shared/commands/command-error.tsx';
import { useCommand } from '../../shared/commands/use-command.ts';
import { DrillText } from '../drill-text.tsx';
import { DoctorButton } from './doctor-button.tsx';
import { isTimerRunning } from './is-timer-running.ts';
import { Section } from './section.tsx';

export function HintsSection({ run }: { readonly run: DrillRunView }) {
  const t = useTranslate();
  const { state, send } = useCommand('drill.hint');
  const { taken, left, price } = run.hints;
  if (taken.length === 0 && left === 0 && !run.unassisted) return null;
  return (
    <Section
      title={t('hints.title')}
      aside={
        <span className="text-xs text-ink-3">{left === 0 ? t('hints.none') : t('hints.left', { left })}</span>
      }
    >
      <div role="status">
        <ol className="flex flex-col gap-1.5">
          {taken.map((hint) => (
            <li key={textIn(hint, 'en')} className="border-l-2 border-line-strong pl-2.5">
              <DrillText text={hint} />
            </li>
          ))}
        </ol>
      </div>
      {left > 0 && (
        <Button
          changes
          className="mt-1.5"
          icon={<Lightbulb size="0.875rem" aria-hidden />}
          disabled={!isTimerRunning(run) || state.kind === 'running'}
          onClick={() => void send({})}
        >
          {run.isSelfPaced ? t('hints.show') : t('hints.take', { count: price })}
        </Button>
      )}
      <CommandError state={state} className="mt-1.5" />
      {run.unassisted && <DoctorButton run={run} />}
    </Section>
  );
}
