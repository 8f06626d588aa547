/** Delete dialogs. A leaf needs one click to confirm; subtrees need a preview and a typed confirmation. */

import { useEffect, useState } from 'react';
import type { ZnodeValue } from '#api/tree/znode.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Checkbox } from '#renderer/ui/checkbox.tsx';
import { ConfirmButtons } from '#renderer/ui/confirmation.tsx';
import { Dialog } from '#renderer/ui/dialog.tsx';
import { useCan } from '../shared/capabilities/use-can.ts';
import { useCommand } from '../shared/commands/use-command.ts';
import { useOperations } from '../shared/context/operations-context.tsx';
import { TreeWarnings } from '../shared/text/tree-warnings.tsx';
import { DeleteSubtrees } from './bulk/delete-subtrees.tsx';
import { useIsRemote } from './remote/use-is-remote.ts';

/** `value` follows the server. The dialog stays with the state in which it was opened. */
export function DeleteDialog(props: { readonly value: ZnodeValue; readonly onClose: () => void }) {
  const t = useTranslate();
  const { onClose } = props;
  const [value] = useState(props.value);
  const { path } = value;
  const { mzxid, numChildren } = props.value.stat;
  const isChanged = mzxid !== value.stat.mzxid || numChildren > 0;
  if (value.stat.numChildren > 0) return <DeleteManyDialog paths={[path]} onClose={onClose} />;
  return (
    <Dialog title={t('delete.leaf', { path })} closeLabel={t('common.close')} open onClose={onClose}>
      <DeleteLeaf value={value} isChanged={isChanged} onClose={onClose} />
    </Dialog>
  );
}

export function DeleteManyDialog(props: { readonly paths: readonly string[]; readonly onClose: () => void }) {
  const t = useTranslate();
  const { paths, onClose } = props;
  const [path = '/', ...more] = paths;
  return (
    <Dialog
      title={
        more.length === 0 ? t('delete.subtree', { path }) : t('delete.subtrees', { count: paths.length })
      }
      closeLabel={t('common.close')}
      open
      onClose={onClose}
    >
      <DeleteSubtrees paths={paths} onClose={onClose} />
    </Dialog>
  );
}

/** Finds out whether the deletion of a leaf can be undone, and if not, why. */
function useLeafHelp({ path, stat }: ZnodeValue) {
  const canRestore = useCan('copies');
  const isRemote = useIsRemote();
  const { state, send } = useCommand('tree.scan');
  useEffect(() => {
    if (isRemote) void send({ paths: [path] });
  }, [isRemote, send, path]);
  if (stat.ephemeralOwner !== '0') return { help: 'delete.leafHelp' } as const;
  if (!isRemote) return { help: canRestore ? 'delete.leafRestorable' : 'delete.leafHelp' } as const;
  if (state.kind !== 'done') return { help: 'delete.leafChecking' } as const;
  const warnings = state.value.warnings?.filter(({ kind }) => kind === 'undoNotSaved' || kind === 'notSaved');
  const isUndoable = state.value.impact?.undo === 'on' && !warnings?.length;
  return { help: isUndoable ? 'delete.leafUndoable' : 'delete.leafHelp', warnings } as const;
}

function DeleteLeaf(props: {
  readonly value: ZnodeValue;
  readonly isChanged: boolean;
  readonly onClose: () => void;
}) {
  const t = useTranslate();
  const { value, isChanged, onClose } = props;
  const [isUnsaved, setUnsaved] = useState(false);
  const { help, warnings } = useLeafHelp(value);
  const lacksUndo = warnings !== undefined && warnings.length > 0;
  const { deleteZnode } = useOperations();
  return (
    <>
      <p className="text-ink-2">{t(help, { version: value.stat.version })}</p>
      <TreeWarnings warnings={warnings} />
      {lacksUndo && <Checkbox label={t('undo.without')} checked={isUnsaved} onChange={setUnsaved} />}
      {isChanged && (
        <p role="alert" className="text-warn">
          {t('delete.leafChanged')}
        </p>
      )}
      <ConfirmButtons
        action={t('delete.submit')}
        disabled={isChanged || (lacksUndo && !isUnsaved)}
        onConfirm={() => {
          deleteZnode(value, isUnsaved ? 'off' : undefined);
          onClose();
        }}
        onCancel={onClose}
      />
    </>
  );
}
