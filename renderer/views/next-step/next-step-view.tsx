/** The next step of the repair: its button, its reason and its commands. */
import type { NextStep } from '../../../cluster/api/recovery/next-step.ts';
import { useLocalize, useTranslate } from '../../i18n/language-context.tsx';
import { ServerText } from '../server-text.tsx';
import { Spinner, StepButton, StepCommands, useTakeStep } from './step-button.tsx';

export function NextStepView({ step: offered }: { readonly step: NextStep }) {
  const t = useTranslate();
  const localize = useLocalize();
  const taking = useTakeStep();
  const step = taking.held ?? offered;
  return (
    <section aria-label={t('repair.next')} className="flex min-w-0 flex-col items-start gap-1">
      <div className="flex flex-wrap items-center gap-x-2 gap-y-1">
        <p className="font-semibold">{t('repair.next')}</p>
        {step.calls.length > 0 ? (
          <StepButton step={step} taking={taking} tone="primary" />
        ) : (
          <p className="flex h-7 items-center gap-1.5 text-ink-2">
            <Spinner />
            {localize(step.title)}
          </p>
        )}
      </div>
      <p aria-live="polite" className="text-xs text-ink-2">
        <ServerText text={step.why} />
      </p>
      {step.preview.length === 0 && <StepCommands calls={step.calls} />}
    </section>
  );
}
