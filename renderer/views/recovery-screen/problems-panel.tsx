/** Current health findings, most severe first, with their recommended actions. */

import { BookOpen } from 'lucide-react';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import { remedyBesideStep } from '#api/findings/advice.ts';
import { reasonKey, runbookPageOf } from '#api/findings/findings.ts';
import type { Finding } from '#api/findings/health.ts';
import type { NextStep } from '#api/recovery/next-step.ts';
import { stopwatch } from '#renderer/format/time.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectNow } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Panel } from '#renderer/ui/panel.tsx';
import { useOperations } from '../shared/context/operations-context.tsx';
import { FindingActionButton } from '../shared/findings/finding-action-button.tsx';
import { ServerText } from '../shared/text/server-text.tsx';
import { useFindingTitle } from '../shared/text/use-engine-text.ts';

interface ProblemsProps {
  readonly ensemble: EnsembleView;
  readonly step: NextStep | null;
}

export function ProblemsPanel({ ensemble, step }: ProblemsProps) {
  const t = useTranslate();
  const { reasons } = ensemble.health;
  return (
    <Panel title={t('recovery.problems')}>
      <ul className="flex flex-col">
        {reasons.map((reason) => (
          <Problem key={reasonKey(reason)} reason={reason} ensemble={ensemble} step={step} />
        ))}
      </ul>
    </Panel>
  );
}

function Problem({ reason, ensemble, step }: ProblemsProps & { readonly reason: Finding }) {
  const t = useTranslate();
  const nowMs = useSelect(selectNow);
  const { dispatch } = useOperations();
  const titleOf = useFindingTitle();
  const { advice, actions } = remedyBesideStep(reason, ensemble, step);
  return (
    <li className="border-t border-line px-3 py-2">
      <p className="font-medium">{titleOf(reason)}</p>
      <p className="text-xs text-ink-3">{t('health.since', { span: stopwatch(nowMs - reason.sinceMs) })}</p>
      <p className="mt-1 text-xs text-ink-2">
        <ServerText text={advice} />
      </p>
      <div className="mt-1.5 flex flex-wrap items-center gap-2">
        {actions.map((action) => (
          <FindingActionButton key={JSON.stringify(action)} action={action} />
        ))}
        <button
          type="button"
          onClick={() =>
            dispatch({ kind: 'frame.changed', change: { runbook: runbookPageOf(reason, ensemble.engine) } })
          }
          className="inline-flex items-center gap-1 rounded text-xs text-accent underline underline-offset-2"
        >
          <BookOpen size="0.75rem" aria-hidden />
          {t('health.explain')}
        </button>
      </div>
    </li>
  );
}
