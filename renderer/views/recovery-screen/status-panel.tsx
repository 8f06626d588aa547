/** The head of the Recovery screen: the next step of the repair, and the way to start again. */
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import type { NextStep } from '#api/recovery/next-step.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { NextStepView } from '../shared/next-step/next-step-view.tsx';
import { StartAgain } from '../shared/next-step/start-again.tsx';

export function StatusPanel(props: { readonly ensemble: EnsembleView; readonly step: NextStep | null }) {
  const t = useTranslate();
  const { ensemble, step } = props;
  if (ensemble.unassisted) return <p className="px-1 text-xs text-ink-3">{t('recovery.withheld')}</p>;
  const isHealthy = ensemble.health.level === 'healthy' && ensemble.health.reasons.length === 0;
  return (
    <section
      aria-label={t('recovery.assessment')}
      className="flex flex-wrap items-start justify-between gap-3 rounded-lg border border-line bg-surface p-3"
    >
      {step === null ? (
        <h2 className="text-lg leading-7 font-semibold">
          {t(isHealthy ? 'recovery.assessment.nothing' : 'recovery.assessment.noStep')}
        </h2>
      ) : (
        <NextStepView step={step} />
      )}
      {step?.kind !== 'reset' && <StartAgain />}
    </section>
  );
}
