/** Palette items for a partly typed znode path and its completions. */
import { FolderTree } from 'lucide-react';
import { childrenPageMax } from '../../../cluster/base/limits.ts';
import { parentPath, tidyPath } from '../../format/znode-path.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import { withBeside } from '../../store/selection.ts';
import { useSelect } from '../../store/store-context.tsx';
import { useOperations } from '../operations-context.tsx';
import { useReading } from '../use-reading.ts';
import type { PaletteLine } from './palette-line.ts';

const shownMax = 30;

/** `query` starts with a slash. Completions are the children of the path up to the last slash. */
export function useZnodeLines(typed: string): readonly PaletteLine[] {
  const t = useTranslate();
  const { go } = useOperations();
  const selection = useSelect((state) => state.selection);
  const folder = typed.endsWith('/') ? tidyPath(typed) : parentPath(tidyPath(typed));
  const begun = typed.slice(typed.lastIndexOf('/') + 1);
  const { reading } = useReading('znode.children', {
    path: folder,
    offset: 0,
    limit: childrenPageMax,
    detail: 'names',
  });
  const names = (reading.last?.value.children ?? []).map(({ name }) => name);
  const fitting = names.filter((name) => name.startsWith(begun)).slice(0, shownMax);
  const paths = fitting.map((name) => (folder === '/' ? `/${name}` : `${folder}/${name}`));
  const own = tidyPath(typed);
  return (paths.includes(own) ? paths : [own, ...paths]).map((path) => ({
    id: path,
    group: 'palette.group.znodes',
    icon: FolderTree,
    label: path,
    ...(path === own && !paths.includes(own) ? { hint: t('palette.openPath') } : {}),
    run: () => go({ screen: 'znodes', path }),
    runBeside: () => go(withBeside(selection, path)),
  }));
}
