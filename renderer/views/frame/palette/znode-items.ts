/** Palette items for a partly typed znode path and its completions, and for a search of the tree. */

import { FolderTree, Search } from 'lucide-react';
import { escapeControls } from '#base/command-text.ts';
import { childrenPageMax } from '#base/limits.ts';
import { parentPath } from '#base/path.ts';
import { normalizeZnodePath } from '#renderer/format/znode-path.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { entryRoutes } from '#renderer/store/route.ts';
import { withSidePane } from '#renderer/store/selection.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { useQuery } from '../../shared/commands/use-query.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';
import type { PaletteItem } from './palette-item.ts';

const shownMax = 30;

/** `query` starts with a slash. Completions are the children of the path up to the last slash. */
export function useZnodeItems(query: string): readonly PaletteItem[] {
  const t = useTranslate();
  const { navigate } = useOperations();
  const selection = useSelect((state) => state.selection);
  const parent = query.endsWith('/') ? normalizeZnodePath(query) : parentPath(normalizeZnodePath(query));
  const prefix = query.slice(query.lastIndexOf('/') + 1);
  const { query: reading } = useQuery('znode.children', {
    path: parent,
    offset: 0,
    limit: childrenPageMax,
    detail: 'names',
  });
  const names = (reading.last?.value.children ?? []).map(({ name }) => name);
  const matches = names.filter((name) => name.startsWith(prefix)).slice(0, shownMax);
  const paths = matches.map((name) => (parent === '/' ? `/${name}` : `${parent}/${name}`));
  const exactPath = normalizeZnodePath(query);
  return (paths.includes(exactPath) ? paths : [exactPath, ...paths]).map((path) => ({
    id: path,
    group: 'palette.group.znodes',
    icon: FolderTree,
    label: escapeControls(path),
    ...(path === exactPath && !paths.includes(exactPath) ? { hint: t('palette.openPath') } : {}),
    run: () => navigate({ screen: 'znodes', path }),
    runInNewPane: () => navigate(withSidePane(selection, path)),
  }));
}

/** The search reads the whole tree, so it starts only when the item is chosen. */
export function useTreeSearchItem(text: string): PaletteItem {
  const t = useTranslate();
  const { navigate, dispatch } = useOperations();
  return {
    id: 'search znodes',
    group: 'palette.group.znodes',
    icon: Search,
    label: t('palette.searchTree', { text }),
    run() {
      navigate(entryRoutes.znodes);
      dispatch({ kind: 'frame.changed', change: { pendingSearch: text } });
    },
  };
}
