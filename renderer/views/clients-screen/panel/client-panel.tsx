/** The side panel of a client: its process, its fired watches and its session. */

import { X } from 'lucide-react';
import type { ClientView } from '#api/traffic/clients.ts';
import { escapeControls } from '#base/command-text.ts';
import { hexId, parseId } from '#base/ids.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { IconButton } from '#renderer/ui/button.tsx';
import { SidePanelBoundary } from '#renderer/ui/error-boundary.tsx';
import { type Fact, FactList } from '#renderer/ui/fact-list.tsx';
import { ScrollRegion } from '#renderer/ui/scroll-region.tsx';
import { useClientFault } from '../../faults-screen/use-client-fault.tsx';
import { useCan } from '../../shared/capabilities/use-can.ts';
import { ClientLink, clientKey } from '../../shared/client-display/client-link.tsx';
import { ClientState } from '../../shared/client-display/client-state.tsx';
import { locksText } from '../../shared/client-display/locks-text.ts';
import { processText } from '../../shared/client-display/process-text.ts';
import { usePolledQuery } from '../../shared/commands/use-polled-query.ts';
import { useFormats } from '../../shared/text/use-formats.ts';
import { FiredWatches } from './fired-watches.tsx';
import { SessionDetails } from './session-details.tsx';

const clientsShownMax = 100;

/** `client` is as in the route. A pid can stand for several clients. */
export function ClientPanel({
  client,
  onClose,
}: {
  readonly client: string | null;
  readonly onClose: () => void;
}) {
  return (
    <SidePanelBoundary resetKey={client} onClose={onClose}>
      {client !== null && <Panel key={client} selected={client} onClose={onClose} />}
    </SidePanelBoundary>
  );
}

function Panel({ selected, onClose }: { readonly selected: string; readonly onClose: () => void }) {
  const t = useTranslate();
  const localize = useLocalize();
  const hasRecord = useCan('requests');
  const { query } = usePolledQuery(
    'client.list',
    { client: selected, count: clientsShownMax },
    { everyMs: 2_000, isEnabled: hasRecord },
  );
  // A test of the client ends its session, and the dialog must stay.
  const fault = useClientFault();
  const clients = query.last?.value.clients ?? [];
  const client = clients.length === 1 ? clients[0] : undefined;
  const named = parseId(selected);
  const isUnknown = !hasRecord || (query.kind === 'failed' && clients.length === 0);
  const own = client?.sessions.find(({ id }) => id === named) ?? client?.sessions[0];
  const session = isUnknown ? named : (own?.id ?? null);
  const title =
    client !== undefined
      ? escapeControls(localize(client.name))
      : clients.length > 1
        ? t('clients.ofProcess', { count: query.last?.value.total ?? 0 })
        : session === null
          ? t('sessions.name')
          : t('sessions.session', { id: hexId(session) });
  return (
    <aside aria-label={title} className="flex w-72 shrink-0 flex-col border-l border-line min-[80rem]:w-80">
      <header className="flex min-h-9 shrink-0 items-center justify-between gap-2 px-3">
        <h3 className="text-sm font-semibold wrap-anywhere">{title}</h3>
        <IconButton label={t('clients.close')} onClick={onClose}>
          <X size="1rem" aria-hidden />
        </IconButton>
      </header>
      <ScrollRegion label={title} className="flex min-h-0 grow flex-col gap-3 overflow-y-auto px-3 pb-3">
        {client !== undefined && <ClientFacts client={client} />}
        {clients.length > 1 && (
          <ul>
            {clients.map((it) => (
              <li key={it.id} className="flex min-h-6 items-center justify-between gap-2 wrap-anywhere">
                <ClientLink client={it} /> <ClientState client={it} />
              </li>
            ))}
          </ul>
        )}
        {client !== undefined && <FiredWatches client={clientKey(client)} />}
        {isUnknown && session === null && <p className="text-ink-2">{t('clients.unknown')}</p>}
        {session !== null && (
          <SessionDetails key={session} id={session} isNamed={client !== undefined}>
            {client?.role !== 'console' &&
              fault.button(hexId(session), t('faults.client.open'), client && title)}
          </SessionDetails>
        )}
      </ScrollRegion>
      {fault.dialog}
    </aside>
  );
}

function ClientFacts({ client }: { readonly client: ClientView }) {
  const t = useTranslate();
  const localize = useLocalize();
  const { count, rate, duration, time } = useFormats();
  const { process, ended, locks, sessions } = client;
  const facts: readonly (Fact | false)[] = [
    { name: t('sessions.state'), value: <ClientState client={client} /> },
    process !== null && {
      name: t('clients.process'),
      value: localize(processText(process)),
    },
    {
      name: t('requests.title'),
      value: t('clients.requestsSince', {
        total: count(client.requests),
        time: time(client.sinceMs),
        rate: rate(client.perSecond),
      }),
    },
    { name: t('clients.errors'), value: count(client.failures) },
    {
      name: t('clients.others'),
      value: t('clients.othersBoth', {
        notifications: count(client.notifications),
        pings: count(client.pings),
      }),
    },
    sessions.length > 0 && { name: t('clients.watches'), value: count(client.watches) },
    ended !== null && {
      name: t('sessions.title'),
      value: t('clients.endedSessions', { count: ended.count, lifetime: duration(ended.lifetimeMs) }),
    },
    ended !== null && { name: t('clients.lastEnd'), value: localize(ended.text) },
    sessions.length > 1 && {
      name: t('clients.openSessions'),
      value: sessions.map(({ id }) => (
        <p key={id} className="min-h-6">
          <ClientLink client={{ session: id, name: hexId(id) }} />
        </p>
      )),
    },
    locks.length > 0 && {
      name: t('clients.locks'),
      value: locksText(t, locks),
    },
  ];
  return <FactList facts={facts.filter((fact) => fact !== false)} />;
}
