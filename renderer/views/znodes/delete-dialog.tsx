/** Delete dialogs. A leaf needs one click to confirm; subtrees need a preview and a typed confirmation. */
import type { ZnodeValue } from '../../../cluster/api/tree/znode.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import { Button } from '../../ui/button.tsx';
import { Dialog, DialogButtons } from '../../ui/dialog.tsx';
import { useOperations } from '../operations-context.tsx';
import { useCan } from '../use-can.ts';
import { DeleteSubtrees } from './bulk/delete-subtrees.tsx';

export function DeleteDialog(props: { readonly value: ZnodeValue; readonly onClose: () => void }) {
  const t = useTranslate();
  const { value, onClose } = props;
  const { path } = value;
  if (value.stat.numChildren > 0) return <DeleteManyDialog paths={[path]} onClose={onClose} />;
  return (
    <Dialog title={t('delete.leaf', { path })} closeLabel={t('common.close')} open onClose={onClose}>
      <DeleteLeaf value={value} onClose={onClose} />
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

function DeleteLeaf({ value, onClose }: { readonly value: ZnodeValue; readonly onClose: () => void }) {
  const t = useTranslate();
  const canRestore = useCan('copies');
  const { deleteZnode } = useOperations();
  return (
    <>
      <p className="text-ink-2">
        {t(canRestore && value.stat.ephemeralOwner === '0' ? 'delete.leafRestorable' : 'delete.leafHelp', {
          version: value.stat.version,
        })}
      </p>
      <DialogButtons>
        <Button autoFocus onClick={onClose}>
          {t('common.cancel')}
        </Button>
        <Button
          changes
          tone="danger"
          onClick={() => {
            deleteZnode(value);
            onClose();
          }}
        >
          {t('delete.submit')}
        </Button>
      </DialogButtons>
    </>
  );
}
