/** Footer showing how many children are loaded or match the filter. */
import { escapeControls } from '#base/command-text.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { filterText, type TreeState } from '#renderer/store/tree.ts';
import { type Directory, loadedChildren } from '#renderer/store/tree-pages.ts';
import { useFormats } from '../../shared/text/use-formats.ts';

export function TreeFooter({ tree }: { readonly tree: TreeState }) {
  const t = useTranslate();
  const { count } = useFormats();
  const summary = pickDirectory(tree);
  if (summary === null) return null;
  const { path, directory } = summary;
  const total = directory.total ?? 0;
  const isFiltered = filterText(tree, path) !== '';
  const isSortIgnored = directory.order !== null && directory.order !== tree.order;
  return (
    <div className="shrink-0 border-t border-line px-2.5 py-1 text-xs text-ink-3">
      <p className="flex justify-between gap-3">
        <span className="truncate font-mono">{escapeControls(path)}</span>
        <span className="whitespace-nowrap">
          {isFiltered
            ? t('tree.matching', { total: count(total), all: count(directory.all ?? total) })
            : t('znodes.loaded', { loaded: count(loadedChildren(directory)), total: count(total) })}
        </span>
      </p>
      {isSortIgnored && <p>{t('tree.byName')}</p>}
    </div>
  );
}

/** Picks the filtered znode, or else the expanded one with the most children. */
function pickDirectory(tree: TreeState): { readonly path: string; readonly directory: Directory } | null {
  let summary: { path: string; directory: Directory } | null = null;
  for (const [path, directory] of tree.directories) {
    if (!tree.expanded.has(path) || directory.total === null) continue;
    if (filterText(tree, path) !== '') return { path, directory };
    if (summary === null || (summary.directory.total ?? 0) < directory.total) summary = { path, directory };
  }
  return summary;
}
