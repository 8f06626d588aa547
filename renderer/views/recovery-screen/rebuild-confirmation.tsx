/** Preview and typed confirmation of a rebuild from a backup. */

import { hexId } from '#base/ids.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectIsLive } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { ConfirmPhrase } from '#renderer/ui/confirm-phrase.tsx';
import { FactList } from '#renderer/ui/fact-list.tsx';
import { useCommand } from '../shared/commands/use-command.ts';
import { useFreshQuery } from '../shared/commands/use-fresh-query.ts';
import { useOperations } from '../shared/context/operations-context.tsx';
import { LostWritesList } from '../shared/lost-writes/lost-writes-list.tsx';
import { FailureText } from '../shared/text/failure-text.tsx';
import { useFormats } from '../shared/text/use-formats.ts';

const phrase = 'rebuild';

export function RebuildConfirmation(props: { readonly backup: string; readonly isLossConfirmed: boolean }) {
  const t = useTranslate();
  const { count } = useFormats();
  const live = useSelect(selectIsLive);
  const { backup, isLossConfirmed } = props;
  const { response: plan, query, refetch } = useFreshQuery('recovery.planRebuild', { backup, epoch: 'new' });
  const { replace } = useOperations();
  const { state, send } = useCommand('recovery.rebuild');
  if (query.kind === 'failed') return <FailureText failure={query.failure} />;
  if (plan === null) return <p className="text-ink-3">{t('recovery.planning')}</p>;
  return (
    <div className="flex max-w-2xl flex-col gap-3">
      {plan.lostWrites !== undefined && <LostWritesList loss={plan.lostWrites} />}
      <FactList
        facts={[
          {
            name: t('recovery.rebuild.restores'),
            value: t('recovery.rebuild.znodes', { count: plan.znodes }),
          },
          { name: t('recovery.rebuild.upTo'), value: hexId(plan.zxid), mono: true },
          {
            name: t('recovery.rebuild.epoch'),
            value: t('recovery.rebuild.above', { term: count(plan.term) }),
          },
          { name: t('recovery.rebuild.archived'), value: plan.archived.join(', ') || t('common.none') },
        ]}
      />
      {!isLossConfirmed && <p className="text-warn">{t('recovery.apply.confirmationMissing')}</p>}
      <ConfirmPhrase
        key={plan.plan}
        phrase={phrase}
        request={t('recovery.apply.type', { phrase })}
        action={t('recovery.rebuild.submit')}
        disabled={!live || !isLossConfirmed || state.kind === 'running'}
        onConfirm={async () => {
          // Pin the method in the URL, so that its steps stay visible after the rebuild.
          replace({ screen: 'recovery', method: 'rebuild', member: null });
          const outcome = await send({ backup, epoch: 'new', plan: plan.plan });
          if (!outcome.ok) refetch();
        }}
      />
      {state.kind === 'failed' && (
        <div role="alert" className="rounded-md bg-bad-soft px-2.5 py-1.5 text-xs text-bad">
          <FailureText failure={state.failure} />
        </div>
      )}
    </div>
  );
}
