/** Combines replicated session state with connection details from the members serving those sessions. */

import type { ApiError } from '../../api/errors.ts';
import {
  type ConnectedClient,
  type SessionDetail,
  type SessionList,
  type SessionView,
  sessionsListedMax,
} from '../../api/sessions.ts';
import { ok, type Result } from '../../base/result.ts';
import type { KnownSession } from '../../member/protocol/member-queries.ts';
import { type InspectionEnvironment, queryMember } from './query-member.ts';

export async function listSessions(
  environment: InspectionEnvironment,
  request: { readonly after: string | null; readonly count: number; readonly own: string | null },
): Promise<Result<SessionList, ApiError>> {
  const { after, count, own } = request;
  const response = await queryMember(environment, null, { kind: 'listSessions', after, count });
  if (!response.ok) return response;
  const { sessions, total, next, applied, leads } = response.value.finding;
  const views = await withClients(environment, { sessions, own });
  return ok({ ...responseOrigin(response.value.member), applied, leads, total, sessions: views, next });
}

export async function showSession(
  environment: InspectionEnvironment,
  { id, own }: { readonly id: string; readonly own: string | null },
): Promise<Result<SessionDetail, ApiError>> {
  const response = await queryMember(environment, null, {
    kind: 'showSession',
    id,
    namesMax: sessionsListedMax,
  });
  if (!response.ok) return response;
  const { session, ephemerals, applied, leads } = response.value.finding;
  const from = { ...responseOrigin(response.value.member), applied, leads };
  if (session === null) return ok({ ...from, session: null, ephemerals: [], watches: [] });
  const [view = null] = await withClients(environment, { sessions: [session], own });
  const query = { kind: 'watchesOf', session: id, countMax: sessionsListedMax } as const;
  const watched = await queryMember(environment, session.member, query);
  const watches = watched.ok ? watched.value.finding.watches : [];
  return ok({ ...from, session: view, ephemerals, watches });
}

/** Sends one query per member. */
async function withClients(
  environment: InspectionEnvironment,
  { sessions, own }: { readonly sessions: readonly KnownSession[]; readonly own: string | null },
): Promise<SessionView[]> {
  const members = [...new Set(sessions.map(({ member }) => member))];
  const clientsByMember = new Map<number, ReadonlyMap<string, ConnectedClient>>();
  await Promise.all(
    members.map(async (member) => {
      const ids = sessions.filter((session) => session.member === member).map(({ id }) => id);
      const response = await queryMember(environment, member, { kind: 'clientsOf', sessions: ids });
      if (!response.ok) return;
      clientsByMember.set(
        member,
        new Map(response.value.finding.clients.map(({ session, client }) => [session, client])),
      );
    }),
  );
  return sessions.map((session) => ({
    ...session,
    client: clientIn(clientsByMember.get(session.member), session.id),
    isOwn: session.id === own,
  }));
}

function clientIn(
  clients: ReadonlyMap<string, ConnectedClient> | undefined,
  session: string,
): SessionView['client'] {
  if (clients === undefined) return { kind: 'unknown' };
  const client = clients.get(session);
  return client === undefined ? { kind: 'gone' } : { kind: 'connected', ...client };
}

function responseOrigin(member: number): { readonly atMs: number; readonly member: number } {
  return { atMs: Date.now(), member };
}
