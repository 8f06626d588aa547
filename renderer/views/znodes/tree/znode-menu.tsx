/** Context menu for a znode in the tree. */
import {
  ClipboardCopy,
  Columns2,
  CopyPlus,
  Download,
  FilePlus2,
  FolderInput,
  PencilLine,
  SquareCheckBig,
  Star,
  Trash2,
  Upload,
} from 'lucide-react';
import type { RefObject } from 'react';
import { keyCaps } from '../../../format/keys.ts';
import { baseName } from '../../../format/znode-path.ts';
import { useTranslate } from '../../../i18n/language-context.tsx';
import { named } from '../../../store/places.ts';
import { useSelect } from '../../../store/store-context.tsx';
import { MenuAt, MenuItem, MenuSeparator } from '../../../ui/menu.tsx';
import { useOperations } from '../../operations-context.tsx';
import { useCan } from '../../use-can.ts';
import { usePanes } from '../panes/use-panes.ts';
import { useTreeTasks } from '../works/tree-tasks.tsx';

export interface AskedMenu {
  readonly path: string;
  readonly at: { readonly x: number; readonly y: number };
}

const icon = { size: '0.875rem', 'aria-hidden': true } as const;

export function ZnodeMenu(props: {
  readonly asked: AskedMenu | null;
  readonly returnTo: RefObject<HTMLElement | null>;
  readonly onClose: () => void;
}) {
  const t = useTranslate();
  const { tell, copyText } = useOperations();
  const { begin } = useTreeTasks();
  const { open } = usePanes();
  const places = useSelect((state) => state.places);
  const chosen = useSelect((state) => state.tree.chosen);
  const travels = useCan('copies');
  if (props.asked === null) return null;
  const { path, at } = props.asked;
  const isOwn = path === '/' || path === '/zookeeper' || path.startsWith('/zookeeper/');
  const isFavourite = places.favourites.some((favourite) => favourite.path === path);
  // On a selected znode, Delete applies to the whole selection.
  const doomed = chosen.has(path) ? [...chosen] : [path];
  return (
    <MenuAt at={at} returnTo={props.returnTo} onClose={props.onClose}>
      <MenuItem
        icon={<SquareCheckBig {...icon} />}
        label={t(chosen.has(path) ? 'tree.deselect' : 'tree.select')}
        hint={t('tree.spaceKey')}
        disabled={path === '/'}
        onSelect={() => {
          const paths = new Set(chosen);
          if (!paths.delete(path)) paths.add(path);
          tell({ kind: 'tree.chosen', paths });
        }}
      />
      <MenuItem
        icon={<Columns2 {...icon} />}
        label={t('panes.open')}
        hint={keyCaps('Mod+Enter').join(' ')}
        onSelect={() => open(path)}
      />
      <MenuSeparator />
      <MenuItem
        icon={<FilePlus2 {...icon} />}
        changes
        label={t('znode.create')}
        onSelect={() => begin({ kind: 'create', path })}
      />
      <MenuSeparator />
      {travels && <TravelItems path={path} isOwn={isOwn} />}
      <MenuItem
        icon={<ClipboardCopy {...icon} />}
        label={t('znode.copyPath')}
        onSelect={() => void copyText(path)}
      />
      <MenuItem
        icon={<Star {...icon} />}
        label={t(isFavourite ? 'tree.unstar' : 'tree.star')}
        onSelect={() =>
          tell({ kind: 'places.changed', places: named(places, path, isFavourite ? null : baseName(path)) })
        }
      />
      <MenuItem
        icon={<FolderInput {...icon} />}
        label={t('tree.searchHere')}
        onSelect={() => begin({ kind: 'search', path })}
      />
      <MenuSeparator />
      <MenuItem
        icon={<Trash2 {...icon} />}
        tone="danger"
        changes
        label={doomed.length > 1 ? t('tree.deleteSelected', { count: doomed.length }) : t('tree.delete')}
        disabled={isOwn}
        onSelect={() => begin({ kind: 'delete', paths: doomed })}
      />
    </MenuAt>
  );
}

function TravelItems({ path, isOwn }: { readonly path: string; readonly isOwn: boolean }) {
  const t = useTranslate();
  const { begin } = useTreeTasks();
  return (
    <>
      <MenuItem
        icon={<PencilLine {...icon} />}
        changes
        label={t('tree.rename')}
        disabled={isOwn}
        onSelect={() => begin({ kind: 'copy', path, aim: 'move' })}
      />
      <MenuItem
        icon={<CopyPlus {...icon} />}
        changes
        label={t('tree.duplicate')}
        disabled={isOwn}
        onSelect={() => begin({ kind: 'copy', path, aim: 'copy' })}
      />
      <MenuSeparator />
      <MenuItem
        icon={<Download {...icon} />}
        label={t('tree.download')}
        onSelect={() => begin({ kind: 'download', paths: [path] })}
      />
      <MenuItem
        icon={<Upload {...icon} />}
        changes
        label={t('tree.import')}
        onSelect={() => begin({ kind: 'import', path })}
      />
      <MenuSeparator />
    </>
  );
}
