/** Context that lets any part of the Znodes screen start a search or open one action dialog at a time. */

import { createContext, type ReactNode, useContext, useMemo, useState } from 'react';
import { useSelect } from '#renderer/store/store-context.tsx';
import { DialogBoundary } from '#renderer/ui/dialog.tsx';
import { CreateDialog } from '../create/create-dialog.tsx';
import { DeleteManyDialog } from '../delete-dialog.tsx';
import { CompareDialog } from '../remote/compare-dialog.tsx';
import { RehearseDialog } from '../remote/rehearse-dialog.tsx';
import { CopyDialog } from '../transfer/copy-dialog.tsx';
import { ExportDialog } from '../transfer/export-dialog.tsx';
import { ImportDialog } from '../transfer/import-dialog.tsx';
import { RestoreDialog } from '../transfer/restore-dialog.tsx';
import { UndoDialog } from '../transfer/undo-dialog.tsx';
import { UsageDialog } from '../usage/usage-dialog.tsx';

export type TreeTask =
  | { readonly kind: 'create'; readonly path: string }
  | { readonly kind: 'delete'; readonly paths: readonly string[] }
  | { readonly kind: 'copy'; readonly path: string; readonly mode: 'copy' | 'move' }
  | { readonly kind: 'import' | 'restore' | 'compare' | 'rehearse' | 'usage'; readonly path: string }
  | { readonly kind: 'undo'; readonly id: string | null }
  | { readonly kind: 'download'; readonly paths: readonly string[] }
  | { readonly kind: 'search'; readonly path: string };

export type SidePanel = 'tree' | 'search';

interface TreeTasks {
  readonly startTask: (task: TreeTask) => void;
  readonly panel: SidePanel;
  readonly show: (panel: SidePanel) => void;
  readonly searchRoot: string;
}

const TreeTasksContext = createContext<TreeTasks | null>(null);

export function TreeTasksProvider({ children }: { readonly children: ReactNode }) {
  const [task, setTask] = useState<TreeTask | null>(null);
  const [panel, show] = useState<SidePanel>('tree');
  const [searchRoot, setSearchRoot] = useState('/');
  const hasPendingSearch = useSelect((state) => state.frame.pendingSearch !== null);
  if (hasPendingSearch && panel !== 'search') show('search');
  const tasks = useMemo<TreeTasks>(
    () => ({
      panel,
      show,
      searchRoot,
      startTask(next) {
        if (next.kind !== 'search') return setTask(next);
        setSearchRoot(next.path);
        show('search');
      },
    }),
    [panel, searchRoot],
  );
  return (
    <TreeTasksContext value={tasks}>
      {children}
      {task !== null && (
        <DialogBoundary onClose={() => setTask(null)}>
          <TaskDialog task={task} onClose={() => setTask(null)} />
        </DialogBoundary>
      )}
    </TreeTasksContext>
  );
}

export function useTreeTasks(): TreeTasks {
  const tasks = useContext(TreeTasksContext);
  if (tasks === null) throw new Error('useTreeTasks requires a TreeTasksProvider');
  return tasks;
}

function TaskDialog({ task, onClose }: { readonly task: TreeTask; readonly onClose: () => void }) {
  switch (task.kind) {
    case 'create':
      return <CreateDialog parent={task.path} name="" onClose={onClose} />;
    case 'delete':
      return <DeleteManyDialog paths={task.paths} onClose={onClose} />;
    case 'copy':
      return <CopyDialog path={task.path} mode={task.mode} onClose={onClose} />;
    case 'import':
      return <ImportDialog path={task.path} onClose={onClose} />;
    case 'restore':
      return <RestoreDialog path={task.path} onClose={onClose} />;
    case 'undo':
      return <UndoDialog id={task.id} onClose={onClose} />;
    case 'compare':
      return <CompareDialog path={task.path} onClose={onClose} />;
    case 'rehearse':
      return <RehearseDialog path={task.path} onClose={onClose} />;
    case 'usage':
      return <UsageDialog path={task.path} onClose={onClose} />;
    case 'download':
      return <ExportDialog paths={task.paths} onClose={onClose} />;
    case 'search':
      return null;
  }
}
