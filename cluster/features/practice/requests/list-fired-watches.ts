/** Lists the watches that have fired, with the changes that their clients have missed since. */

import type { CommandInput, CommandOutput } from '#api/commands.ts';
import type { ApiError } from '#api/errors.ts';
import type { FiredWatchView } from '#api/traffic/clients.ts';
import { ok, type Result } from '#base/result.ts';
import { requestsMessages as messages } from '#i18n/messages/requests.en.ts';
import type { ClientService } from '../client-history/client-service.ts';
import type { Firing } from '../client-history/fired-watches.ts';
import { commonPrefix, eventsOf } from './changes.ts';
import { fitting } from './page-size.ts';
import { findClients, type RequestContext } from './request-filter.ts';

export function listFiredWatches(
  context: RequestContext,
  { path, client, count }: CommandInput<'watch.fired'>,
): Result<CommandOutput<'watch.fired'>, ApiError> {
  const { clients, describe } = context;
  const found = client === null ? ok([...clients.directory.all]) : findClients(context, client);
  if (!found.ok) return found;
  const all = found.value.flatMap(({ sessions }) =>
    [...sessions].flatMap((session) =>
      (session.fired?.on(path) ?? []).map((firing) => ({ session, firing })),
    ),
  );
  const countMissed = missedChanges(
    clients,
    all.flatMap(({ firing }) => (firing.setAgainAtMs === null ? firing : [])),
  );
  const ranked = all
    .map((it) => ({ ...it, missed: it.firing.setAgainAtMs === null ? countMissed(it.firing) : 0 }))
    .sort((a, b) => b.missed - a.missed || b.firing.atMs - a.firing.atMs);
  const { gaps } = clients.requests;
  const watches = ranked.slice(0, count).map(({ session, firing, missed }): FiredWatchView => {
    const { kind, event, atMs, setAgainAtMs, afterZxid } = firing;
    const isLowerBound =
      setAgainAtMs === null &&
      (!clients.writes.hasChangesAfter(afterZxid) || gaps.some(({ toMs }) => (toMs ?? atMs) >= atMs));
    const unset =
      missed === 0
        ? isLowerBound
          ? messages.missedUnknown
          : messages.notSetAgain
        : (isLowerBound ? messages.missedAtLeast : messages.missed)({ count: missed });
    const text = setAgainAtMs === null ? unset : messages.setAgain;
    return {
      client: describe(session.client),
      session: session.id,
      path: firing.path,
      kind,
      event,
      firedAtMs: atMs,
      setAgainAtMs,
      missed,
      isLowerBound,
      text,
    };
  });
  return ok({ watches: fitting(watches), total: all.length });
}

/** Reads the record once for all the firings. A `multi` is one change. */
function missedChanges({ writes }: ClientService, firings: readonly Firing[]): (firing: Firing) => number {
  if (firings.length === 0) return () => 0;
  const zxids = new Map(firings.map(({ kind, path }) => [`${kind} ${path}`, new Set<number>()]));
  const afterZxid = firings.reduce(
    (lowest, firing) => Math.min(lowest, firing.afterZxid),
    Number.POSITIVE_INFINITY,
  );
  for (const change of writes.changes(afterZxid, commonPrefix([...new Set(firings.map(({ path }) => path))])))
    for (const { path, event } of eventsOf(change)) {
      if (event !== 'nodeChildrenChanged') zxids.get(`data ${path}`)?.add(change.zxid);
      if (event === 'nodeChildrenChanged' || event === 'nodeDeleted')
        zxids.get(`child ${path}`)?.add(change.zxid);
    }
  // The first change is the one of which the client was told.
  return (firing) => {
    let count = 0;
    for (const zxid of zxids.get(`${firing.kind} ${firing.path}`) ?? [])
      if (zxid > firing.afterZxid) count += 1;
    return Math.max(0, count - 1);
  };
}
