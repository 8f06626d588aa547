/** Lists the incidents, and starts one from hosts, from files or from the sample. */

import { Server } from 'lucide-react';
import { useState } from 'react';
import type { IncidentSummary } from '#api/outage/incidents.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { routeHash } from '#renderer/store/route.ts';
import { Button } from '#renderer/ui/button.tsx';
import { Panel } from '#renderer/ui/panel.tsx';
import { useConnections } from '../clusters-screen/connections/use-connections.ts';
import { CommandError } from '../shared/commands/command-error.tsx';
import { ConfirmButton } from '../shared/commands/confirm-button.tsx';
import { useCommand } from '../shared/commands/use-command.ts';
import { useQuery } from '../shared/commands/use-query.ts';
import { useOperations } from '../shared/context/operations-context.tsx';
import { ServerText } from '../shared/text/server-text.tsx';
import { useFormats } from '../shared/text/use-formats.ts';
import { EvidenceInput } from './diagnosis/evidence-input.tsx';
import { HostsDialog } from './hosts-dialog.tsx';
import { StateTag } from './parts.tsx';
import { DropOverlay, UploadStatus, useUpload } from './upload.tsx';
import { incidentRoute } from './use-incident.ts';

export function StartPage() {
  const t = useTranslate();
  const { navigate } = useOperations();
  const sample = useCommand('incident.sample');
  const connection = useConnections().saved.find(({ isAsked }) => isAsked);
  const { add, isDragging } = useUpload({ id: null, role: 'current', connection: connection?.name });
  const [isNaming, setNaming] = useState(false);
  const openSample = async () => {
    const opened = await sample.send({});
    if (opened.ok) navigate(incidentRoute(opened.value.id));
  };
  return (
    <div className="@container relative flex h-full flex-col">
      <UploadStatus />
      <div className="relative min-h-0 grow overflow-y-auto">
        <div className="flex flex-col gap-3 p-4">
          <h2 className="text-xl font-semibold">{t('diagnose.title')}</h2>
          <section className="rounded-lg border border-line bg-surface">
            <div className="flex flex-col items-start gap-3 p-4">
              <p className="text-md">{t('diagnose.introduction')}</p>
              <Button
                tone="primary"
                icon={<Server size="0.875rem" aria-hidden />}
                onClick={() => setNaming(true)}
              >
                {t('incident.fromHosts')}
              </Button>
            </div>
            <details className="border-t border-line px-4 py-2">
              <summary className="w-fit cursor-pointer rounded leading-6 text-ink-2">
                {t('incident.fromFiles')}
              </summary>
              <div className="py-2">
                <EvidenceInput onAdd={add} />
              </div>
            </details>
          </section>
          <button
            type="button"
            className="self-start rounded leading-6 text-accent hover:underline"
            disabled={sample.state.kind === 'running'}
            onClick={() => void openSample()}
          >
            {t('incident.sample')}
          </button>
          <CommandError state={sample.state} />
          <IncidentList />
          <p className="text-ink-3">{t('diagnose.privacy')}</p>
        </div>
      </div>
      {isNaming && (
        <HostsDialog key={connection?.id} connection={connection} onClose={() => setNaming(false)} />
      )}
      {isDragging && <DropOverlay text={t('diagnose.dropFirst')} />}
    </div>
  );
}

function IncidentList() {
  const t = useTranslate();
  const { query, refetch } = useQuery('incident.list', {}, { everyMs: 5_000 });
  const incidents = query.last?.value ?? [];
  if (incidents.length === 0)
    return <CommandError state={query.kind === 'failed' ? query : { kind: 'idle' }} />;
  return (
    <Panel title={t('incident.saved')}>
      <ul>
        {incidents.map((incident) => (
          <IncidentRow key={incident.id} {...incident} onDeleted={refetch} />
        ))}
      </ul>
    </Panel>
  );
}

function IncidentRow({
  id,
  title,
  connection,
  createdAtMs,
  state,
  onDeleted,
}: IncidentSummary & { readonly onDeleted: () => void }) {
  const t = useTranslate();
  const { bytes, dateTime } = useFormats();
  const size = useQuery('incident.measure', {}).query.last?.value[id];
  return (
    <li className="flex flex-wrap items-center gap-x-3 border-t border-line px-3 py-1.5">
      <a
        href={routeHash(incidentRoute(id))}
        className="min-w-0 py-0.5 font-medium break-words text-accent hover:underline"
      >
        <ServerText text={title} />
      </a>
      <StateTag state={state} />
      <span className="mr-auto text-ink-2">{connection}</span>
      <span className="text-ink-2 tabular-nums">{dateTime(createdAtMs)}</span>
      <span className="w-20 text-right text-ink-2 tabular-nums">
        {size === undefined ? t('common.unknown') : bytes(size)}
      </span>
      <ConfirmButton
        name="incident.delete"
        input={{ id }}
        tone="quiet"
        label={t('incident.delete')}
        question={t(state === 'verified' ? 'incident.deleteHelp' : 'incident.deleteOpenHelp')}
        onDone={onDeleted}
      />
    </li>
  );
}
