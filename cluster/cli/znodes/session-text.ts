/** Sessions and watches for a terminal. Only a local ensemble has `clients`, an `owner` and fired watches. */

import type { ClientView, FiredWatchView } from '#api/traffic/clients.ts';
import type { RatedSession } from '#api/tree/session-rates.ts';
import {
  type SessionDetail,
  type SessionList,
  type SessionView,
  sessionsListedMax,
  type WatchList,
} from '#api/tree/sessions.ts';
import { durationText } from '#base/duration-text.ts';
import { hexId } from '#base/ids.ts';
import { clientFacts, clientText, firedWatchLines } from '../shared/client-text.ts';
import { countText } from '../shared/count-text.ts';
import { singleLine } from '../shared/request-text.ts';
import { section } from '../shared/section.ts';
import { fitTable, table } from '../shared/table.ts';
import { shown } from '../shared/wording.ts';

const endedClientsShownMax = 20;

export interface FiredWatches {
  readonly watches: readonly FiredWatchView[];
  /** Further watches have fired, and were not searched. */
  readonly more: boolean;
}

type Clients = readonly ClientView[] | undefined;

const clientsBySession = (clients: Clients): ReadonlyMap<string, ClientView> =>
  new Map(clients?.flatMap((client) => client.sessions.map(({ id }) => [id, client] as const)));

export function sessionListText({ sessions, total, member, leads }: SessionList, clients: Clients): string {
  return [
    total === 0 ? 'No sessions.' : sessionTable(sessions, clients),
    ...(leads || total === 0
      ? []
      : ['', `Sessions do not expire while there is no leader. Source: member ${member}.`]),
    ...section('Clients with ended sessions', endedLines(clients ?? [])),
  ].join('\n');
}

/** The requests and the errors are those of the client, in all its sessions. */
function sessionTable(sessions: readonly (SessionView & Partial<RatedSession>)[], clients: Clients): string {
  const byId = new Map(clients?.map((client) => [client.id, client]));
  const bySession = clientsBySession(clients);
  const rateHeading = sessions.some((session) => 'perSecond' in session) ? ['requests/s'] : [];
  const countHeadings = clients === undefined ? [] : ['watches', 'requests', 'errors'];
  const rows = sessions.map((session) => {
    const { id, name = '', owner, client, member, timeoutMs, expiresInMs, isOwn, perSecond } = session;
    const address = client.kind === 'connected' ? client.address : client.kind;
    // A drill names no owner, so that it does not reveal its injected load.
    const counted = owner === undefined ? bySession.get(id) : byId.get(owner.id);
    const named = owner ?? (name === '' ? counted : undefined);
    const watches = (client.kind === 'connected' ? client.watches : null) ?? counted?.watches;
    return [
      hexId(id),
      isOwn ? `${address} (the console)` : address,
      String(member ?? '-'),
      timeoutMs === null ? '-' : shown(durationText(timeoutMs)),
      expiresInMs === null ? '-' : shown(durationText(expiresInMs)),
      String(session.ephemerals),
      ...(clients === undefined
        ? []
        : [watches, counted?.requests, counted?.failures].map((it) => String(it ?? '-'))),
      ...(perSecond === undefined ? [] : [perSecond?.toFixed(1) ?? '-']),
      named === undefined ? singleLine(name) : clientText(named),
    ];
  });
  const header = ['session', 'address', 'member', 'timeout', 'expires in', 'ephemerals'];
  return fitTable(
    [[...header, ...countHeadings, ...rateHeading, 'client'], ...rows],
    clients === undefined ? [] : ['expires in', 'address'],
  );
}

/** Those with the most sessions come first. */
function endedLines(clients: readonly ClientView[]): readonly string[] {
  const all = clients
    .flatMap(({ ended, ...client }) => (ended === null ? [] : { ...client, ended }))
    .sort((a, b) => b.ended.count - a.ended.count || b.ended.atMs - a.ended.atMs);
  if (all.length === 0) return [];
  const rows = all
    .slice(0, endedClientsShownMax)
    .map((client) => [
      clientText(client),
      client.state,
      String(client.ended.count),
      durationText(client.ended.lifetimeMs),
      String(client.requests),
      String(client.failures),
      client.ended.text,
    ]);
  const header = ['client', 'state', 'sessions', 'mean lifetime', 'requests', 'errors', 'last session'];
  return [
    ...table([header, ...rows]).split('\n'),
    ...(all.length > rows.length ? [`and ${all.length - rows.length} more`] : []),
  ];
}

export function sessionText(
  id: string,
  detail: SessionDetail & {
    readonly owner: ClientView | undefined;
    readonly fired: FiredWatches | undefined;
  },
): string {
  const { session, ephemerals, watches, watchError, owner, fired } = detail;
  const ownerLines = section('Client', owner ? [`${clientText(owner)}: ${clientFacts(owner)}`] : []);
  if (session === null)
    return [`Session ${hexId(id)} does not exist or has expired.`, ...ownerLines].join('\n');
  const more = session.ephemerals - ephemerals.length;
  const watchCount = session.client.kind === 'connected' ? session.client.watches : null;
  const total = watchCount === null ? '' : `, of ${countText(watchCount, 'watch', 'watches')}`;
  return [
    sessionTable([session], undefined),
    ...ownerLines,
    ...section('Ephemeral znodes', [...ephemerals, ...(more > 0 ? [`and ${more} more`] : [])]),
    ...section('Watches', [
      ...watches.map(({ path, kinds }) => (kinds.length === 0 ? path : `${path} (${kinds.join(', ')})`)),
      ...(watches.length < sessionsListedMax
        ? []
        : [`Only the first ${sessionsListedMax} paths are listed${total}.`]),
    ]),
    ...section(
      'Watches could not be listed',
      watchError ? [`${shown(watchError.what)} ${shown(watchError.todo)}`] : [],
    ),
    ...firedSection(fired),
  ].join('\n');
}

export function watchesText(
  { paths, more, errors = [], fired }: WatchList & { readonly fired: FiredWatches | undefined },
  clients: Clients,
): string {
  const bySession = clientsBySession(clients);
  const rows = paths.flatMap(({ path, total, watchers }) =>
    watchers.map(({ session, member, kinds }, index) => [
      index === 0 ? singleLine(path) : '',
      hexId(session),
      String(member),
      kinds.join(', ') || '-',
      ...(clients === undefined ? [] : [singleLine(bySession.get(session)?.name ?? '-')]),
      index === 0 && total > watchers.length ? `and ${total - watchers.length} more` : '',
    ]),
  );
  const header = ['path', 'session', 'member', 'type', ...(clients === undefined ? [] : ['client']), ''];
  return [
    rows.length === 0 ? 'No watches found.' : table([header, ...rows]),
    ...(more
      ? ['', `Only the first ${paths.length} paths are listed. Specify part of a path to filter them.`]
      : []),
    ...section(
      'The watches of some members are not listed',
      errors.map(({ what, todo }) => `${shown(what)} ${shown(todo)}`),
    ),
    ...firedSection(fired),
  ].join('\n');
}

function firedSection(fired: FiredWatches | undefined): readonly string[] {
  return section('Fired watches', [
    ...firedWatchLines(fired?.watches ?? []),
    ...(fired?.more
      ? ['Too many watches have fired to search them all. Those with missed changes were searched first.']
      : []),
  ]);
}
