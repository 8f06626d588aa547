/** Previews the steps and blockers of a membership change, with a button to start it. */

import { Check, Minus } from 'lucide-react';
import { type RefObject, useRef, useState } from 'react';
import type { ChangeRequest } from '#api/ensemble/changes.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import type { RequestedChange } from '../overview-screen/change-dialog.tsx';
import { changeTitles } from '../overview-screen/change-labels.ts';
import { LazyChangeDialog } from '../overview-screen/lazy-dialogs.tsx';
import { CommandButton } from '../shared/commands/command-button.tsx';
import { useQuery } from '../shared/commands/use-query.ts';
import { FailureText } from '../shared/text/failure-text.tsx';
import { stepLabels } from './change-steps.tsx';
import { ServerRejectionNote } from './rejection-note.tsx';

/** A removal or a replacement is confirmed in the same dialog as on the Overview. */
export function ChangePlanView({ request }: { readonly request: ChangeRequest | null }) {
  const button = useRef<HTMLButtonElement>(null);
  const [asked, setAsked] = useState<RequestedChange | null>(null);
  return (
    <>
      <Plan request={request} button={button} onAsk={setAsked} />
      {asked !== null && <LazyChangeDialog change={asked} returnTo={button} onClose={() => setAsked(null)} />}
    </>
  );
}

function Plan({
  request,
  button,
  onAsk,
}: {
  readonly request: ChangeRequest | null;
  readonly button: RefObject<HTMLButtonElement | null>;
  readonly onAsk: (change: RequestedChange) => void;
}) {
  const t = useTranslate();
  const { query, refetch } = useQuery('change.plan', { change: request }, { everyMs: 2_000 });
  const isDestructive = request?.kind === 'remove' || request?.kind === 'replace';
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
      {isDestructive && (
        <Button ref={button} changes disabled={plan.refusals.length > 0} onClick={() => onAsk(request)}>
          {t(changeTitles[request.kind], { member: plan.member })}…
        </Button>
      )}
      {request !== null && !isDestructive && (
        <CommandButton
          name="change.start"
          input={{ change: request }}
          tone="primary"
          disabled={plan.refusals.length > 0}
          onDone={refetch}
        >
          {t(changeTitles[request.kind], { member: plan.member })}
        </CommandButton>
      )}
    </div>
  );
}
