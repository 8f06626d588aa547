/** The form of an import, a restore, a copy, a move or an undo: its fields, its plan and the button that starts it. */
import type { ReactNode } from 'react';
import type { RestorePlan } from '#api/recovery/backups.ts';
import type { UndoRule } from '#api/tree/write-impact.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Checkbox } from '#renderer/ui/checkbox.tsx';
import { DialogButtons } from '#renderer/ui/dialog.tsx';
import { CommandResultView } from '../../shared/commands/command-result-view.tsx';
import type { CommandState } from '../../shared/commands/use-command.ts';
import { useUndoChoice, WriteLosses, WriteSource } from '../bulk/write-summary.tsx';
import { useIsRemote } from '../remote/use-is-remote.ts';
import { PlannedChanges } from './planned-changes.tsx';

export function PlanForm(props: {
  readonly state: CommandState<RestorePlan>;
  /** What the user calls the source file. */
  readonly name?: string;
  /** Resolves to the new value of a path, or null if it is not text. */
  readonly contentOf: (path: string) => Promise<string | null>;
  readonly keepVersions: boolean;
  readonly onKeepVersions: (keepVersions: boolean) => void;
  /** The label of the button. Without one, it counts the writes, and needs at least one. */
  readonly action?: string;
  readonly onSubmit: (confirmed: { readonly confirm: string; readonly undo?: UndoRule }) => void;
  readonly onClose: () => void;
  /** The fields above the plan, and those below it. */
  readonly children?: ReactNode;
  readonly notes?: ReactNode;
}) {
  const t = useTranslate();
  const isRemote = useIsRemote();
  const { state, keepVersions } = props;
  const plan = state.kind === 'done' ? state.value : null;
  const { added = 0, changed = 0, removed = 0 } = plan?.difference ?? {};
  const undo = useUndoChoice(plan?.impact);
  const writes = added + changed;
  const isReady = plan !== null && (props.action !== undefined || writes + removed > 0);
  const action = props.action ?? (writes === 0 ? null : t('transfer.write', { count: writes }));
  const deletion = t(action === null ? 'delete.submitMany' : 'transfer.andDelete', {
    action: action ?? '',
    count: removed,
  });
  return (
    <form
      className="flex flex-col gap-3"
      onSubmit={(event) => {
        event.preventDefault();
        if (!isReady) return;
        props.onSubmit({ confirm: plan.id, ...undo.rule });
        props.onClose();
      }}
    >
      {props.children}
      {isRemote && (
        <Checkbox label={t('transfer.keepVersions')} checked={keepVersions} onChange={props.onKeepVersions} />
      )}
      <WriteSource impact={plan?.impact} name={props.name} />
      <CommandResultView state={state} waiting={t('transfer.planning')}>
        {({ difference }) => <PlannedChanges difference={difference} contentOf={props.contentOf} />}
      </CommandResultView>
      {props.notes}
      {!isRemote && changed + removed > 0 && <p className="text-ink-2">{t('transfer.backupFirst')}</p>}
      <DialogButtons>
        <WriteLosses impact={plan?.impact} />
        <div className="mr-auto self-center">{isReady && undo.field}</div>
        <Button onClick={props.onClose}>{t('common.cancel')}</Button>
        <Button changes type="submit" tone={changed + removed > 0 ? 'danger' : 'primary'} disabled={!isReady}>
          {removed > 0 ? deletion : (action ?? t('transfer.nothingToDo'))}
        </Button>
      </DialogButtons>
    </form>
  );
}
