/** Side panel with the tree and search tabs and the progress of bulk operations. */

import { FlaskConical, Import, LayoutDashboard, Undo2 } from 'lucide-react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectShowsRun } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { IconButton } from '#renderer/ui/button.tsx';
import { Tabs } from '#renderer/ui/tabs.tsx';
import { JobList } from './bulk/job-list.tsx';
import { useTreeTasks } from './bulk/tree-tasks.tsx';
import { useIsRemote } from './remote/use-is-remote.ts';
import { SearchPanel } from './search/search-panel.tsx';
import { ZnodeTree } from './znode-tree.tsx';

export function SidePanel() {
  const t = useTranslate();
  const { panel, show, startTask } = useTreeTasks();
  const isRemote = useIsRemote();
  if (useSelect(selectShowsRun)) return <ZnodeTree />;
  return (
    <>
      <Tabs
        label={t('znodes.title')}
        value={panel}
        onChoose={show}
        tabs={[
          { value: 'tree', label: t('tree.tab'), content: <ZnodeTree /> },
          { value: 'search', label: t('search.tab'), content: <SearchPanel /> },
        ]}
        aside={
          <div className="flex">
            <IconButton label={t('usage.menu')} onClick={() => startTask({ kind: 'usage', path: '/' })}>
              <LayoutDashboard size="0.875rem" aria-hidden />
            </IconButton>
            {isRemote && (
              <IconButton
                label={t('remoteTree.rehearseMenu')}
                onClick={() => startTask({ kind: 'rehearse', path: '/' })}
              >
                <FlaskConical size="0.875rem" aria-hidden />
              </IconButton>
            )}
            {isRemote && (
              <IconButton label={t('undo.menu')} onClick={() => startTask({ kind: 'undo', id: null })}>
                <Undo2 size="0.875rem" aria-hidden />
              </IconButton>
            )}
            <IconButton
              changes
              label={t('tree.import')}
              onClick={() => startTask({ kind: 'import', path: '/' })}
            >
              <Import size="0.875rem" aria-hidden />
            </IconButton>
          </div>
        }
      />
      <JobList />
    </>
  );
}
