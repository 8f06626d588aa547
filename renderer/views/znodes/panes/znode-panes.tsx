/** Lays out as many znode panes side by side as fit, always including the active one. */
import { useRef } from 'react';
import { useTranslate } from '../../../i18n/language-context.tsx';
import { pathOf } from '../../../store/selection.ts';
import { useSelect } from '../../../store/store-context.tsx';
import { useRowHeight } from '../../../ui/use-row-height.ts';
import { useSize } from '../../../ui/use-size.ts';
import { useOperations } from '../../operations-context.tsx';
import { useShortcut } from '../../use-shortcut.ts';
import { ZnodePane } from '../znode-pane.tsx';
import { PaneBars } from './pane-bars.tsx';
import { PaneProvider } from './pane-context.tsx';
import { usePanes } from './use-panes.ts';

/** In rem. Narrower panes clip their buttons. */
const paneWidthMin = 22;

export function ZnodePanes() {
  const t = useTranslate();
  const { tell } = useOperations();
  const { panes, active } = useSelect((state) => state.selection);
  const box = useRef<HTMLDivElement>(null);
  const { width } = useSize(box);
  const narrowest = useRowHeight(paneWidthMin);
  // The width is 0 before the first layout.
  const fitting = width === 0 ? panes.length : Math.max(1, Math.floor(width / narrowest));
  const from = Math.max(0, active - fitting + 1);
  const places = panes.map((_, at) => at).slice(from, from + fitting);
  usePaneShortcuts();
  return (
    <div ref={box} className="flex h-full flex-col">
      {panes.length > 1 && <PaneBars inSight={places} />}
      <div className="flex min-h-0 grow">
        {places.map((at) => {
          const path = pathOf(panes[at]?.znode ?? panes[0].znode) ?? '/';
          return (
            <section
              // A constant key keeps pane 0 mounted during navigation.
              key={at === 0 ? '' : path}
              {...(panes.length === 1 ? {} : { 'aria-label': t('panes.pane', { number: at + 1, path }) })}
              onFocusCapture={() => tell({ kind: 'pane.entered', pane: at })}
              onPointerDownCapture={() => tell({ kind: 'pane.entered', pane: at })}
              className="min-w-0 flex-1 border-l border-line first:border-l-0"
            >
              <PaneProvider value={{ at, isActive: at === active, isAlone: panes.length === 1 }}>
                <ZnodePane />
              </PaneProvider>
            </section>
          );
        })}
      </div>
    </div>
  );
}

function usePaneShortcuts(): void {
  const { tell } = useOperations();
  const { panes, active } = useSelect((state) => state.selection);
  const { open, close } = usePanes();
  const first = pathOf(panes[0].znode);
  const isSeveral = panes.length > 1;
  const next = (active + 1) % panes.length;
  useShortcut('znodes.pin', first === null ? null : () => open(first));
  useShortcut('znodes.closePane', isSeveral ? () => close(active) : null);
  useShortcut('znodes.nextPane', isSeveral ? () => tell({ kind: 'pane.entered', pane: next }) : null);
  useShortcut(
    'znodes.compare',
    isSeveral ? () => tell({ kind: 'znodeTab.chosen', pane: active, tab: 'difference' }) : null,
  );
}
