/** Pane for one znode, with Data, ACL, Changes, Watchers and Stat tabs. */
import { Pencil } from 'lucide-react';
import type { ReactNode } from 'react';
import type { ZnodeLifetime } from '#api/tree/tree-listing.ts';
import type { ZnodeValue } from '#api/tree/znode.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { ZnodeTab } from '#renderer/store/action.ts';
import type { Draft } from '#renderer/store/draft.ts';
import type { SelectedZnode } from '#renderer/store/selection.ts';
import { selectIsServed } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Banner } from '#renderer/ui/banner.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { Segmented } from '#renderer/ui/segmented.tsx';
import { type Tab, Tabs } from '#renderer/ui/tabs.tsx';
import { useCan } from '../shared/capabilities/use-can.ts';
import { useOperations } from '../shared/context/operations-context.tsx';
import { FailureText } from '../shared/text/failure-text.tsx';
import { AccessDenied } from './acl/access-denied.tsx';
import { AclPanel } from './acl/acl-panel.tsx';
import { ChangesPanel } from './changes/changes-panel.tsx';
import { DraftPanel } from './edit/draft-panel.tsx';
import { HistoryPanel } from './history/history-panel.tsx';
import { MissingZnode } from './missing-znode.tsx';
import { usePane } from './panes/pane-context.tsx';
import { PaneDiff } from './panes/pane-diff.tsx';
import { StatPanel } from './stat/stat-panel.tsx';
import { useZnodeType } from './stat/use-znode-type.ts';
import { DataPanel } from './value/data-panel.tsx';
import { useDecodedValue } from './value/use-decoded-value.ts';
import { WatchersPanel } from './watchers-panel.tsx';
import { ZnodeHeading } from './znode-heading.tsx';

export function ZnodePane() {
  const t = useTranslate();
  const { index } = usePane();
  const { znode } = useSelect(({ selection }) => selection.panes[index] ?? selection.panes[0]);
  const draft = useSelect((state) => (znode.kind === 'none' ? null : (state.drafts.get(znode.path) ?? null)));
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
  const { isOnlyPane } = usePane();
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
      <div className="flex min-h-0 grow gap-2.5 px-2.5 pb-2.5">
        <section
          // With several panes, the enclosing section has the label.
          aria-label={isOnlyPane ? znode.path : undefined}
          className="flex min-w-0 grow flex-col overflow-hidden rounded-lg border border-line bg-surface"
        >
          <ZnodeTabs value={znode.value} draft={draft} nature={nature} />
        </section>
        <section
          aria-label={isOnlyPane ? t('znode.stat') : undefined}
          className="hidden w-60 shrink-0 overflow-y-auto rounded-lg border border-line bg-surface @4xl:block"
        >
          <h2 className="px-3 pt-2 text-sm font-semibold">{t('znode.stat')}</h2>
          <StatPanel value={znode.value} nature={nature} />
        </section>
      </div>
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
  const canWatch = useCan('client');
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
    (hasHistory || canWatch) && {
      value: hasHistory && selectedTab !== 'changes' ? 'history' : 'changes',
      label: t('watch.title'),
      content: <ChangesTab key={value.path} value={value} />,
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

/** The past versions of the znode, or its changes as they happen. */
function ChangesTab({ value }: { readonly value: ZnodeValue }) {
  const t = useTranslate();
  const { dispatch } = useOperations();
  const { index } = usePane();
  const isLive = useSelect(
    ({ selection }) => (selection.panes[index] ?? selection.panes[0]).tab === 'changes',
  );
  const hasHistory = useCan('past');
  const canWatch = useCan('client');
  return (
    <>
      {hasHistory && canWatch && (
        <div className="px-3 pt-2">
          <Segmented<ZnodeTab>
            label={t('watch.title')}
            value={isLive ? 'changes' : 'history'}
            choices={[
              { value: 'history', label: t('history.title') },
              { value: 'changes', label: t('watch.live') },
            ]}
            onChoose={(tab) => dispatch({ kind: 'znodeTab.chosen', pane: index, tab })}
          />
        </div>
      )}
      {isLive || !hasHistory ? <ChangesPanel path={value.path} /> : <HistoryTab value={value} />}
    </>
  );
}

function HistoryTab({ value }: { readonly value: ZnodeValue }) {
  return <HistoryPanel path={value.path} current={useDecodedValue(value)} />;
}
