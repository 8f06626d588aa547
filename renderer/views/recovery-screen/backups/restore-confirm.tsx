/** Confirms a restore. A restore that overwrites or deletes znodes requires a typed phrase. */

import {
  type RestoreOutcome,
  type RestorePlan,
  type RestoreRequest,
  restoreReplacesFiles,
} from '#api/recovery/backups.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectEngine, selectEnsemble, selectIsLive } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { ConfirmPhrase } from '#renderer/ui/confirm-phrase.tsx';
import { useCommand } from '../../shared/commands/use-command.ts';
import { LostWritesList } from '../../shared/lost-writes/lost-writes-list.tsx';
import { FailureText } from '../../shared/text/failure-text.tsx';
import { ServerText } from '../../shared/text/server-text.tsx';

export function RestoreConfirm(props: {
  readonly plan: RestorePlan;
  readonly request: RestoreRequest;
  readonly isFullRestore: boolean;
  /** False while the plan is being refreshed. */
  readonly isFresh: boolean;
  readonly onDone: (outcome: RestoreOutcome) => void;
  readonly onChanged: () => void;
}) {
  const t = useTranslate();
  const live = useSelect(selectIsLive);
  const ensemble = useSelect(selectEnsemble);
  const engine = useSelect(selectEngine);
  const { state, send } = useCommand('backup.restore');
  const { plan, request, isFullRestore } = props;
  const { added, changed, removed } = plan.difference;
  // Replacing the files also repairs servers and raises the epoch, so it is useful even for an identical tree.
  const replacesFiles = isFullRestore && restoreReplacesFiles[engine];
  const isBusy = state.kind === 'running';
  const isDisabled = !live || isBusy || !props.isFresh || (ensemble?.leader === null && !replacesFiles);
  if (added + changed + removed === 0 && !replacesFiles)
    return <p role="status">{t('restore.nothingToDo')}</p>;

  async function restore(): Promise<void> {
    const outcome = await send({ ...request, confirm: plan.destroys ? plan.id : null });
    if (outcome.ok) props.onDone(outcome.value);
    else props.onChanged();
  }

  const phrase = isFullRestore ? (ensemble?.name ?? '') : request.path;
  return (
    <div className="flex max-w-2xl flex-col items-start gap-2">
      {plan.lostWrites !== undefined && <LostWritesList loss={plan.lostWrites} />}
      {plan.unreadable !== undefined && (
        <p className="break-words text-warn">
          {t('restore.currentUnreadable')} <ServerText text={plan.unreadable} />
        </p>
      )}
      {plan.destroys ? (
        <>
          <p className="text-warn">
            {t(isFullRestore ? 'restore.destroysWhole' : 'restore.destroys', { changed, removed })}
          </p>
          <ConfirmPhrase
            phrase={phrase}
            request={t('recovery.apply.type', { phrase })}
            action={isFullRestore ? t('restore.replaceTree') : t('restore.submit', { path: request.path })}
            disabled={isDisabled}
            onConfirm={() => void restore()}
          />
        </>
      ) : (
        <Button tone="primary" changes disabled={isDisabled} onClick={() => void restore()}>
          {t('restore.submit', { path: request.path })}
        </Button>
      )}
      {isBusy && <p role="status">{t('restore.running')}</p>}
      {state.kind === 'failed' && (
        <div role="alert" className="rounded-md bg-bad-soft px-2.5 py-1.5 text-xs text-bad">
          <FailureText failure={state.failure} />
        </div>
      )}
    </div>
  );
}
