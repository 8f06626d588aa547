/** Context menu for a znode in the tree. */

import {
  ArchiveRestore,
  ClipboardCopy,
  Columns2,
  CopyPlus,
  Download,
  FilePlus2,
  FlaskConical,
  FolderInput,
  GitCompareArrows,
  LayoutDashboard,
  PencilLine,
  SquareCheckBig,
  Star,
  Trash2,
  Upload,
} from 'lucide-react';
import type { RefObject } from 'react';
import { keyCaps } from '#renderer/format/keys.ts';
import { baseName } from '#renderer/format/znode-path.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { setFavourite } from '#renderer/store/places.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { MenuAt, MenuItem, MenuSeparator } from '#renderer/ui/menu.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { useTreeTasks } from '../bulk/tree-tasks.tsx';
import { usePanes } from '../panes/use-panes.ts';
import { useIsRemote } from '../remote/use-is-remote.ts';
import { useHasBackups } from '../transfer/use-has-backups.ts';

export interface MenuTarget {
  readonly path: string;
  readonly position: { readonly x: number; readonly y: number };
}

const icon = { size: '0.875rem', 'aria-hidden': true } as const;

export function ZnodeMenu(props: {
  readonly target: MenuTarget | null;
  readonly returnTo: RefObject<HTMLElement | null>;
  readonly onClose: () => void;
}) {
  const t = useTranslate();
  const { dispatch, copyText } = useOperations();
  const { startTask } = useTreeTasks();
  const { open } = usePanes();
  const places = useSelect((state) => state.places);
  const selected = useSelect((state) => state.tree.selected);
  if (props.target === null) return null;
  const { path, position } = props.target;
  const isReserved = path === '/' || path === '/zookeeper' || path.startsWith('/zookeeper/');
  const isFavourite = places.favourites.some((favourite) => favourite.path === path);
  // On a selected znode, Delete applies to the whole selection.
  const pathsToDelete = selected.has(path) ? [...selected] : [path];
  return (
    <MenuAt at={position} returnTo={props.returnTo} onClose={props.onClose}>
      <MenuItem
        icon={<SquareCheckBig {...icon} />}
        label={t(selected.has(path) ? 'tree.deselect' : 'tree.select')}
        hint={t('tree.spaceKey')}
        disabled={path === '/'}
        onSelect={() => {
          const paths = new Set(selected);
          if (!paths.delete(path)) paths.add(path);
          dispatch({ kind: 'tree.chosen', paths });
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
        onSelect={() => startTask({ kind: 'create', path })}
      />
      <MenuSeparator />
      <TransferItems path={path} isReserved={isReserved} />
      <MenuItem
        icon={<ClipboardCopy {...icon} />}
        label={t('znode.copyPath')}
        onSelect={() => void copyText(path)}
      />
      <MenuItem
        icon={<Star {...icon} />}
        label={t(isFavourite ? 'tree.unstar' : 'tree.star')}
        onSelect={() =>
          dispatch({
            kind: 'places.changed',
            places: setFavourite(places, path, isFavourite ? null : baseName(path)),
          })
        }
      />
      <MenuItem
        icon={<FolderInput {...icon} />}
        label={t('tree.searchHere')}
        onSelect={() => startTask({ kind: 'search', path })}
      />
      <MenuItem
        icon={<LayoutDashboard {...icon} />}
        label={t('usage.menu')}
        onSelect={() => startTask({ kind: 'usage', path })}
      />
      <MenuSeparator />
      <MenuItem
        icon={<Trash2 {...icon} />}
        tone="danger"
        changes
        label={
          pathsToDelete.length > 1
            ? t('tree.deleteSelected', { count: pathsToDelete.length })
            : t('tree.delete')
        }
        disabled={isReserved}
        onSelect={() => startTask({ kind: 'delete', paths: pathsToDelete })}
      />
    </MenuAt>
  );
}

function TransferItems({ path, isReserved }: { readonly path: string; readonly isReserved: boolean }) {
  const t = useTranslate();
  const { startTask } = useTreeTasks();
  const isRemote = useIsRemote();
  const hasBackups = useHasBackups();
  return (
    <>
      <MenuItem
        icon={<PencilLine {...icon} />}
        changes
        label={t('tree.rename')}
        disabled={isReserved}
        onSelect={() => startTask({ kind: 'copy', path, mode: 'move' })}
      />
      <MenuItem
        icon={<CopyPlus {...icon} />}
        changes
        label={t('tree.duplicate')}
        disabled={isReserved}
        onSelect={() => startTask({ kind: 'copy', path, mode: 'copy' })}
      />
      <MenuSeparator />
      <MenuItem
        icon={<Download {...icon} />}
        label={t('tree.download')}
        onSelect={() => startTask({ kind: 'download', paths: [path] })}
      />
      <MenuItem
        icon={<Upload {...icon} />}
        changes
        label={t('tree.import')}
        onSelect={() => startTask({ kind: 'import', path })}
      />
      {hasBackups && (
        <MenuItem
          icon={<ArchiveRestore {...icon} />}
          label={t('tree.restore')}
          onSelect={() => startTask({ kind: 'restore', path })}
        />
      )}
      {isRemote && (
        <>
          <MenuItem
            icon={<GitCompareArrows {...icon} />}
            label={t('remoteTree.compareMenu')}
            onSelect={() => startTask({ kind: 'compare', path })}
          />
          <MenuItem
            icon={<FlaskConical {...icon} />}
            label={t('remoteTree.rehearseMenu')}
            onSelect={() => startTask({ kind: 'rehearse', path })}
          />
        </>
      )}
      <MenuSeparator />
    </>
  );
}
