/** Lays out as many znode panes side by side as fit, always including the active one. */
import { useRef } from 'react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { pathOf } from '#renderer/store/selection.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { ErrorBoundary } from '#renderer/ui/error-boundary.tsx';
import { useRowHeight } from '#renderer/ui/use-row-height.ts';
import { useSize } from '#renderer/ui/use-size.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { useShortcut } from '../../shared/shortcuts/use-shortcut.ts';
import { ZnodePane } from '../znode-pane.tsx';
import { PaneBars } from './pane-bars.tsx';
import { PaneProvider } from './pane-context.tsx';
import { usePanes } from './use-panes.ts';

/** In rem. Narrower panes clip their buttons. */
const paneWidthMin = 22;

export function ZnodePanes() {
  const t = useTranslate();
  const { dispatch } = useOperations();
  const { panes, active } = useSelect((state) => state.selection);
  const container = useRef<HTMLDivElement>(null);
  const { width } = useSize(container);
  const minWidthPx = useRowHeight(paneWidthMin);
  // The width is 0 before the first layout.
  const visibleCount = width === 0 ? panes.length : Math.max(1, Math.floor(width / minWidthPx));
  const from = Math.max(0, active - visibleCount + 1);
  const visiblePanes = panes.map((_, index) => index).slice(from, from + visibleCount);
  usePaneShortcuts();
  return (
    <div ref={container} className="flex h-full flex-col">
      {panes.length > 1 && <PaneBars visiblePanes={visiblePanes} />}
      <div className="flex min-h-0 grow">
        {visiblePanes.map((index) => {
          const path = pathOf(panes[index]?.znode ?? panes[0].znode) ?? '/';
          return (
            <section
              // A constant key keeps pane 0 mounted during navigation.
              key={index === 0 ? '' : path}
              {...(panes.length === 1 ? {} : { 'aria-label': t('panes.pane', { number: index + 1, path }) })}
              onFocusCapture={() => dispatch({ kind: 'pane.entered', pane: index })}
              onPointerDownCapture={() => dispatch({ kind: 'pane.entered', pane: index })}
              className="min-w-0 flex-1 border-l border-line first:border-l-0"
            >
              <PaneProvider value={{ index, isActive: index === active, isOnlyPane: panes.length === 1 }}>
                <ErrorBoundary resetKey={path}>
                  <ZnodePane />
                </ErrorBoundary>
              </PaneProvider>
            </section>
          );
        })}
      </div>
    </div>
  );
}

function usePaneShortcuts(): void {
  const { dispatch } = useOperations();
  const { panes, active } = useSelect((state) => state.selection);
  const { open, close } = usePanes();
  const first = pathOf(panes[0].znode);
  const hasMultiplePanes = panes.length > 1;
  const next = (active + 1) % panes.length;
  useShortcut('znodes.pin', first === null ? null : () => open(first));
  useShortcut('znodes.closePane', hasMultiplePanes ? () => close(active) : null);
  useShortcut(
    'znodes.nextPane',
    hasMultiplePanes ? () => dispatch({ kind: 'pane.entered', pane: next }) : null,
  );
  useShortcut(
    'znodes.compare',
    hasMultiplePanes ? () => dispatch({ kind: 'znodeTab.chosen', pane: active, tab: 'difference' }) : null,
  );
}
