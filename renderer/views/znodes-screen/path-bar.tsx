/** Toolbar with the path input, favourites and navigation buttons. */

import { ArrowUp, Columns2, Copy, PanelLeft, RefreshCw } from 'lucide-react';
import { escapeControls } from '#base/command-text.ts';
import { parentPath } from '#base/path.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { routeHash } from '#renderer/store/route.ts';
import { pathOf } from '#renderer/store/selection.ts';
import { selectIsPractice, selectPast, selectPath } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { isChanged } from '#renderer/store/znode-edit.ts';
import { IconButton } from '#renderer/ui/button.tsx';
import { useOperations } from '../shared/context/operations-context.tsx';
import { usePanes } from './panes/use-panes.ts';
import { FavouriteButton, FavouritesMenu } from './path/favourites.tsx';
import { PathInput } from './path/path-input.tsx';
import { SampleData } from './sample-data.tsx';

export function PathBar(props: {
  readonly isTreeHidden: boolean;
  readonly onTreeHiddenChange: (isHidden: boolean) => void;
}) {
  const t = useTranslate();
  const { navigate, dispatch, copyText } = useOperations();
  const { open } = usePanes();
  const path = useSelect(selectPath);
  const isPractice = useSelect(selectIsPractice);
  const isPresent = useSelect(selectPast) === null;
  const expanded = useSelect((state) => state.tree.expanded);
  const refresh = () => {
    for (const expandedPath of expanded) dispatch({ kind: 'directory.refreshed', path: expandedPath });
  };
  return (
    <div className="flex shrink-0 items-center gap-1.5 bg-surface px-2.5 py-1.5">
      <h2 className="sr-only">{t('znodes.title')}</h2>
      <IconButton
        label={t(props.isTreeHidden ? 'tree.show' : 'tree.hide')}
        aria-pressed={props.isTreeHidden}
        onClick={() => props.onTreeHiddenChange(!props.isTreeHidden)}
      >
        <PanelLeft size="0.875rem" aria-hidden />
      </IconButton>
      <IconButton
        label={t('znodes.up')}
        disabled={path === '/'}
        onClick={() => navigate({ screen: 'znodes', path: parentPath(path) })}
      >
        <ArrowUp size="1rem" aria-hidden />
      </IconButton>
      <PathInput key={path} path={path} />
      <FavouriteButton path={path} />
      <FavouritesMenu />
      <IconButton label={t('znode.copyPath')} onClick={() => void copyText(path)}>
        <Copy size="0.875rem" aria-hidden />
      </IconButton>
      <IconButton label={t('panes.pin')} onClick={() => open(path)}>
        <Columns2 size="0.875rem" aria-hidden />
      </IconButton>
      <IconButton label={t('znodes.refresh')} onClick={refresh}>
        <RefreshCw size="0.875rem" aria-hidden />
      </IconButton>
      {isPractice && isPresent && <SampleData />}
      <UnsavedElsewhere />
    </div>
  );
}

/** Reminder of unsaved drafts for znodes that are not open in any pane. */
function UnsavedElsewhere() {
  const t = useTranslate();
  const drafts = useSelect((state) => state.drafts);
  const panes = useSelect((state) => state.selection.panes);
  const others = [...drafts]
    .filter(([path, draft]) => isChanged(draft) && panes.every(({ znode }) => pathOf(znode) !== path))
    .map(([path]) => path);
  const first = others[0];
  if (first === undefined) return null;
  return (
    <p className="flex min-w-0 items-center gap-1.5 text-xs text-warn">
      <span className="whitespace-nowrap">{t('znodes.unsavedElsewhere', { count: others.length })}</span>
      <a
        href={routeHash({ screen: 'znodes', path: first })}
        className="truncate font-mono underline underline-offset-2"
      >
        {escapeControls(first)}
      </a>
    </p>
  );
}
