/** Session details: client, ephemeral znodes, watches and recent log entries. */

import { X } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import type { SessionDetail, SessionView } from '#api/tree/sessions.ts';
import { hexId } from '#base/ids.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button, IconButton } from '#renderer/ui/button.tsx';
import { type Fact, FactList } from '#renderer/ui/fact-list.tsx';
import { ScrollRegion } from '#renderer/ui/scroll-region.tsx';
import { useClientFault } from '../../faults-screen/use-client-fault.tsx';
import { useCan } from '../../shared/capabilities/use-can.ts';
import { useUnavailableReason } from '../../shared/capabilities/use-capability.ts';
import { useQuery } from '../../shared/commands/use-query.ts';
import { FailureText } from '../../shared/text/failure-text.tsx';
import { useFormats } from '../../shared/text/use-formats.ts';
import { ExpireDialog } from './expire-dialog.tsx';
import { RecentEntries } from './recent-entries.tsx';
import { SessionState } from './session-state.tsx';
import { WatchErrors } from './watch-errors.tsx';
import { watchKindLabels } from './watch-kinds.ts';
import { ZnodeLink } from './znode-link.tsx';

export function SessionPanel(props: {
  /** Session ID in decimal. */
  readonly id: string;
  readonly onClose: () => void;
  readonly onExpired: () => void;
}) {
  const t = useTranslate();
  const { id } = props;
  const { query, refetch } = useQuery('session.show', { session: id }, { everyMs: 2_000 });
  const canExpire = useUnavailableReason('sessionExpiry') === null;
  const hasLog = useCan('log');
  const [expiring, setExpiring] = useState(false);
  // A test of the client ends this session, and its dialog must stay.
  const fault = useClientFault();
  const detail = query.last?.value ?? null;
  const title = t('sessions.session', { id: hexId(id) });
  return (
    <aside aria-label={title} className="flex w-96 shrink-0 flex-col border-l border-line">
      <header className="flex h-9 shrink-0 items-center justify-between gap-2 px-3">
        <h3 className="truncate font-mono text-sm font-semibold">{hexId(id)}</h3>
        <IconButton label={t('sessions.close')} onClick={props.onClose}>
          <X size="1rem" aria-hidden />
        </IconButton>
      </header>
      <ScrollRegion label={title} className="flex min-h-0 grow flex-col gap-4 overflow-y-auto px-3 pb-3">
        {query.kind === 'failed' && (
          <div role="alert" className="text-bad">
            <FailureText failure={query.failure} />
          </div>
        )}
        {detail !== null && detail.session === null && <p className="text-ink-2">{t('sessions.ended')}</p>}
        {detail !== null && detail.session !== null && (
          <>
            <SessionDetails session={detail.session} atMs={detail.atMs} />
            <div className="flex flex-wrap gap-2 empty:hidden">
              {!detail.session.isOwn && fault.button(hexId(id), t('faults.client.open'))}
              {canExpire && (
                <Button changes onClick={() => setExpiring(true)}>
                  {t('sessions.expire')}
                </Button>
              )}
            </div>
            <Ephemerals detail={detail} total={detail.session.ephemerals} />
            <Watches detail={detail} />
            <ExpireDialog
              open={expiring}
              session={detail.session}
              ephemerals={detail.ephemerals}
              onClose={() => setExpiring(false)}
              onExpired={() => {
                refetch();
                props.onExpired();
              }}
            />
          </>
        )}
        {hasLog && <RecentEntries session={id} />}
      </ScrollRegion>
      {fault.dialog}
    </aside>
  );
}

function SessionDetails({ session, atMs }: { readonly session: SessionView; readonly atMs: number }) {
  const t = useTranslate();
  const { elapsed, count, duration, dateTime } = useFormats();
  const localize = useLocalize();
  const { client, member, timeoutMs } = session;
  const unknown = t('sessions.notReported');
  const facts: Fact[] = [
    { name: t('sessions.state'), value: <SessionState session={session} atMs={atMs} /> },
    { name: t('sessions.member'), value: member === null ? unknown : t('common.member', { id: member }) },
    { name: t('sessions.timeout'), value: timeoutMs === null ? unknown : elapsed(timeoutMs) },
  ];
  if (client.kind === 'connected') {
    facts.push(
      { name: t('sessions.address'), value: client.address, mono: true },
      {
        name: t('sessions.encryption'),
        value: client.encrypted === null ? unknown : t(client.encrypted ? 'sessions.tls' : 'sessions.plain'),
      },
      { name: t('sessions.since'), value: dateTime(client.openedMs) },
      {
        name: t('sessions.lastContact'),
        value:
          client.heardMs === null
            ? unknown
            : t('common.ago', { age: duration(Math.max(0, Math.round(atMs - client.heardMs))) }),
      },
      {
        name: t('sessions.packets'),
        value: t('sessions.packetsBoth', { received: count(client.received), sent: count(client.sent) }),
      },
      { name: t('sessions.outstanding'), value: count(client.waiting) },
      {
        name: t('sessions.latency'),
        value: t('sessions.latencyBoth', {
          average: duration(client.latencyMs.average),
          max: duration(client.latencyMs.max),
        }),
      },
      {
        name: t('sessions.login'),
        value:
          client.identities?.map(({ scheme, id }) => (id === '' ? scheme : `${scheme}:${id}`)).join(', ') ??
          unknown,
        mono: client.identities !== null,
      },
    );
  }
  return (
    <div>
      {session.name !== undefined && <p className="mb-2 font-medium break-words">{localize(session.name)}</p>}
      {session.isOwn && <p className="mb-2 text-ink-2">{t('sessions.ownLong')}</p>}
      <FactList facts={facts} />
    </div>
  );
}

function Section(props: { readonly title: string; readonly children: ReactNode }) {
  return (
    <section>
      <h4 className="mb-1 text-xs font-medium text-ink-3">{props.title}</h4>
      {props.children}
    </section>
  );
}

function Ephemerals({ detail, total }: { readonly detail: SessionDetail; readonly total: number }) {
  const t = useTranslate();
  const more = total - detail.ephemerals.length;
  return (
    <Section title={t('sessions.ephemeralsOf', { count: total })}>
      <ul>
        {detail.ephemerals.map((path) => (
          <li key={path} className="flex min-h-6 items-center">
            <ZnodeLink path={path} />
          </li>
        ))}
        {more > 0 && <li className="text-ink-3">{t('sessions.more', { count: more })}</li>}
      </ul>
    </Section>
  );
}

function Watches({ detail: { watches, session, watchError } }: { readonly detail: SessionDetail }) {
  const t = useTranslate();
  const limits = useUnavailableReason('watchDetails');
  const total = session?.client.kind === 'connected' ? session.client.watches : watches.length;
  return (
    <Section title={total === null ? t('sessions.watches') : t('sessions.watchesOf', { count: total })}>
      {limits !== null && <p className="text-xs text-ink-3">{limits}</p>}
      <WatchErrors errors={watchError && [watchError]} />
      <ul>
        {watches.map(({ path, kinds }) => (
          <li key={path} className="flex min-h-6 items-center justify-between gap-3">
            <ZnodeLink path={path} />
            <span className="shrink-0 text-xs text-ink-3">
              {kinds.map((kind) => t(watchKindLabels[kind])).join(', ')}
            </span>
          </li>
        ))}
      </ul>
    </Section>
  );
}
