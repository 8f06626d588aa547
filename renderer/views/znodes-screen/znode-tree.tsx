/** Virtualized znode tree that loads pages of children as they scroll into view. */
import { useCallback, useEffect, useMemo, useRef, useState } from 'react';
import { parentPath } from '#base/path.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectIsLive, selectPath, selectShowsRun } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import type { TreeState } from '#renderer/store/tree.ts';
import { layoutTree, positionOf, rowAt, type TreeLayout } from '#renderer/store/tree-layout.ts';
import { Banner } from '#renderer/ui/banner.tsx';
import type { TreeChoice } from '#renderer/ui/tree-item.ts';
import { TreeView } from '#renderer/ui/tree-view.tsx';
import { useCan } from '../shared/capabilities/use-can.ts';
import { useOperations } from '../shared/context/operations-context.tsx';
import { usePanes } from './panes/use-panes.ts';
import { SelectionBar } from './tree/selection-bar.tsx';
import { TreeFooter } from './tree/tree-footer.tsx';
import { pagesIn, pagesToLoad, toTreeItem } from './tree/tree-rows.tsx';
import { TreeToolbar } from './tree/tree-toolbar.tsx';
import { type MenuTarget, ZnodeMenu } from './tree/znode-menu.tsx';

/** Child watches do not report data or grandchild changes, so visible rows are polled. */
const refreshMs = 4_000;
/** Remote ensembles are polled less often to limit their load. */
const remoteRefreshMs = 20_000;
/** Matches the path limit of a bulk delete. */
const selectionMax = 1_000;

export function ZnodeTree() {
  const t = useTranslate();
  const { navigate, dispatch, loadPage } = useOperations();
  const { open } = usePanes();
  const tree = useSelect((state) => state.tree);
  const selected = useSelect(selectPath);
  const showsRun = useSelect(selectShowsRun);
  const layout = useMemo(() => layoutTree(tree), [tree]);
  const hasLoadFailure = [...tree.expanded].some((path) => hasFailed(tree, path));
  const [menu, setMenu] = useState<MenuTarget | null>(null);
  const element = useRef<HTMLDivElement>(null);
  const visibleRange = useRef({ first: 0, last: 0 });
  useRefreshVisiblePages(tree, layout, visibleRange);
  useReveal(tree, layout, selected);

  const onRange = useCallback(
    (first: number, last: number) => {
      visibleRange.current = { first, last };
      for (const { path, page } of pagesToLoad(tree, pagesIn(tree, layout, { first, last })))
        loadPage(path, page);
    },
    [tree, layout, loadPage],
  );
  const pathAt = (row: number): string | null => {
    const treeRow = rowAt(tree, layout, row);
    return treeRow?.kind === 'znode' ? treeRow.path : null;
  };

  return (
    <>
      <TreeToolbar />
      <TreeView
        label={t('znodes.tree')}
        treeRef={element}
        count={layout.rows}
        itemAt={(row) => toTreeItem(rowAt(tree, layout, row), tree, selected)}
        revealed={positionOf(tree, layout, selected)}
        onRange={onRange}
        onSelect={(row) => {
          const path = pathAt(row);
          if (path !== null) navigate({ screen: 'znodes', path });
        }}
        onBeside={(row) => {
          const path = pathAt(row);
          if (path !== null) open(path);
        }}
        onToggle={(row) => {
          const path = pathAt(row);
          if (path === null) return;
          dispatch({ kind: tree.expanded.has(path) ? 'directory.collapsed' : 'directory.expanded', path });
        }}
        parentOf={(row) => {
          const treeRow = rowAt(tree, layout, row);
          if (treeRow === null) return null;
          return positionOf(
            tree,
            layout,
            treeRow.kind === 'znode' ? parentPath(treeRow.path) : treeRow.parent,
          );
        }}
        labelOf={(row) => {
          const treeRow = rowAt(tree, layout, row);
          return treeRow?.kind === 'znode' ? treeRow.name : null;
        }}
        onChoose={(choice) => {
          if (tree.past !== null) return;
          const paths = applySelection(choice, tree.selected, pathAt);
          if (paths !== tree.selected) dispatch({ kind: 'tree.chosen', paths });
        }}
        onMenu={(row, position) => {
          const path = pathAt(row);
          if (path !== null && !showsRun) setMenu({ path, position });
        }}
      />
      <ZnodeMenu target={menu} returnTo={element} onClose={() => setMenu(null)} />
      {hasLoadFailure && <Banner tone="warn">{t('znodes.stale')}</Banner>}
      <TreeFooter tree={tree} />
      <SelectionBar />
    </>
  );
}

/** An expanded znode need not exist at every moment. */
function hasFailed({ directories, past }: TreeState, path: string): boolean {
  const failure = directories.get(path)?.failure ?? null;
  return failure !== null && (past === null || failure.code !== 'noNode');
}

/** The root is excluded from multi-selection. */
function applySelection(
  choice: TreeChoice,
  checkedPaths: ReadonlySet<string>,
  pathAt: (row: number) => string | null,
): ReadonlySet<string> {
  if (choice.kind === 'none') return checkedPaths.size === 0 ? checkedPaths : new Set();
  if (choice.kind === 'toggle') {
    const path = pathAt(choice.row);
    if (path === null || path === '/') return checkedPaths;
    const next = new Set(checkedPaths);
    if (!next.delete(path) && next.size < selectionMax) next.add(path);
    return next;
  }
  const from = Math.min(choice.from, choice.to);
  const to = Math.max(choice.from, choice.to);
  const next = new Set<string>();
  for (let row = from; row <= to && next.size < selectionMax; row += 1) {
    const path = pathAt(row);
    if (path !== null && path !== '/') next.add(path);
  }
  return next;
}

function useRefreshVisiblePages(
  tree: TreeState,
  layout: TreeLayout,
  visibleRange: { readonly current: { readonly first: number; readonly last: number } },
): void {
  const { dispatch } = useOperations();
  const everyMs = useCan('members') ? refreshMs : remoteRefreshMs;
  const live = useSelect(selectIsLive);
  const latest = useRef({ tree, layout });
  latest.current = { tree, layout };
  useEffect(() => {
    if (!live) return;
    const timer = setInterval(() => {
      if (document.hidden) return;
      const current = latest.current;
      for (const page of pagesIn(current.tree, current.layout, visibleRange.current))
        dispatch({ kind: 'page.expired', ...page });
    }, everyMs);
    return () => clearInterval(timer);
  }, [live, dispatch, visibleRange, everyMs]);
}

/** Locates the selected znode if its page of children is not loaded. */
function useReveal(tree: TreeState, layout: TreeLayout, selected: string): void {
  const { locate } = useOperations();
  const parent = tree.directories.get(parentPath(selected));
  const skipLookup = selected === '/' || parent === undefined || parent.total === null;
  const isMissing = !skipLookup && positionOf(tree, layout, selected) === null;
  const cversion = parent?.cversion ?? null;
  // biome-ignore lint/correctness/useExhaustiveDependencies: retry once per cversion, not per loaded page.
  useEffect(() => {
    if (isMissing) locate(selected);
  }, [isMissing, selected, cversion, locate]);
}
