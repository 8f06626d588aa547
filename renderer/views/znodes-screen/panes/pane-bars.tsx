/** Title bars with swap and close buttons for all panes. One that does not fit on screen has a row of its own. */

import { ArrowLeftRight, X } from 'lucide-react';
import { escapeControls } from '#base/command-text.ts';
import { parentPath } from '#base/path.ts';
import { baseName } from '#renderer/format/znode-path.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { pathOf } from '#renderer/store/selection.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { IconButton } from '#renderer/ui/button.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { usePanes } from './use-panes.ts';

export function PaneBars({ visiblePanes }: { readonly visiblePanes: readonly number[] }) {
  const t = useTranslate();
  const { dispatch } = useOperations();
  const { close, toFront } = usePanes();
  const { panes, active } = useSelect((state) => state.selection);
  return (
    <ul aria-label={t('panes.list')} className="flex shrink-0 flex-wrap bg-surface">
      {panes.map(({ znode }, index) => {
        const path = pathOf(znode) ?? '/';
        const isVisible = visiblePanes.includes(index);
        return (
          <li
            key={index === 0 ? '' : path}
            className={classNames(
              'flex h-8 min-w-0 items-center border-t-2 border-b border-l border-b-line border-l-line pr-0.5 pl-3 first:border-l-0',
              index === active ? 'border-t-accent' : 'border-t-transparent',
              isVisible ? 'flex-1' : 'order-first w-full bg-sunken',
            )}
          >
            {!isVisible && <span className="mr-2 shrink-0 text-xs text-ink-2">{t('panes.hidden')}</span>}
            <button
              type="button"
              aria-current={index === active}
              title={escapeControls(path)}
              onClick={() => dispatch({ kind: 'pane.entered', pane: index })}
              className="flex min-w-0 grow font-mono text-xs"
            >
              {path !== '/' && (
                <span className="truncate text-ink-3">{escapeControls(parentPath(path))}</span>
              )}
              <span className="max-w-full shrink-0 truncate font-semibold">
                {escapeControls(
                  path === '/' || parentPath(path) === '/' ? baseName(path) : `/${baseName(path)}`,
                )}
              </span>
            </button>
            {index > 0 && (
              <IconButton label={t('panes.toFront', { path })} onClick={() => toFront(index)}>
                <ArrowLeftRight size="0.875rem" aria-hidden />
              </IconButton>
            )}
            <IconButton label={t('panes.close', { path })} onClick={() => close(index)}>
              <X size="0.875rem" aria-hidden />
            </IconButton>
          </li>
        );
      })}
    </ul>
  );
}
