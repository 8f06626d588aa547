/** Result of a bulk operation, with the button that undoes it. */

import type { Deletion, TreeOperationView, TreeWriteRequest } from '#api/tree/tree-operations.ts';
import { isVerified, verifiedText } from '#api/tree/write-preview.ts';
import { escapeControls } from '#base/command-text.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { routeHash } from '#renderer/store/route.ts';
import { Button } from '#renderer/ui/button.tsx';
import { useCan } from '../../shared/capabilities/use-can.ts';
import { FailureText } from '../../shared/text/failure-text.tsx';
import { ServerText } from '../../shared/text/server-text.tsx';
import { DifferenceWarnings, TreeWarnings } from '../../shared/text/tree-warnings.tsx';
import { AclResult } from '../acl/recursive-acl.tsx';
import { UnreadableList } from '../remote/unreadable-list.tsx';
import { RestoreButton } from './restore-button.tsx';
import { useTreeTasks } from './tree-tasks.tsx';

export function JobResult({
  job,
  view,
  isLastWrite,
}: {
  readonly job: TreeWriteRequest;
  readonly view: TreeOperationView;
  /** An earlier write is undone from the list of undo files, so that the button cannot be mistaken. */
  readonly isLastWrite: boolean;
}) {
  const t = useTranslate();
  const canRestore = useCan('copies');
  const { startTask } = useTreeTasks();
  const { outcome, error, state } = view;
  const undo = outcome !== null && 'undo' in outcome ? outcome.undo : error?.facts['undo'];
  return (
    <div role="status" className="flex flex-col gap-1 text-ink-2">
      {isLastWrite && typeof undo === 'string' && (
        <Button className="self-start" onClick={() => startTask({ kind: 'undo', id: undo })}>
          {t('undo.button')}
        </Button>
      )}
      {state === 'stopped' && <p>{t('bulk.stopped')}</p>}
      {error !== null && (state !== 'stopped' || 'temporaryAcls' in error.facts) && (
        <div className="text-bad">
          <FailureText failure={error} />
        </div>
      )}
      {outcome?.kind === 'delete' && job.kind === 'delete' && (
        <>
          <Deleted deletion={outcome} />
          <TreeWarnings warnings={outcome.warnings} />
          {outcome.backup !== null && <BackupLink name={outcome.backup} />}
          {canRestore && outcome.deleted > 0 && <RestoreButton job={job} />}
        </>
      )}
      {outcome?.kind === 'acl' && <AclResult outcome={outcome} />}
      {outcome?.kind === 'written' && (
        <>
          <p>
            {t('bulk.written', {
              added: outcome.plan.difference.added,
              changed: outcome.plan.difference.changed,
              removed: outcome.plan.difference.removed,
            })}
          </p>
          {outcome.differing > 0 && (
            <p className="text-warn">{t('bulk.differing', { count: outcome.differing })}</p>
          )}
          {isVerified(outcome) && (
            <p className="text-ok">
              <ServerText text={verifiedText({ hasVersions: outcome.hasVersions === true })} />
            </p>
          )}
          <DifferenceWarnings difference={outcome.plan.difference} />
          <UnreadableList unreadable={outcome.plan.difference.unreadable} />
          {outcome.before !== null && <BackupLink name={outcome.before} />}
          {job.kind === 'copy' && job.move && <SourceResult source={outcome.source} />}
        </>
      )}
    </div>
  );
}

function SourceResult({ source }: { readonly source: Deletion | null }) {
  const t = useTranslate();
  if (source === null) return <p className="text-warn">{t('bulk.sourceKept')}</p>;
  return source.left === 0 ? <p>{t('bulk.sourceDeleted')}</p> : <Deleted deletion={source} />;
}

const reasons = {
  changed: 'bulk.left.changed',
  hasChildren: 'bulk.left.hasChildren',
  ephemeral: 'bulk.left.ephemeral',
  unreadable: 'remoteTree.noRead',
  failed: 'bulk.left.failed',
} as const;
const leftShownMax = 20;

function Deleted({ deletion }: { readonly deletion: Deletion }) {
  const t = useTranslate();
  const { deleted, left, leftListed } = deletion;
  return (
    <>
      <p>{t('bulk.deleted', { count: deleted })}</p>
      {left > 0 && (
        <details>
          <summary className="cursor-pointer text-warn">{t('bulk.left', { count: left })}</summary>
          <ul className="mt-1 text-xs">
            {leftListed.slice(0, leftShownMax).map(({ path, why }) => (
              <li key={path} className="flex flex-wrap gap-x-2">
                <a href={routeHash({ screen: 'znodes', path })} className="font-mono break-all underline">
                  {escapeControls(path)}
                </a>
                <span>{t(reasons[why])}</span>
              </li>
            ))}
          </ul>
        </details>
      )}
    </>
  );
}

function BackupLink({ name }: { readonly name: string }) {
  const t = useTranslate();
  return (
    <a
      href={routeHash({ screen: 'backups', backup: name, restoring: null })}
      className="underline underline-offset-2"
    >
      {t('bulk.backupLink')}
    </a>
  );
}
