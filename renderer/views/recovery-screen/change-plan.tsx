/** Previews the steps and blockers of a membership change, with a button to start it. */

import { Check, Minus } from 'lucide-react';
import type { ChangeRequest } from '#api/ensemble/changes.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { changeTitles } from '../overview-screen/change-labels.ts';
import { CommandButton } from '../shared/commands/command-button.tsx';
import { useQuery } from '../shared/commands/use-query.ts';
import { FailureText } from '../shared/text/failure-text.tsx';
import { stepLabels } from './change-steps.tsx';
import { ServerRejectionNote } from './rejection-note.tsx';

export function ChangePlanView({ request }: { readonly request: ChangeRequest | null }) {
  const t = useTranslate();
  const { query, refetch } = useQuery('change.plan', { change: request }, { everyMs: 2_000 });
  const plan = query.last?.value ?? null;
  if (plan === null) {
    if (query.kind !== 'failed') return <p className="text-ink-3">{t('recovery.planning')}</p>;
    return <FailureText failure={query.failure} />;
  }
  return (
    <div className="flex flex-col items-start gap-2">
      <ol className="flex flex-col gap-0.5">
        {plan.steps.map(({ step, done, facts }) => (
          <li key={step} className="flex items-baseline gap-2">
            {done ? (
              <Check size="0.75rem" className="shrink-0 text-ok" aria-label={t('recovery.notNeeded')} />
            ) : (
              <Minus size="0.75rem" className="shrink-0 text-ink-3" aria-hidden />
            )}
            <span className={done ? 'text-ink-3' : ''}>{t(stepLabels[step])}</span>
            {typeof facts['to'] === 'string' && (
              <code className="truncate font-mono text-2xs text-ink-3">{facts['to']}</code>
            )}
          </li>
        ))}
      </ol>
      {plan.refusals.map((refusal) => (
        <ServerRejectionNote key={String(refusal.what)} refusal={refusal} />
      ))}
      {request !== null && (
        <CommandButton
          name="change.start"
          input={{ change: request }}
          tone={request.kind === 'remove' || request.kind === 'replace' ? 'danger' : 'primary'}
          disabled={plan.refusals.length > 0}
          onDone={refetch}
        >
          {t(changeTitles[request.kind], { member: plan.member })}
        </CommandButton>
      )}
    </div>
  );
}
