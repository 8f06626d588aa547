/** Edit → diff → commit. The draft is kept through conflicts and errors until it is written or discarded. */
import { useEffect } from 'react';
import type { ZnodeAcl, ZnodeValue } from '#api/tree/znode.ts';
import { decodeZnodeValue } from '#renderer/bridge/compression.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { Draft } from '#renderer/store/draft.ts';
import { isChanged } from '#renderer/store/znode-edit.ts';
import { Banner } from '#renderer/ui/banner.tsx';
import { useBlocked } from '#renderer/ui/blocked.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { useQuery } from '../../shared/commands/use-query.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { useShortcut } from '../../shared/shortcuts/use-shortcut.ts';
import { FailureText } from '../../shared/text/failure-text.tsx';
import { aclPollMs } from '../acl/acl-panel.tsx';
import { shortAclText } from '../create/acl-fields.tsx';
import { RecreateButton } from '../create/recreate-button.tsx';
import { usePane } from '../panes/pane-context.tsx';
import { ContentDiff } from '../value/content-diff.tsx';
import { DraftConflict } from './draft-conflict.tsx';
import { DraftEditor } from './draft-editor.tsx';
import { DraftReview } from './draft-review.tsx';

const emptyContent = { kind: 'text', text: '', lineEnd: 'lf' } as const;

/** `current` is the latest value on the server, or null if the znode was deleted. */
export function DraftPanel({
  draft,
  current,
}: {
  readonly draft: Draft;
  readonly current: ZnodeValue | null;
}) {
  const t = useTranslate();
  const { dispatch, commitDraft } = useOperations();
  const { path, stat } = draft.base.value;

  // The ACL cannot be read after a deletion, so it is read while the znode exists.
  const { query } = useQuery('znode.acl', { path }, { everyMs: aclPollMs, isEnabled: current !== null });
  const acl = query.last?.value.stat.czxid === stat.czxid ? query.last.value.acl : null;
  const { kind } = draft.stage;
  // A znode that was created again can have the same version, so the server would not reject the write.
  const successor = kind === 'reviewing' && current?.stat.czxid !== stat.czxid ? current : null;
  useEffect(() => {
    if (successor !== null)
      void decodeZnodeValue(successor).then((theirs) => dispatch({ kind: 'edit.conflicted', path, theirs }));
  }, [successor, dispatch, path]);
  const canAdvance = (kind === 'typing' || kind === 'reviewing') && isChanged(draft);
  // The shortcut advances one stage per press, so it cannot skip the review.
  const advance = () => (kind === 'typing' ? dispatch({ kind: 'edit.reviewed', path }) : commitDraft(path));
  const { isActive } = usePane();
  const isBlocked = useBlocked(kind === 'reviewing') !== null;
  useShortcut('znodes.goOn', canAdvance && isActive && !isBlocked ? advance : null);
  return (
    <section aria-label={t('edit.title', { path })} className="flex min-h-0 grow flex-col overflow-hidden">
      <ConcurrentChangeBanner draft={draft} current={current} />
      <div className="flex min-h-0 grow flex-col gap-2 overflow-y-auto p-3">
        <p className="flex shrink-0 items-baseline justify-between gap-3 text-xs text-ink-3">
          <strong className="font-medium text-ink">{t('edit.unwritten')}</strong>
          {t('edit.basedOn', { version: stat.version })}
        </p>
        <Stage draft={draft} acl={acl} />
      </div>
    </section>
  );
}

interface StageProps {
  readonly draft: Draft;
  /** The last known ACL of the edited znode. */
  readonly acl: readonly ZnodeAcl[] | null;
}

function Stage({ draft, acl }: StageProps) {
  const t = useTranslate();
  const { stage } = draft;
  switch (stage.kind) {
    case 'typing':
      return <DraftEditor draft={draft} />;
    case 'reviewing':
    case 'committing':
    case 'resolving':
      return <DraftReview draft={draft} />;
    case 'conflicted':
      return stage.theirs === null ? (
        <DraftDeleted draft={draft} acl={acl} />
      ) : (
        <DraftConflict draft={draft} theirs={stage.theirs} />
      );
    case 'failed':
      return (
        <>
          <div role="alert" className="shrink-0 rounded-md bg-bad-soft px-3 py-2 text-bad">
            <p className="font-medium">
              {stage.isWritten === false ? t('edit.notWritten') : t('edit.outcomeUnknown')}
            </p>
            <FailureText failure={stage.failure} />
          </div>
          <DraftReview draft={draft} />
        </>
      );
  }
}

/** Warns of a concurrent write or deletion immediately, before the commit would fail. */
function ConcurrentChangeBanner({
  draft,
  current,
}: {
  readonly draft: Draft;
  readonly current: ZnodeValue | null;
}) {
  const t = useTranslate();
  const { dispatch } = useOperations();
  const { kind } = draft.stage;
  const { path } = draft.base.value;
  if (kind === 'committing' || kind === 'resolving') return null;
  if (current === null) {
    if (kind === 'conflicted') return null;
    return (
      <Banner
        tone="warn"
        action={
          <Button onClick={() => dispatch({ kind: 'edit.conflicted', path, theirs: null })}>
            {t('edit.resolve')}
          </Button>
        }
      >
        {t('edit.deletedWhileEditing')}
      </Banner>
    );
  }
  const { version, czxid } = current.stat;
  const knownStat =
    draft.stage.kind === 'conflicted' ? draft.stage.theirs?.value.stat : draft.base.value.stat;
  if (version === knownStat?.version && czxid === knownStat.czxid) return null;
  return (
    <Banner
      tone="warn"
      action={
        <Button
          onClick={() =>
            void decodeZnodeValue(current).then((theirs) =>
              dispatch({ kind: 'edit.conflicted', path, theirs }),
            )
          }
        >
          {t('edit.rebase', { version })}
        </Button>
      }
    >
      {t('edit.changedWhileEditing', { version })}
    </Banner>
  );
}

/** Offers to recreate a znode that was deleted while it was being edited. */
function DraftDeleted({ draft, acl }: StageProps) {
  const t = useTranslate();
  const { dispatch } = useOperations();
  const { isActive } = usePane();
  const { base, content } = draft;
  const { path } = base.value;
  return (
    <>
      <div role="alert" className="shrink-0 rounded-md bg-warn-soft px-3 py-2 text-warn">
        <p className="font-medium">{t('edit.deleted')}</p>
        <p className="break-words">
          {t('edit.deletedHelp')} {acl !== null && <span className="font-mono">{shortAclText(acl)}</span>}
        </p>
      </div>
      <ContentDiff
        label={t('edit.yours')}
        before={{ label: t('edit.deletedLabel'), content: emptyContent }}
        after={{ label: t('edit.yours'), content }}
      />
      <div className="flex shrink-0 flex-wrap justify-end gap-2">
        <Button onClick={() => dispatch({ kind: 'edit.discarded', path })}>{t('edit.discard')}</Button>
        <Button onClick={() => dispatch({ kind: 'edit.reopened', path })}>{t('edit.back')}</Button>
        <RecreateButton
          tone="primary"
          autoFocus={isActive}
          path={path}
          content={content}
          compression={base.compression}
          lastVersion={base.value.stat.version}
          readAcl={async () => acl}
          onCreated={() => dispatch({ kind: 'edit.discarded', path })}
        >
          {t('edit.recreate')}
        </RecreateButton>
      </div>
    </>
  );
}
