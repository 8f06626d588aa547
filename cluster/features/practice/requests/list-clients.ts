/** Lists the clients with what they do and what they hold. */

import type { CommandInput, CommandOutput } from '#api/commands.ts';
import type { ApiError } from '#api/errors.ts';
import type { ClientView } from '#api/traffic/clients.ts';
import { ok, type Result } from '#base/result.ts';
import type { Client } from '../client-history/observed-client.ts';
import { endText } from '../client-history/session-text.ts';
import { fitting } from './page-size.ts';
import { findClients, type RequestContext } from './request-filter.ts';

const sessionsListedMax = 20;

export function listClients(
  context: RequestContext,
  input: CommandInput<'client.list'>,
): Result<CommandOutput<'client.list'>, ApiError> {
  const { clients, describe } = context;
  const isShown = (client: Client) =>
    client.role !== 'console' && (client.sessions.size > 0 || describe(client).role === 'application');
  const found =
    input.client === null
      ? ok([...clients.directory.all].filter(isShown))
      : findClients(context, input.client);
  if (!found.ok) return found;
  const rank = (client: Client) =>
    2 * Number(client.sessions.size === 0) + Number(describe(client).role !== 'application');
  const endOf = ({ sessions, ended }: Client) => (sessions.size > 0 ? 0 : (ended?.last.end?.atMs ?? 0));
  const shown = found.value
    .toSorted((a, b) => rank(a) - rank(b) || endOf(b) - endOf(a))
    .slice(0, input.count);
  const { ephemerals } = clients.sessions;
  const lossOf = ephemerals.losses();
  const nowMs = clients.source.nowMs();
  const view = (client: Client): ClientView => {
    const counts = clients.requests.countsOf(client);
    const { requests, failures, notifications, pings } = counts;
    const { sinceMs, ended } = client;
    const sessions = [...client.sessions];
    const sum = (values: readonly number[]) => values.reduce((total, value) => total + value, 0);
    const end = ended?.last.end ?? null;
    return {
      ...describe(client),
      state: stateOf(client, context),
      sessions: sessions
        .slice(0, sessionsListedMax)
        .map(({ id, member, connection }) => ({ id, member, address: connection.address })),
      ended: ended &&
        end && {
          count: ended.count,
          lifetimeMs: ended.totalMs / ended.count,
          lastSession: ended.last.id,
          atMs: end.atMs,
          text: endText(end),
        },
      sinceMs,
      perSecond: counts.perSecond(nowMs, sinceMs),
      requests,
      failures,
      notifications,
      pings,
      watches: sum(sessions.map(({ connection }) => connection.watches.count)),
      ephemerals: sum(sessions.map(({ id }) => ephemerals.countOf(id))),
      locks: sessions.flatMap(({ id, connection }) =>
        lossOf(id, connection.watches).locks.map(({ path, wasHeld }) => ({ path, isHeld: wasHeld })),
      ),
    };
  };
  return ok({
    clients: fitting(shown.map(view)),
    total: found.value.length,
    unobserved: clients.unobserved.count,
  });
}

function stateOf(
  { isConnected, process, sessions }: Client,
  { clients: { source } }: RequestContext,
): ClientView['state'] {
  if (isConnected) return 'connected';
  if (process !== null && source.processes.hasExited(process.pid)) return 'exited';
  return [...sessions].some(({ connection }) => !connection.isClosing) ? 'disconnected' : 'ended';
}
