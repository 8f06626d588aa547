/** The next step of the repair, on every screen that does not offer it itself. */

import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { useSelect } from '#renderer/store/store-context.tsx';
import { LossLink } from './loss-link.tsx';
import { StepButton, StepIcon, useTakeStep } from './step-button.tsx';
import { useNextStep } from './use-next-step.ts';

export function TopBarStep() {
  const t = useTranslate();
  const localize = useLocalize();
  const offered = useNextStep();
  const taking = useTakeStep();
  const step = taking.held ?? offered;
  // These screens offer the step themselves.
  const isOnScreen = useSelect(
    ({ route }) => route.screen === 'recovery' || (route.screen === 'overview' && route.at === undefined),
  );
  if (step === null || isOnScreen) return <LossLink />;
  return (
    <div title={localize(step.why)} className="relative flex min-w-16 items-center gap-1.5 text-ink-2">
      <span className="text-xs whitespace-nowrap @max-6xl:hidden">{t('repair.next')}</span>
      {step.calls.length > 0 ? (
        <StepButton step={step} taking={taking} tone="primary" isInTopBar />
      ) : (
        <>
          <StepIcon step={step} />
          <span className="truncate">{localize(step.title)}</span>
        </>
      )}
    </div>
  );
}
