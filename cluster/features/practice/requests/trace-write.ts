/** Follows one listed write through the members, and to the clients that it has notified. */

import type { CommandInput } from '#api/commands.ts';
import type { ApiError } from '#api/errors.ts';
import type { WriteTrace } from '#api/traffic/requests.ts';
import { isWriteOperation } from '#base/request-kinds.ts';
import { fail, ok, type Result } from '#base/result.ts';
import type { Exchange } from '#engine/observation/exchange.ts';
import { requestsMessages as messages, requestsErrors } from '#i18n/messages/requests.en.ts';
import type { ClientService } from '../client-history/client-service.ts';
import { isTally, type Row } from '../client-history/request-rows.ts';
import { commonPrefix, eventsOf } from './changes.ts';
import { roundedMs, viewOfRow } from './list-requests.ts';
import type { RequestContext } from './request-filter.ts';

const deliveriesMax = 100;
/** A notification that is only counted can belong to a write that is this much older. */
const deliveryMsMax = 5_000;

type ListedRow = Row & { readonly entry: Exchange };

const isListed = (row: Row): row is ListedRow => !isTally(row.entry);

export function traceWrite(
  { clients, describe }: RequestContext,
  input: CommandInput<'request.trace'>,
): Result<WriteTrace, ApiError> {
  const view = clients.source.view();
  const { rows, stages } = clients.requests;
  const isWanted = ({ id, entry }: ListedRow) =>
    'id' in input ? id === input.id : entry.result === 'ok' && entry.zxid === Number(input.zxid);
  const row = rows.all.findLast(
    (it): it is ListedRow => isWriteOperation(it.entry.operation) && isListed(it) && isWanted(it),
  );
  if (row === undefined) return fail(requestsErrors.unknownWrite());
  const { atMs, result, zxid = 0 } = row.entry;
  const write = viewOfRow(row, describe);
  if (result !== 'ok') {
    const notes = [result === 'noReply' ? messages.unansweredWrite : messages.failedWrite];
    return ok({ write, members: [], deliveries: [], deliveryCount: 0, notes });
  }
  const since = (ms: number | undefined) => (ms === undefined ? null : roundedMs(ms - atMs));
  const times = stages.of(zxid);
  const ids = [...new Set([...view.members.map(({ id }) => id), ...times.keys()])].sort((a, b) => a - b);
  const members = (view.engine === 'zookeeper' ? [] : ids).map((member) => {
    const { appended, stored, committed } = times.get(member) ?? {};
    return { member, appendedMs: since(appended), storedMs: since(stored), committedMs: since(committed) };
  });
  const { found, isComplete } = findDeliveries(clients, row.entry);
  const deliveries = found.slice(0, deliveriesMax).map(({ origin, entry }) => ({
    client: describe(origin.client),
    member: origin.member,
    path: entry.path ?? '',
    event: entry.result,
    sentMs: roundedMs(entry.atMs - atMs),
  }));
  const notes = [
    ...(view.engine === 'zookeeper' ? [messages.zookeeperStages] : []),
    ...(isComplete ? [] : [messages.unlistedDeliveries]),
  ];
  return ok({ write, members, deliveries, deliveryCount: found.length, notes });
}

function findDeliveries({ requests, writes }: ClientService, write: Exchange) {
  const { zxid = 0, atMs } = write;
  const notifications = requests.rows.all.filter(({ entry }) => entry.operation === 'notification');
  const listed = notifications.filter(isListed);
  const found = listed.filter(({ entry }) => entry.zxid === zxid);
  let isComplete = !notifications.some(
    ({ entry }) =>
      isTally(entry) && entry.untilMs >= atMs && entry.atMs <= atMs + write.durationMs + deliveryMsMax,
  );
  // ZooKeeper before 3.9 sends no zxid. The n-th equal notification after a reply then reports the n-th such change.
  const paths = (write.parts ?? [write]).flatMap(({ path }) => path ?? []);
  const isNear = (path: string) => paths.some((it) => it === path || it.startsWith(path));
  const unnumbered = listed.filter(
    ({ entry }) => (entry.afterZxid ?? zxid) < zxid && isNear(entry.path ?? ''),
  );
  if (unnumbered.length > 0) {
    const afterZxid = unnumbered.reduce((lowest, { entry }) => Math.min(lowest, entry.afterZxid ?? 0), zxid);
    const changes = new Map<string, number[]>();
    for (const change of writes.changes(
      afterZxid,
      commonPrefix([...new Set(unnumbered.map(({ entry }) => entry.path ?? ''))]),
    ))
      for (const { path, event } of change.zxid <= zxid ? eventsOf(change) : []) {
        const zxids = changes.get(`${event} ${path}`) ?? [];
        zxids.push(change.zxid);
        changes.set(`${event} ${path}`, zxids);
      }
    for (const zxids of changes.values()) zxids.sort((a, b) => a - b);
    const seen = new Map<string, number>();
    for (const row of unnumbered) {
      const { result, path, afterZxid: after = 0 } = row.entry;
      const key = `${row.origin.member} ${row.origin.address} ${after} ${result} ${path}`;
      const position = seen.get(key) ?? 0;
      seen.set(key, position + 1);
      const zxids = changes.get(`${result} ${path}`) ?? [];
      if (row.entry.atMs < atMs || zxids.at(-1) !== zxid) continue;
      if (!writes.hasChangesAfter(after)) isComplete = false;
      else if (zxids[zxids.findIndex((it) => it > after) + position] === zxid) found.push(row);
    }
  }
  return { found: found.sort((a, b) => a.entry.atMs - b.entry.atMs), isComplete };
}
