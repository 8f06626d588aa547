/** One incident: its header, the state of its run, and its tabs in the order of the work. */

import { ArrowLeft, Plus, Server } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import type { UploadTarget } from '#api/outage/diagnosis-upload.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { entryRoutes, type IncidentTab } from '#renderer/store/route.ts';
import { Banner } from '#renderer/ui/banner.tsx';
import { Button, IconButton } from '#renderer/ui/button.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { ScrollRegion } from '#renderer/ui/scroll-region.tsx';
import { Segmented } from '#renderer/ui/segmented.tsx';
import { Tabs } from '#renderer/ui/tabs.tsx';
import { EnvironmentTag } from '../clusters-screen/connections/environment-tag.tsx';
import { useConnections } from '../clusters-screen/connections/use-connections.ts';
import { CommandError } from '../shared/commands/command-error.tsx';
import { useQuery } from '../shared/commands/use-query.ts';
import { useOperations } from '../shared/context/operations-context.tsx';
import { ServerText } from '../shared/text/server-text.tsx';
import { useFormats } from '../shared/text/use-formats.ts';
import { EvidenceInput } from './diagnosis/evidence-input.tsx';
import { CauseTab, DataTab } from './evidence-tabs.tsx';
import { HostsDialog } from './hosts-dialog.tsx';
import { NextAction } from './next-action.tsx';
import { OwnConsole } from './own-console.tsx';
import { Pending, RunResult, StateTag } from './parts.tsx';
import { PlanTab } from './plan-tab.tsx';
import { RehearsalTab } from './rehearsal-tab.tsx';
import { ReportTab } from './report-tab.tsx';
import { CollectAgain, RunActivity, RunQuestion } from './run-controls.tsx';
import { DropOverlay, UploadStatus, useUpload } from './upload.tsx';
import { type IncidentProps, incidentRoute, useDecision } from './use-incident.ts';

export function IncidentPage({ id, tab }: { readonly id: string; readonly tab: IncidentTab }) {
  const { query } = useQuery('incident.read', { id }, { everyMs: 1_000 });
  const [settled, setSettled] = useState(query);
  // A failure stays visible during the next poll.
  if (query.kind !== 'waiting' && query !== settled) setSettled(query);
  const isGone = settled.kind === 'failed' && settled.failure.code === 'refused';
  return settled.last === null || isGone ? (
    <Pending query={settled} />
  ) : (
    <OwnConsole incident={settled.last.value} tab={tab}>
      <Workspace incident={settled.last.value} tab={tab} />
    </OwnConsole>
  );
}

const roles = {
  current: 'incident.roleCurrent',
  next: 'incident.roleNext',
  backup: 'incident.roleBackup',
} as const;

function useTabs(incident: IncidentProps['incident']) {
  const t = useTranslate();
  const [typedName, setTypedName] = useState('');
  const tabs = [
    ['cause', `1. ${t('incident.cause')}`, CauseTab],
    ['rehearsal', `2. ${t('incident.rehearsal')}`, RehearsalTab],
    ['plan', `3. ${t('incident.repair')}`, PlanTab],
    ['report', `4. ${t('incident.report')}`, ReportTab],
    ['data', t('incident.data'), DataTab],
  ] as const;
  return tabs.map(([value, label, Content]) => ({
    value,
    label,
    className: value === 'data' ? 'ml-4' : '',
    content: (
      <ScrollRegion label={label} className="relative min-h-0 grow overflow-y-auto p-3">
        {incident.progress.latest === null ? (
          <Undiagnosed incident={incident} />
        ) : (
          <Content incident={incident} typedName={typedName} onType={setTypedName} />
        )}
      </ScrollRegion>
    ),
  }));
}

