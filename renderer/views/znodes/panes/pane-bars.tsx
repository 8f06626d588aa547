/** Title bars with swap and close buttons for all panes, including those that do not fit on screen. */
import { ArrowLeftRight, X } from 'lucide-react';
import { baseName, parentPath } from '../../../format/znode-path.ts';
import { useTranslate } from '../../../i18n/language-context.tsx';
import { pathOf } from '../../../store/selection.ts';
import { useSelect } from '../../../store/store-context.tsx';
import { IconButton } from '../../../ui/button.tsx';
import { classNames } from '../../../ui/class-names.ts';
import { useOperations } from '../../operations-context.tsx';
import { usePanes } from './use-panes.ts';

export function PaneBars({ inSight }: { readonly inSight: readonly number[] }) {
  const t = useTranslate();
  const { tell } = useOperations();
  const { close, toFront } = usePanes();
  const { panes, active } = useSelect((state) => state.selection);
  return (
    <ul aria-label={t('panes.list')} className="flex h-8 shrink-0 border-b border-line bg-surface">
      {panes.map(({ znode }, at) => {
        const path = pathOf(znode) ?? '/';
        return (
          <li
            key={at === 0 ? '' : path}
            className={classNames(
              'flex min-w-0 flex-1 items-center border-t-2 border-l border-l-line pr-0.5 pl-3 first:border-l-0',
              at === active ? 'border-t-accent' : 'border-t-transparent',
              !inSight.includes(at) && 'bg-sunken',
            )}
          >
            <button
              type="button"
              aria-current={at === active}
              title={path}
              onClick={() => tell({ kind: 'pane.entered', pane: at })}
              className="flex min-w-0 grow font-mono text-xs"
            >
              {path !== '/' && <span className="truncate text-ink-3">{parentPath(path)}</span>}
              <span className="max-w-full shrink-0 truncate font-semibold">
                {path === '/' || parentPath(path) === '/' ? baseName(path) : `/${baseName(path)}`}
              </span>
            </button>
            {at > 0 && (
              <IconButton label={t('panes.toFront', { path })} onClick={() => toFront(at)}>
                <ArrowLeftRight size="0.875rem" aria-hidden />
              </IconButton>
            )}
            <IconButton label={t('panes.close', { path })} onClick={() => close(at)}>
              <X size="0.875rem" aria-hidden />
            </IconButton>
          </li>
        );
      })}
    </ul>
  );
}
