/** The name of a client, as a link to its page on the Clients screen. */

import { useMemo } from 'react';
import type { ClientReference } from '#api/traffic/clients.ts';
import { type SessionView, sessionsListedMax } from '#api/tree/sessions.ts';
import { escapeControls } from '#base/command-text.ts';
import { hexId } from '#base/ids.ts';
import type { DisplayText } from '#i18n/message.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { clientRoute } from '#renderer/store/clients-route.ts';
import { routeHash } from '#renderer/store/route.ts';
import { selectShowsRun } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { useCan } from '../capabilities/use-can.ts';
import { useLastKnown } from '../commands/use-last-known.ts';
import { useQuery } from '../commands/use-query.ts';

const refreshMs = 15_000;

/** Selects the client in a route or a filter. */
export const clientKey = ({ id }: Pick<ClientReference, 'id'>): string => `#${id}`;

/** The clients of a recorded drill or of an incident are not those of this console. */
export function useHasClientPages(): boolean {
  const isOwnEnsemble = useSelect(
    (state) => state.route.screen !== 'drills' && state.route.screen !== 'diagnose' && !selectShowsRun(state),
  );
  return useCan('sessions') && isOwnEnsemble;
}

export function ClientLink(props: {
  /** The client, or one of its sessions. */
  readonly client:
    | Pick<ClientReference, 'id' | 'name'>
    | { readonly session: string; readonly name: DisplayText };
  /** Follows the name in the tooltip. */
  readonly detail?: string;
}) {
  const localize = useLocalize();
  const { client, detail } = props;
  const name = escapeControls(localize(client.name));
  if (!useHasClientPages()) return <span>{name}</span>;
  return (
    <a
      href={routeHash(clientRoute('session' in client ? hexId(client.session) : clientKey(client)))}
      title={detail === undefined ? name : `${name} · ${detail}`}
      // A table row has its own action.
      onClick={(event) => event.stopPropagation()}
      className="rounded-sm text-accent hover:underline"
    >
      {name}
    </a>
  );
}

/** A session is missing until it has loaded, and if the servers do not list it. `failure` then says why. */
export function useSessionsById(ids: readonly string[]) {
  const only = [...new Set(ids)].sort().slice(0, sessionsListedMax);
  const showsRun = useSelect(selectShowsRun);
  const isEnabled = useCan('sessions') && only.length > 0 && !showsRun;
  const { query } = useQuery(
    'session.list',
    { after: null, count: sessionsListedMax, only },
    { everyMs: refreshMs, isEnabled },
  );
  const list = useLastKnown(showsRun ? undefined : query.last?.value);
  return {
    sessions: useMemo(() => new Map(list?.sessions.map((session) => [session.id, session])), [list]),
    failure: query.kind === 'failed' ? query.failure : null,
  };
}

/** Names the client of a session. The record of requests also knows those whose session has ended. */
export function useClientName(id: string, session?: SessionView): DisplayText {
  const t = useTranslate();
  const showsRun = useSelect(selectShowsRun);
  const isEnabled = useCan('requests') && session?.owner === undefined && !showsRun;
  const { query } = useQuery(
    'client.list',
    { client: hexId(id), count: 1 },
    { everyMs: refreshMs, isEnabled },
  );
  if (showsRun) return hexId(id);
  return (
    (session?.owner ?? query.last?.value.clients[0])?.name ??
    (session?.isOwn ? t('sessions.own') : (session?.name ?? addressOf(session) ?? hexId(id)))
  );
}

const addressOf = (session: SessionView | undefined) =>
  session?.client.kind === 'connected' ? session.client.address : undefined;

export function SessionClientLink({
  id,
  session,
}: {
  readonly id: string;
  readonly session?: SessionView | undefined;
}) {
  const name = useClientName(id, session);
  const detail = [addressOf(session), hexId(id)].filter(Boolean).join(' · ');
  return <ClientLink client={{ session: id, name }} detail={detail} />;
}

/** Names the client that owns an ephemeral znode. */
export function OwnerLink({ id }: { readonly id: string }) {
  const { sessions } = useSessionsById([id]);
  return <SessionClientLink id={id} session={sessions.get(id)} />;
}