function Workspace({ incident, tab }: IncidentProps & { readonly tab: IncidentTab }) {
  const t = useTranslate();
  const { navigate } = useOperations();
  const { id, progress } = incident;
  const [adding, setAdding] = useState<UploadTarget['role'] | null>(null);
  const role =
    adding ?? (progress.plan?.phases.some(({ state }) => state !== 'pending') ? 'next' : 'current');
  const { add, isDragging } = useUpload({ id, role }, () => setAdding(null));
  const tabs = useTabs(incident);
  return (
    <div className="@container relative flex h-full flex-col">
      <Header incident={incident}>
        <Button
          icon={<Plus size="0.875rem" aria-hidden />}
          aria-expanded={adding !== null}
          onClick={() => setAdding(adding === null ? role : null)}
        >
          {t('diagnose.add')}
        </Button>
      </Header>
      <UploadStatus />
      {incident.origin === 'foreign' && <Banner tone="warn">{t('incident.foreign')}</Banner>}
      {tab !== 'rehearsal' && <RunQuestion incident={incident} />}
      {adding !== null && (
        <div className="flex max-h-[60%] shrink-0 flex-col gap-2 overflow-y-auto border-b border-line p-3">
          <Segmented
            label={t('diagnose.add')}
            value={role}
            choices={(['current', 'next', 'backup'] as const).map((value) => ({
              value,
              label: t(roles[value]),
            }))}
            onChoose={setAdding}
          />
          <EvidenceInput onAdd={add} />
        </div>
      )}
      <Tabs
        label={t('nav.diagnose')}
        value={tab}
        onChoose={(chosen) => navigate(incidentRoute(id, chosen))}
        aside={
          tab === 'rehearsal' ? (
            <span className="text-xs text-ink-2">{t('incident.onlyCopies')}</span>
          ) : (
            <RunActivity incident={incident} />
          )
        }
        tabs={tabs}
      />
      {progress.latest !== null && <NextAction incident={incident} tab={tab} />}
      {isDragging && <DropOverlay text={t('diagnose.dropMore', { role: t(roles[role]) })} />}
    </div>
  );
}

function Header({ incident, children }: IncidentProps & { readonly children: ReactNode }) {
  const t = useTranslate();
  const { dateTime } = useFormats();
  const { navigate } = useOperations();
  const { title, state, connectionId, createdAtMs, origin, sources } = incident;
  const [isNaming, setNaming] = useState(false);
  const saved = useConnections().saved.find(({ id }) => id === connectionId);
  const connection = saved?.name ?? incident.connection;
  return (
    <div className="flex min-h-10 shrink-0 flex-wrap items-center gap-2 border-b border-line bg-surface px-3 py-1.5">
      <IconButton
        label={t('incident.all')}
        className="-ml-1.5"
        onClick={() => navigate(entryRoutes.diagnose)}
      >
        <ArrowLeft size="1rem" aria-hidden />
      </IconButton>
      <h2 className="text-md font-semibold">
        <ServerText text={title} />
      </h2>
      <StateTag state={state} />
      {saved?.isAsked === false && <EnvironmentTag environment={saved.environment} />}
      <span className="mr-auto text-xs text-ink-3">
        {[...(connection === null ? [] : [connection]), dateTime(createdAtMs)].join(' · ')}
      </span>
      {origin === 'own' && state === 'open' && (
        <Button icon={<Server size="0.875rem" aria-hidden />} onClick={() => setNaming(true)}>
          {t(sources.length === 0 ? 'incident.fromHosts' : 'incident.hosts')}
        </Button>
      )}
      {children}
      {isNaming && <HostsDialog incident={incident} connection={saved} onClose={() => setNaming(false)} />}
    </div>
  );
}

function Undiagnosed({ incident }: IncidentProps) {
  const t = useTranslate();
  const { decide, state } = useDecision(incident);
  if (incident.run !== 'none') return <Message kind="waiting" title={t('incident.diagnosing')} />;
  return (
    <div className="flex flex-col items-start gap-3">
      <RunResult progress={incident.progress} />
      {incident.sources.length > 0 ? (
        <CollectAgain incident={incident} />
      ) : (
        <Button onClick={() => decide({})}>{t('incident.diagnoseAgain')}</Button>
      )}
      <CommandError state={state} />
    </div>
  );
}
