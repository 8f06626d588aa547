/** One session as its servers report it: its connection, its ephemeral znodes and its watches. */

import { type ReactNode, useState } from 'react';
import type { ConnectedClient, SessionDetail, SessionView } from '#api/tree/sessions.ts';
import { hexId } from '#base/ids.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { emptyLogCriteria } from '#renderer/store/log-criteria.ts';
import { routeHash } from '#renderer/store/route.ts';
import { Button } from '#renderer/ui/button.tsx';
import { type Fact, FactList } from '#renderer/ui/fact-list.tsx';
import { useCan } from '../../shared/capabilities/use-can.ts';
import { useUnavailableReason } from '../../shared/capabilities/use-capability.ts';
import { SessionState } from '../../shared/client-display/session-state.tsx';
import { WatchErrors } from '../../shared/client-display/watch-errors.tsx';
import { watchKindLabels } from '../../shared/client-display/watch-kinds.ts';
import { ZnodeLink } from '../../shared/client-display/znode-link.tsx';
import { usePolledQuery } from '../../shared/commands/use-polled-query.ts';
import { FailureText } from '../../shared/text/failure-text.tsx';
import { useFormats } from '../../shared/text/use-formats.ts';
import { ExpireDialog } from './expire-dialog.tsx';
import { Section } from './section.tsx';

export function SessionDetails(props: {
  /** In decimal. */
  readonly id: string;
  /** The panel has already named its client. */
  readonly isNamed: boolean;
  /** Further actions on a client's session. */
  readonly children: ReactNode;
}) {
  const t = useTranslate();
  const localize = useLocalize();
  const { id, isNamed } = props;
  const { query, refetch } = usePolledQuery('session.show', { session: id }, { everyMs: 2_000 });
  const canExpire = useUnavailableReason('sessionExpiry') === null;
  const hasLog = useCan('log');
  const [expiring, setExpiring] = useState(false);
  const detail = query.last?.value ?? null;
  const session = detail?.session ?? null;
  const question = { ...emptyLogCriteria, session: id };
  return (
    <>
      {query.kind === 'failed' && (
        <div role="alert" className="text-bad">
          <FailureText failure={query.failure} />
        </div>
      )}
      {detail !== null && session === null && <p className="text-ink-2">{t('sessions.ended')}</p>}
      {detail !== null && session !== null && (
        <>
          {!isNamed && session.name !== undefined && (
            <p className="font-medium break-words">{localize(session.name)}</p>
          )}
          {session.isOwn && <p className="text-ink-2">{t('sessions.ownLong')}</p>}
          <div className="flex flex-wrap gap-2 empty:hidden">
            {!session.isOwn && props.children}
            {canExpire && (
              <Button changes onClick={() => setExpiring(true)}>
                {t('sessions.expire')}
              </Button>
            )}
          </div>
          <Section title={t('sessions.session', { id: hexId(id) })}>
            <SessionFacts session={session} atMs={detail.atMs} />
          </Section>
          <Ephemerals detail={detail} total={session.ephemerals} />
          <Watches detail={detail} />
          <ExpireDialog
            open={expiring}
            session={session}
            ephemerals={detail.ephemerals}
            onClose={() => setExpiring(false)}
            onExpired={refetch}
          />
        </>
      )}
      {hasLog && (
        <a
          href={routeHash({ screen: 'log', index: null, member: null, question })}
          className="text-xs text-accent hover:underline"
        >
          {t('log.allOfSession')}
        </a>
      )}
    </>
  );
}

/** Every client has the identity of its IP address, which is no login. */
function identitiesText(identities: NonNullable<ConnectedClient['identities']>, noLogin: string): string {
  const names = identities.map(({ scheme, id }) => (id === '' ? scheme : `${scheme}:${id}`));
  return [...(identities.every(({ scheme }) => scheme === 'ip') ? [noLogin] : []), ...names].join(', ');
}

function SessionFacts({ session, atMs }: { readonly session: SessionView; readonly atMs: number }) {
  const t = useTranslate();
  const { elapsed, count, duration, dateTime } = useFormats();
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
    );
    facts.unshift({
      name: t('sessions.login'),
      value: client.identities === null ? unknown : identitiesText(client.identities, t('clients.noLogin')),
    });
  }
  return <FactList facts={facts} />;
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
  const onMissing = watches.filter(({ kinds }) => kinds.includes('create')).length;
  const total = session?.client.kind === 'connected' ? session.client.watches : watches.length;
  return (
    <Section title={total === null ? t('sessions.watches') : t('sessions.watchesOf', { count: total })}>
      {limits !== null && <p className="text-xs text-ink-3">{limits}</p>}
      {onMissing > 0 && <p className="text-xs">{t('clients.onMissing', { count: onMissing })}</p>}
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
