/** Znodes screen: path bar, time control, resizable tree and znode panes. */

import { useState } from 'react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { useSelect } from '#renderer/store/store-context.tsx';
import { ResizeHandle } from '#renderer/ui/resize-handle.tsx';
import { useCan } from '../shared/capabilities/use-can.ts';
import { TreeTasksProvider } from './bulk/tree-tasks.tsx';
import { ZnodePanes } from './panes/znode-panes.tsx';
import { MomentFrame } from './past/moment-frame.tsx';
import { TimeBar } from './past/time-bar.tsx';
import { PathBar } from './path-bar.tsx';
import { SidePanel } from './side-panel.tsx';
import { EncodingProvider } from './value/value-encoding.tsx';

const treeWidthMin = 240;
const treeWidthMax = 720;

export function ZnodesScreen() {
  const t = useTranslate();
  const [treeWidth, setTreeWidth] = useState(300);
  const [isTreeHidden, setTreeHidden] = useState(false);
  const hasPast = useCan('past');
  const hasPendingSearch = useSelect((state) => state.frame.pendingSearch !== null);
  if (hasPendingSearch && isTreeHidden) setTreeHidden(false);
  return (
    <TreeTasksProvider>
      <div className="flex h-full flex-col">
        <PathBar isTreeHidden={isTreeHidden} onTreeHiddenChange={setTreeHidden} />
        {hasPast && <TimeBar />}
        <MomentFrame>
          {!isTreeHidden && (
            <>
              <div className="flex min-h-0 shrink-0 flex-col bg-surface" style={{ width: treeWidth }}>
                <SidePanel />
              </div>
              <ResizeHandle
                label={t('znodes.resize')}
                orientation="vertical"
                value={treeWidth}
                min={treeWidthMin}
                max={treeWidthMax}
                direction={1}
                onChange={setTreeWidth}
              />
            </>
          )}
          <div className="min-w-0 grow">
            <EncodingProvider>
              <ZnodePanes />
            </EncodingProvider>
          </div>
        </MomentFrame>
      </div>
    </TreeTasksProvider>
  );
}
