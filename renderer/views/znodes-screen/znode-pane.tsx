/** Pane for one znode, with Data, ACL, Changes, Watchers and Stat tabs. */

import { Pencil } from 'lucide-react';
import type { ReactNode } from 'react';
import type { ZnodeLifetime } from '#api/tree/tree-listing.ts';
import type { ZnodeValue } from '#api/tree/znode.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { ZnodeTab } from '#renderer/store/action.ts';
import type { Draft } from '#renderer/store/draft.ts';
import type { SelectedZnode } from '#renderer/store/selection.ts';
import { selectIsServed, selectPast } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Banner } from '#renderer/ui/banner.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { type Tab, Tabs } from '#renderer/ui/tabs.tsx';
import { useCan } from '../shared/capabilities/use-can.ts';
import { useOperations } from '../shared/context/operations-context.tsx';
import { FailureText } from '../shared/text/failure-text.tsx';
import { AccessDenied } from './acl/access-denied.tsx';
import { AclPanel } from './acl/acl-panel.tsx';
import { ChangesPanel } from './changes/changes-panel.tsx';
import { WatchedChanges } from './changes/watched-changes.tsx';
import { DraftPanel } from './edit/draft-panel.tsx';
import { MissingZnode } from './missing-znode.tsx';
import { usePane } from './panes/pane-context.tsx';
import { PaneDiff } from './panes/pane-diff.tsx';
import { PastPane } from './past/past-pane.tsx';
import { StatPanel } from './stat/stat-panel.tsx';
import { useZnodeType } from './stat/use-znode-type.ts';
import { DataPanel } from './value/data-panel.tsx';
import { useDecodedValue } from './value/use-decoded-value.ts';
import { WatchersPanel } from './watchers-panel.tsx';
import { ZnodeHeading } from './znode-heading.tsx';
import { ZnodeLayout } from './znode-layout.tsx';

export function ZnodePane() {
  const t = useTranslate();
  const { index } = usePane();
  const { znode } = useSelect(({ selection }) => selection.panes[index] ?? selection.panes[0]);
  const draft = useSelect((state) => (znode.kind === 'none' ? null : (state.drafts.get(znode.path) ?? null)));
  const past = useSelect(selectPast);
  if (past?.at && znode.kind !== 'none')
    return <PastPane key={znode.path} path={znode.path} past={{ ...past, at: past.at }} />;
  switch (znode.kind) {
    case 'none':
      return null;
    case 'loading':
      return (
        <WithDraft draft={draft}>
          <Message kind="waiting" title={t('znode.loading', { path: znode.path })} />
        </WithDraft>
      );
    case 'failed':
      return (
        <WithDraft draft={draft}>
          <UnreadableZnode znode={znode} />
        </WithDraft>
      );
    case 'absent':
      return <MissingZnode znode={znode} draft={draft} />;
    case 'present':
      return <LoadedZnode znode={znode} draft={draft} />;
  }
}

/** Keeps a draft editable while its znode cannot be read. */
function WithDraft(props: { readonly draft: Draft | null; readonly children: ReactNode }) {
  const { draft } = props;
  if (draft === null) return props.children;
  return (
    <div className="flex h-full flex-col overflow-y-auto">
      <div className="shrink-0">{props.children}</div>
      <div className="m-2.5 flex min-h-80 grow flex-col rounded-lg border border-line bg-surface">
        <DraftPanel draft={draft} current={draft.base.value} />
      </div>
    </div>
  );
}

function UnreadableZnode({ znode }: { readonly znode: Extract<SelectedZnode, { kind: 'failed' }> }) {
  const t = useTranslate();
  const { failure, path } = znode;
  if (failure.code !== 'noAuth')
    return <Message kind="failed" title={t('znode.failed')} detail={<FailureText failure={failure} />} />;
  return (
    <Message
      kind="failed"
      title={t('znode.locked')}
      // No handler is needed: the znode reloads automatically once access is granted.
      detail={<AccessDenied path={path} permission="read" onChange={() => undefined} />}
    />
  );
}

function LoadedZnode(props: {
  readonly znode: Extract<SelectedZnode, { kind: 'present' }>;
  readonly draft: Draft | null;
}) {
  const { znode, draft } = props;
  const t = useTranslate();
  const nature = useZnodeType(znode.value);
  // Watches do not fire while the ensemble is unavailable, so the value may be stale.
  const isServed = useSelect(selectIsServed);
  return (
    <div className="@container flex h-full flex-col">
      {(znode.failure !== null || !isServed) && (
        <Banner tone="warn">
          {t('znode.stale')} {znode.failure !== null && <FailureText failure={znode.failure} />}
        </Banner>
      )}
      <ZnodeHeading value={znode.value} nature={nature} isEditing={draft !== null} />
      <ZnodeLayout value={znode.value} nature={nature}>
        <ZnodeTabs value={znode.value} draft={draft} nature={nature} />
      </ZnodeLayout>
    </div>
  );
}

function ZnodeTabs(props: {
  readonly value: ZnodeValue;
  readonly draft: Draft | null;
  readonly nature: ZnodeLifetime | null;
}) {
  const t = useTranslate();
  const { dispatch } = useOperations();
  const { index, isOnlyPane } = usePane();
  const selectedTab = useSelect(({ selection }) => (selection.panes[index] ?? selection.panes[0]).tab);
  const hasHistory = useCan('past');
  const hasSessions = useCan('sessions');
  const { value, draft, nature } = props;
  const all: readonly (Tab<ZnodeTab> | false)[] = [
    {
      value: 'data',
      label: (
        <span className="flex items-center gap-1">
          {t('znode.data')}
          {draft !== null && (
            <Pencil size="0.75rem" className="text-warn" role="img" aria-label={t('znodes.unsaved')} />
          )}
        </span>
      ),
      content: draft === null ? <DataPanel value={value} /> : <DraftPanel draft={draft} current={value} />,
    },
    { value: 'acl', label: t('znode.acl'), content: <AclPanel key={value.path} value={value} /> },
    {
      value: 'changes',
      label: t('watch.title'),
      content: hasHistory ? (
        <ChangesTab key={value.path} value={value} />
      ) : (
        <WatchedChanges path={value.path} />
      ),
    },
    hasSessions && {
      value: 'watchers',
      label: t('sessions.watcherList'),
      content: <WatchersPanel path={value.path} />,
    },
    {
      value: 'stat',
      label: t('znode.stat'),
      // Wide panes show Stat in a sidebar instead.
      className: '@4xl:hidden',
      content: (
        <div className="overflow-y-auto">
          <StatPanel value={value} nature={nature} />
        </div>
      ),
    },
    !isOnlyPane && { value: 'difference', label: t('panes.difference'), content: <PaneDiff value={value} /> },
  ];
  const tabs = all.filter((tab) => tab !== false);
  return (
    <Tabs<ZnodeTab>
      label={t('znode.about')}
      value={tabs.some((tab) => tab.value === selectedTab) ? selectedTab : 'data'}
      tabs={tabs}
      onChoose={(next) => dispatch({ kind: 'znodeTab.chosen', pane: index, tab: next })}
    />
  );
}

function ChangesTab({ value }: { readonly value: ZnodeValue }) {
  return <ChangesPanel path={value.path} current={useDecodedValue(value)} />;
}
