/** Result shown until the report opens. For a drill started from the CLI, shows the report command. */

import { headlineOf } from '#api/drills/drill-report.ts';
import type { DrillRunView } from '#api/drills/drills.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { MusterCommand } from '../../shared/context/host-context.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';

const scoredLabels = {
  passed: 'drillOutcome.passed',
  recoveredUnsafely: 'drillOutcome.recoveredUnsafely',
  failed: 'drillOutcome.failed',
} as const;

export function OutcomeSection({ outcome }: { readonly outcome: NonNullable<DrillRunView['outcome']> }) {
  const t = useTranslate();
  const { home } = useOperations();
  const headline = headlineOf(outcome);
  const summary =
    headline === 'aborted' ? t('drillOutcome.aborted') : t(scoredLabels[headline], { total: outcome.total });
  return (
    <section
      aria-label={t('drillOutcome.title')}
      className="border-b border-line bg-accent-soft px-3 py-3"
      role="status"
    >
      <h3 className="font-semibold">{t('drillOutcome.title')}</h3>
      <p>{summary}</p>
      {home === null ? (
        <>
          <p className="mt-2">{t('drillOutcome.terminal')}</p>
          <code className="font-mono text-xs">
            <MusterCommand args="drill report --open" />
          </code>
        </>
      ) : (
        <p className="mt-2 text-ink-2">{t('drillOutcome.openingReport')}</p>
      )}
    </section>
  );
}
