/** A znode at an earlier moment, and what has become of it. */
import { ArchiveRestore } from 'lucide-react';
import type { CommandOutput } from '#api/commands.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { ZnodeTab } from '#renderer/store/action.ts';
import { ofRun, type PastRoute } from '#renderer/store/past-route.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { isLater } from '#renderer/store/tree-marks.ts';
import { Message } from '#renderer/ui/message.tsx';
import { type Tab, Tabs } from '#renderer/ui/tabs.tsx';
import { useLastKnown } from '../../shared/commands/use-last-known.ts';
import { useQuery } from '../../shared/commands/use-query.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { FailureText } from '../../shared/text/failure-text.tsx';
import { AclTable } from '../acl/acl-panel.tsx';
import { ChangesPanel } from '../changes/changes-panel.tsx';
import { usePane } from '../panes/pane-context.tsx';
import { StatPanel } from '../stat/stat-panel.tsx';
import { DataPanel } from '../value/data-panel.tsx';
import { ZnodeHeading } from '../znode-heading.tsx';
import { ZnodeLayout } from '../znode-layout.tsx';
import { FateText } from './fate-text.tsx';
import { MomentDiff } from './moment-diff.tsx';
import { RestoreButton } from './restore-button.tsx';

type PastZnode = NonNullable<CommandOutput<'history.znode'>>;
type Moment = PastRoute & { readonly at: string };

const refreshMs = 4_000;

export function PastPane({ path, past }: { readonly path: string; readonly past: Moment }) {
  const t = useTranslate();
  const { query } = useQuery('history.znode', { ...ofRun(past), path, at: past.at });
  const compared = useQuery(
    'history.znode',
    { ...ofRun(past), path, at: past.against },
    { everyMs: refreshMs },
  );
  const shown = useLastKnown(query.last ?? undefined);
  const other = compared.query.last?.value;
  if (query.kind === 'failed')
    return (
      <Message kind="failed" title={t('znode.failed')} detail={<FailureText failure={query.failure} />} />
    );
  if (shown === undefined) return <Message kind="waiting" title={t('znode.loading', { path })} />;
  const znode = shown.value;
  if (znode === null)
    return (
      <div className="flex h-full flex-col">
        <Message kind="empty" title={t('past.absent')} detail={<FateText path={path} at={past.at} />} />
        <div className="m-2.5 mt-0 flex min-h-0 grow basis-2/3 flex-col rounded-lg border border-line bg-surface">
          <ChangesPanel path={path} current={null} />
        </div>
      </div>
    );
  const isDeletedLater = other === null && (past.against === null || isLater(past.against, past.at));
  const canRestore = znode.stat.ephemeralOwner === '0';
  return (
    <div className="@container flex h-full flex-col">
      <ZnodeHeading
        value={znode}
        nature={znode.nature}
        isEditing={false}
        actions={
          canRestore && (
            <RestoreButton path={path} at={past.at} icon={<ArchiveRestore size="0.875rem" aria-hidden />}>
              {t('past.restoreMoment')}
            </RestoreButton>
          )
        }
      />
      {isDeletedLater && (
        <div className="mx-2.5 mb-2 rounded-lg border border-bad bg-surface px-3 py-1.5">
          <FateText path={path} at={past.against} restorePoint={past.at} />
        </div>
      )}
      <ZnodeLayout value={znode} nature={znode.nature}>
        <PastTabs znode={znode} past={past} isChanged={isChanged(znode, other)} />
      </ZnodeLayout>
    </div>
  );
}

function isChanged({ stat }: PastZnode, other: PastZnode | null | undefined): boolean {
  return Boolean(other && (other.stat.mzxid !== stat.mzxid || other.stat.aversion !== stat.aversion));
}

function PastTabs(props: { readonly znode: PastZnode; readonly past: Moment; readonly isChanged: boolean }) {
  const t = useTranslate();
  const { dispatch } = useOperations();
  const { index } = usePane();
  const selected = useSelect(({ selection }) => (selection.panes[index] ?? selection.panes[0]).tab);
  const { znode, past } = props;
  const isEarlier = past.against === null || isLater(past.against, past.at);
  const sides = [
    { at: past.at, label: t('past.thisMoment') },
    { at: past.against, label: t(past.against === null ? 'past.now' : 'past.otherMoment') },
  ] as const;
  const all: readonly (Tab<ZnodeTab> | false)[] = [
    { value: 'data', label: t('znode.data'), content: <DataPanel value={znode} /> },
    props.isChanged && {
      value: 'difference',
      label: <span className="text-warn">{t('past.difference')}</span>,
      content: (
        <div className="flex min-h-0 grow flex-col gap-2 p-3">
          <MomentDiff path={znode.path} before={sides[isEarlier ? 0 : 1]} after={sides[isEarlier ? 1 : 0]} />
        </div>
      ),
    },
    {
      value: 'acl',
      label: t('znode.acl'),
      content: (
        <div className="overflow-y-auto p-3">
          <AclTable acl={znode.acl} />
        </div>
      ),
    },
    {
      value: 'changes',
      label: t('watch.title'),
      content: <ChangesPanel key={znode.path} path={znode.path} current={null} />,
    },
    {
      value: 'stat',
      label: t('znode.stat'),
      className: '@4xl:hidden',
      content: (
        <div className="overflow-y-auto">
          <StatPanel value={znode} nature={znode.nature} />
        </div>
      ),
    },
  ];
  const tabs = all.filter((tab) => tab !== false);
  return (
    <Tabs<ZnodeTab>
      label={t('znode.about')}
      value={tabs.some((tab) => tab.value === selected) ? selected : 'data'}
      tabs={tabs}
      onChoose={(tab) => dispatch({ kind: 'znodeTab.chosen', pane: index, tab })}
    />
  );
}
