/** Shown for a path that does not exist: what has become of it, and the ways to bring it back. */

import { useState } from 'react';
import { escapeControls } from '#base/command-text.ts';
import { chrootOf } from '#base/connect-string.ts';
import { parentPath } from '#base/path.ts';
import { baseName } from '#renderer/format/znode-path.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { Draft } from '#renderer/store/draft.ts';
import { routeHash } from '#renderer/store/route.ts';
import type { SelectedZnode } from '#renderer/store/selection.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { isPendingTarget } from '#renderer/store/tree-jobs.ts';
import { Button } from '#renderer/ui/button.tsx';
import { DialogBoundary } from '#renderer/ui/dialog.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { useCan } from '../shared/capabilities/use-can.ts';
import { useTreeTasks } from './bulk/tree-tasks.tsx';
import { ChangesPanel } from './changes/changes-panel.tsx';
import { CreateDialog } from './create/create-dialog.tsx';
import { DraftPanel } from './edit/draft-panel.tsx';
import { FateText } from './past/fate-text.tsx';
import { useHasBackups } from './transfer/use-has-backups.ts';

export function MissingZnode(props: {
  readonly znode: Extract<SelectedZnode, { kind: 'absent' }>;
  readonly draft: Draft | null;
}) {
  const t = useTranslate();
  const [creating, setCreating] = useState(false);
  const { path, last } = props.znode;
  const isBeingWritten = useSelect(({ treeJobs }) => isPendingTarget(treeJobs, path));
  const parent = parentPath(path);
  const { startTask } = useTreeTasks();
  const hasBackups = useHasBackups();
  const hasHistory = useCan('past');
  const missingChroot = useSelect(({ remote }) =>
    remote?.hasRoot === false ? chrootOf(remote.connection.servers) : null,
  );
  if (props.draft !== null) {
    return (
      <div className="flex h-full p-2.5">
        <div className="flex min-w-0 grow flex-col rounded-lg border border-line bg-surface">
          <DraftPanel draft={props.draft} current={null} />
        </div>
      </div>
    );
  }
  if (missingChroot !== null)
    return <Message kind="empty" title={t('remote.noRoot', { path: missingChroot })} />;
  if (isBeingWritten) return <Message kind="waiting" title={t('znode.beingWritten', { path })} />;
  return (
    <div className="flex h-full flex-col">
      <Message
        kind="empty"
        title={t('znode.absent')}
        detail={
          <>
            <p className="font-mono text-xs break-all">{escapeControls(path)}</p>
            <div className="mt-1">
              {hasHistory ? (
                <FateText key={path} path={path} at={null} />
              ) : (
                <>
                  {t('znode.absentHelp')}{' '}
                  {last !== null && t('znode.absentWas', { version: last.stat.version })}
                </>
              )}
            </div>
          </>
        }
      >
        <div className="mt-1 flex flex-wrap items-center justify-center gap-2">
          <Button changes tone={hasHistory ? 'plain' : 'primary'} onClick={() => setCreating(true)}>
            {t('znode.createHere')}
          </Button>
          {hasBackups && (
            <Button onClick={() => startTask({ kind: 'restore', path })}>{t('tree.restore')}</Button>
          )}
          <a
            href={routeHash({ screen: 'znodes', path: parent })}
            className="px-2 underline underline-offset-2"
          >
            {t('znodes.up')}
          </a>
        </div>
      </Message>
      {hasHistory && (
        <div className="m-2.5 mt-0 flex min-h-0 grow basis-1/2 flex-col rounded-lg border border-line bg-surface">
          <ChangesPanel key={path} path={path} current={null} />
        </div>
      )}
      {creating && (
        <DialogBoundary onClose={() => setCreating(false)}>
          <CreateDialog parent={parent} name={baseName(path)} onClose={() => setCreating(false)} />
        </DialogBoundary>
      )}
    </div>
  );
}
