/** Asks the leader which of the sessions without service have ended, and reads the times from its log. */

import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import { logFilter, logSearchResultsMax } from '#api/history/log.ts';
import type { ClientSource } from './client-source.ts';
import type { ObservedSession } from './observed-client.ts';
import type { SessionHistory } from './session-history.ts';

const searchPagesMax = 40;
/** A smaller difference between the clocks can be the delay of a report. */
const skewIgnoredMs = 1_000;

interface Expiry {
  readonly atMs: number;
  readonly zxid: number | undefined;
}

interface Context {
  readonly source: ClientSource;
  readonly history: SessionHistory;
  readonly view: EnsembleView;
  readonly leader: number;
  /** When the latest recovery, rebuild or restore began. */
  readonly replacedAtMs: number;
}

/** Returns the sessions that have ended. After a failed query it returns none, and the caller asks again later. */
export async function findEndedSessions(
  context: Context,
  suspects: readonly ObservedSession[],
): Promise<readonly ObservedSession[]> {
  const { source, history, view, leader } = context;
  const only = suspects.map(({ id }) => id);
  const commit = view.members.find(({ id }) => id === leader)?.report?.commit ?? 0;
  const listed = await source.query(leader, {
    kind: 'listSessions',
    after: null,
    count: only.length,
    only,
  });
  // A leader that has not applied its whole log yet does not know all sessions.
  if (!listed.ok || !listed.value.result.leads || listed.value.result.applied < commit) return [];
  const existing = new Set<string>();
  for (const { id, namingPaths } of listed.value.result.sessions) {
    existing.add(id);
    const session = history.get(id);
    // The leader also knows the znodes whose creation was never acknowledged.
    if (session?.end === null && session.connection.closedAtMs !== null)
      for (const path of namingPaths)
        history.ephemerals.add({
          session: id,
          path,
          atMs: source.nowMs(),
          isAcknowledged: false,
        });
  }
  const gone = suspects.filter(({ id }) => !existing.has(id));
  const times = await readExpiryTimes(context, gone);
  if (times === null) return [];
  const nowMs = source.nowMs();
  const ends = gone.flatMap((session) => {
    const { atMs, zxid } = times.get(session.id) ?? {};
    // Without an entry in the log, an open connection is evidence that the session exists elsewhere.
    if (atMs === undefined && session.connection.closedAtMs === null) return [];
    const kind = atMs === undefined ? 'invalidated' : 'expired';
    // A replacement of the data ends a session without an entry. Its client can have a new one before this check.
    const { openedAtMs, closedAtMs } = session.connection;
    const replacedAtMs =
      openedAtMs < context.replacedAtMs ? Math.max(context.replacedAtMs, closedAtMs ?? 0) : nowMs;
    return { session, kind, zxid, atMs: Math.min(atMs ?? replacedAtMs, nowMs) } as const;
  });
  return history.end(ends);
}

/** Reads the times from the leader's log, and corrects them for its clock. Returns null if the log is unreadable. */
async function readExpiryTimes(
  { source, view, leader: member }: Context,
  sessions: readonly ObservedSession[],
): Promise<ReadonlyMap<string, Expiry> | null> {
  const { report, reportedAtMs } = view.members.find(({ id }) => id === member) ?? {};
  const offsetMs = report?.wallMs && reportedAtMs ? report.wallMs - reportedAtMs : 0;
  const skewMs = Math.abs(offsetMs) > skewIgnoredMs ? offsetMs : 0;
  const wanted = new Set(sessions.map(({ id }) => id));
  const times = new Map<string, Expiry>();
  const filter = logFilter.parse({ operations: ['expireSession', 'closeSession'] });
  let from: number | null = null;
  for (let pages = 0; pages < searchPagesMax && wanted.size > 0; pages += 1) {
    const page = await source.storage.searchLog({
      member,
      filter,
      from,
      direction: 'older',
      count: logSearchResultsMax,
      data: false,
    });
    if (!page.ok) return null;
    for (const { session, timeMs, zxid } of page.value.entries)
      if (session !== null && timeMs !== null && wanted.delete(session))
        times.set(session, { atMs: timeMs - skewMs, zxid: zxid ? Number(zxid) : undefined });
    from = page.value.next;
    if (from === null) break;
  }
  return times;
}
