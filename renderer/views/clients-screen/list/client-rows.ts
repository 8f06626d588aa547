/** Arranges the clients of a local ensemble as rows: the present ones by process, and then those that have ended. */

import type { ClientView, FiredWatchView } from '#api/traffic/clients.ts';
import type { RatedSession } from '#api/tree/session-rates.ts';
import { hexId } from '#base/ids.ts';
import type { DisplayText } from '#i18n/message.ts';
import { clientKey } from '../../shared/client-display/client-link.tsx';
import { processText } from '../../shared/client-display/process-text.ts';

/** Null is unknown. */
export type Figures = Readonly<
  Record<'perSecond' | 'requests' | 'failures' | 'watches' | 'missed' | 'ephemerals', number | null>
>;

export type ClientRow = {
  /** Selects the row's clients in a route. */
  readonly key: string;
  readonly name: DisplayText;
  readonly figures: Figures;
  /** The rows of a process are sorted by its sums, so that they stay together. */
  readonly sortedBy: Figures;
} & (
  | { readonly kind: 'process'; readonly clients: number }
  | { readonly kind: 'client'; readonly client: ClientView; readonly isNested: boolean }
  | { readonly kind: 'unobserved'; readonly session: RatedSession }
);

/** A client that opens a session for each request is present between them too. */
export function isPresent({ state, perSecond }: ClientView): boolean {
  return state === 'ended' ? perSecond > 0 : state !== 'exited';
}

export function clientRows(
  clients: readonly ClientView[],
  unobserved: readonly RatedSession[],
  fired: readonly FiredWatchView[],
): readonly ClientRow[] {
  const missed = new Map<number, number>();
  for (const watch of fired) missed.set(watch.client.id, (missed.get(watch.client.id) ?? 0) + watch.missed);
  const figuresOf = (group: readonly ClientView[]): Figures => {
    const sum = (value: (client: ClientView) => number) => group.reduce((total, it) => total + value(it), 0);
    return {
      perSecond: sum((it) => it.perSecond),
      requests: sum((it) => it.requests),
      failures: sum((it) => it.failures),
      watches: sum((it) => it.watches),
      missed: sum((it) => missed.get(it.id) ?? 0),
      ephemerals: sum((it) => it.ephemerals),
    };
  };
  const rowsOf = (group: readonly ClientView[]): readonly ClientRow[] => {
    const sortedBy = figuresOf(group);
    const process = group.length > 1 ? (group[0]?.process ?? null) : null;
    const rows = group.map((client): ClientRow => {
      const common = { key: clientKey(client), name: client.name, figures: figuresOf([client]), sortedBy };
      return { ...common, kind: 'client', client, isNested: process !== null };
    });
    if (process === null) return rows;
    const key = String(process.pid);
    const name = processText(process);
    return [{ kind: 'process', key, name, figures: sortedBy, sortedBy, clients: group.length }, ...rows];
  };
  const rank = ({ role }: ClientView) => Number(role !== 'application');
  const present = clients.filter(isPresent).sort((a, b) => rank(a) - rank(b) || a.id - b.id);
  const ended = clients.filter((client) => !isPresent(client));
  return [
    ...byProcess(present).flatMap(rowsOf),
    ...unobserved.map(sessionRow),
    ...ended.flatMap((client) => rowsOf([client])),
  ];
}

function byProcess(clients: readonly ClientView[]): readonly (readonly ClientView[])[] {
  const groups = new Map<number | string, ClientView[]>();
  for (const client of clients) {
    const key = client.process?.pid ?? clientKey(client);
    const group = groups.get(key) ?? [];
    group.push(client);
    groups.set(key, group);
  }
  return [...groups.values()];
}

function sessionRow(session: RatedSession): ClientRow {
  const { id, name = hexId(id), perSecond, ephemerals, client } = session;
  const watches = client.kind === 'connected' ? client.watches : null;
  const figures = { perSecond, requests: null, failures: null, watches, missed: null, ephemerals };
  return { kind: 'unobserved', key: hexId(id), name, figures, sortedBy: figures, session };
}

/** The members report a new session to the record within this time. */
const reportDelayMs = 2_000;

/**
 * The sessions whose requests Muster does not see. A connected one counts only if the record knows of such sessions,
 * because the two lists are read at different times.
 */
export function unobservedSessions(
  { sessions, atMs }: { readonly sessions: readonly RatedSession[] | null; readonly atMs: number },
  list: { readonly clients: readonly ClientView[]; readonly unobserved: number },
): readonly RatedSession[] {
  const known = new Set(
    list.clients.flatMap((client) => [client.ended?.lastSession, ...client.sessions.map(({ id }) => id)]),
  );
  return (sessions ?? []).filter(
    ({ id, owner, isOwn, client }) =>
      owner === undefined &&
      !isOwn &&
      !known.has(id) &&
      (client.kind !== 'connected' || (list.unobserved > 0 && atMs - client.openedMs > reportDelayMs)),
  );
}
