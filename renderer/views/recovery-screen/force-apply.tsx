/** Typed confirmation of a forced recovery. The plan ID ensures that only the reviewed plan runs. */

import type { RecoveryPlan } from '#api/recovery/recovery.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectIsLive } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { ConfirmPhrase } from '#renderer/ui/confirm-phrase.tsx';
import { useCommand } from '../shared/commands/use-command.ts';
import { useOperations } from '../shared/context/operations-context.tsx';
import { FailureText } from '../shared/text/failure-text.tsx';

export function ForceApply(props: {
  readonly plan: RecoveryPlan;
  /** The operator has confirmed that the unreadable directories are permanently lost. */
  readonly isLossConfirmed: boolean;
  /** Called after a failure, because the plan may be stale. */
  readonly onChanged: () => void;
}) {
  const t = useTranslate();
  const live = useSelect(selectIsLive);
  const { replace } = useOperations();
  const { state, send } = useCommand('recovery.run');
  const { plan, isLossConfirmed } = props;
  const phrase = `survivor ${plan.survivor}`;
  return (
    <div className="flex max-w-md flex-col gap-2">
      <p>{t('recovery.apply.effect', { member: plan.survivor, others: plan.givenUp.join(', ') })}</p>
      {!isLossConfirmed && <p className="text-warn">{t('recovery.apply.confirmationMissing')}</p>}
      <ConfirmPhrase
        key={plan.id}
        phrase={phrase}
        request={t('recovery.apply.type', { phrase })}
        action={t('recovery.apply.submit', { member: plan.survivor })}
        disabled={!live || !isLossConfirmed || state.kind === 'running'}
        onConfirm={async () => {
          // Pin the method in the URL, so that its steps stay visible after the recovery.
          replace({ screen: 'recovery', method: 'force', member: null });
          const outcome = await send({ plan: plan.id });
          if (!outcome.ok) props.onChanged();
        }}
      />
      <p className="font-mono text-2xs text-ink-3">{t('recovery.planId', { id: plan.id })}</p>
      {state.kind === 'failed' && (
        <div role="alert" className="rounded-md bg-bad-soft px-2.5 py-1.5 text-xs text-bad">
          <FailureText failure={state.failure} />
        </div>
      )}
    </div>
  );
}
