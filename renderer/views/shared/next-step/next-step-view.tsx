/** The next step of the repair: its button, its reason and its commands. */
import { Bot } from 'lucide-react';
import type { NextStep } from '#api/recovery/next-step.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectNow } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { ServerText } from '../text/server-text.tsx';
import { useFormats } from '../text/use-formats.ts';
import { StepButton, StepCommands, StepIcon, useTakeStep } from './step-button.tsx';

export function NextStepView({ step: offered }: { readonly step: NextStep }) {
  const t = useTranslate();
  const localize = useLocalize();
  const taking = useTakeStep();
  const step = taking.held ?? offered;
  return (
    <section aria-label={t('repair.next')} className="flex min-w-0 flex-col items-start gap-0.5">
      <div className="flex flex-wrap items-center gap-x-2 gap-y-1">
        <p className="font-semibold">{t('repair.next')}</p>
        {step.calls.length > 0 ? (
          <StepButton step={step} taking={taking} tone="primary" />
        ) : (
          <p className="flex h-7 items-center gap-1.5 text-ink-2">
            <StepIcon step={step} />
            {localize(step.title)}
            <Countdown toMs={step.dueAtMs ?? null} />
          </p>
        )}
      </div>
      {step.autopilot !== undefined && (
        <p className="flex items-start gap-1.5 text-xs font-medium text-accent">
          <Bot size="0.875rem" className="mt-0.5 shrink-0" aria-hidden />
          <span aria-live="polite">{localize(step.autopilot.text)}</span>
          <Countdown toMs={step.autopilot.atMs} />
        </p>
      )}
      <p aria-live="polite" className="text-xs text-ink-2">
        <ServerText text={step.why} />
      </p>
      {step.preview.length === 0 && <StepCommands calls={step.calls} />}
    </section>
  );
}

/** Shows nothing once the time has passed. */
function Countdown({ toMs }: { readonly toMs: number | null }) {
  const t = useTranslate();
  const { elapsed } = useFormats();
  const seconds = useSelect((state) => (toMs === null ? 0 : Math.ceil((toMs - selectNow(state)) / 1_000)));
  return (
    seconds > 0 && (
      <span role="timer" className="shrink-0 rounded bg-accent-soft px-1.5 font-semibold text-accent">
        {t('repair.dueIn', { span: elapsed(seconds * 1_000) })}
      </span>
    )
  );
}
