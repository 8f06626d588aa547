/** Toolbar with bulk actions for the selected znodes. */
import { ClipboardCopy, Columns2, Download, Trash2, X } from 'lucide-react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { panesMax } from '#renderer/store/route.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button, IconButton } from '#renderer/ui/button.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { useTreeTasks } from '../bulk/tree-tasks.tsx';
import { usePanes } from '../panes/use-panes.ts';

export function SelectionBar() {
  const t = useTranslate();
  const { navigate, dispatch, copyText } = useOperations();
  const { open } = usePanes();
  const { startTask } = useTreeTasks();
  const selected = useSelect((state) => state.tree.selected);
  if (selected.size === 0) return null;
  const paths = [...selected];
  const openSelected = () => {
    const [path = '/', ...beside] = paths;
    if (beside.length === 0) open(path);
    else navigate({ screen: 'znodes', path, beside });
  };
  return (
    <div
      role="toolbar"
      aria-label={t('tree.selectedCount', { count: selected.size })}
      className="flex shrink-0 flex-wrap items-center justify-end gap-1 border-t border-line bg-accent-soft px-2.5 py-1.5 text-sm"
    >
      <span className="mr-auto shrink-0 whitespace-nowrap" role="status">
        {t('tree.selectedCount', { count: selected.size })}
      </span>
      <Button
        changes
        icon={<Trash2 size="0.875rem" aria-hidden />}
        onClick={() => startTask({ kind: 'delete', paths })}
      >
        {t('tree.deleteMany')}
      </Button>
      {paths.length <= panesMax && (
        <IconButton label={t('panes.open')} onClick={openSelected}>
          <Columns2 size="0.875rem" aria-hidden />
        </IconButton>
      )}

      <IconButton label={t('tree.download')} onClick={() => startTask({ kind: 'download', paths })}>
        <Download size="0.875rem" aria-hidden />
      </IconButton>
      <IconButton label={t('tree.copyPaths')} onClick={() => void copyText(`${paths.join('\n')}\n`)}>
        <ClipboardCopy size="0.875rem" aria-hidden />
      </IconButton>
      <IconButton
        label={t('tree.clearSelection')}
        onClick={() => dispatch({ kind: 'tree.chosen', paths: new Set() })}
      >
        <X size="0.875rem" aria-hidden />
      </IconButton>
    </div>
  );
}
