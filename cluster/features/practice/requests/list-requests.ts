/** Reads the record as a list of rows. */

import type { CommandInput, CommandOutput } from '#api/commands.ts';
import type { ApiError } from '#api/errors.ts';
import type { RequestGap, RequestRow } from '#api/traffic/requests.ts';
import { ok, type Result } from '#base/result.ts';
import type { Tally } from '#engine/observation/tallies.ts';
import { endReasonMessages } from '#i18n/messages/end-reasons.en.ts';
import { isTally, type Row, tallyOfRow } from '../client-history/request-rows.ts';
import type { DescribeClient } from './describe-client.ts';
import { fitting } from './page-size.ts';
import { type RequestContext, select } from './request-filter.ts';

const summariesMax = 200;

export const roundedMs = (ms: number): number => Math.round(ms * 1_000) / 1_000;

export function figuresOf({
  count,
  atMs,
  untilMs,
  durationMs,
  durationMaxMs,
  requestBytes,
  replyBytes,
}: Tally) {
  return {
    count,
    atMs: roundedMs(atMs),
    untilMs: roundedMs(untilMs),
    durationMs: roundedMs(durationMs / count),
    durationMaxMs: roundedMs(durationMaxMs),
    requestBytes,
    replyBytes,
  };
}

export function viewOfRow(row: Row, describe: DescribeClient): RequestRow {
  const { id, entry, origin } = row;
  const { operation, path, watch, result } = entry;
  const { session, member, address } = origin;
  const common = {
    id,
    client: describe(origin.client),
    session,
    member,
    address,
    operation,
    path,
    watch,
    result,
    ...figuresOf(tallyOfRow(row)),
  };
  if (isTally(entry)) return { ...common, isListed: false };
  const { detail, reason, xid, zxid, parts, partCount } = entry;
  return {
    ...common,
    isListed: true,
    ...(detail !== undefined && { detail }),
    ...(reason !== undefined && {
      reason: typeof reason === 'string' ? endReasonMessages[reason] : endReasonMessages.words(reason),
    }),
    ...(xid !== undefined && { xid }),
    ...(zxid !== undefined && { zxid: String(zxid) }),
    ...(parts !== undefined && { parts, partCount }),
  };
}

export function listRequests(
  context: RequestContext,
  input: CommandInput<'request.list'>,
): Result<CommandOutput<'request.list'>, ApiError> {
  const selected = select(context, input);
  if (!selected.ok) return selected;
  const { clients, matches } = selected.value;
  const { requests } = context.clients;
  const { after, before, count } = input;
  const fromMs = input.fromMs ?? Number.NEGATIVE_INFINITY;
  const toMs = input.toMs ?? Number.POSITIVE_INFINITY;
  const { all, lastId } = requests.rows;
  const found: Row[] = [];
  const step = after === null ? -1 : 1;
  const start = after === null ? all.length - 1 : all.findLastIndex(({ id }) => id <= after) + 1;
  for (let at = start, row = all[at]; row !== undefined && found.length <= count; at += step, row = all[at]) {
    const { id, entry, origin } = row;
    if (id >= (before ?? id + 1) || !clients.has(origin.client.current)) continue;
    const untilMs = (isTally(entry) ? entry.untilMs : entry.atMs + entry.durationMs) + origin.clockOffsetMs;
    if (untilMs >= fromMs && entry.atMs + origin.clockOffsetMs <= toMs && matches(entry)) found.push(row);
  }
  const page = fitting(
    found.slice(0, count).map((row) => viewOfRow(row, context.describe)),
    0.7,
  );
  const hasMore = found.length > page.length;
  // The sums of the dropped rows belong to the page that has the oldest row.
  const isOldest = after === null ? !hasMore : after === 0;
  const summaries = (isOldest ? [...clients] : []).flatMap((client) =>
    [...requests.countsOf(client).dropped.all]
      .filter((tally) => tally.untilMs >= fromMs && tally.atMs <= toMs && matches(tally))
      .map((tally): RequestRow => {
        const { operation, path, watch, result } = tally;
        const unknown = { id: 0, isListed: false, session: null, member: null, address: null };
        return {
          ...unknown,
          client: context.describe(client),
          operation,
          path,
          watch,
          result,
          ...figuresOf(tally),
        };
      }),
  );
  const sums = fitting(summaries.slice(0, summariesMax), 0.2);
  const rows = [...sums, ...page];
  rows.sort((a, b) => a.atMs - b.atMs || a.id - b.id);
  const earliestMs = hasMore && after === null ? (rows[0]?.atMs ?? fromMs) : fromMs;
  const overlaps = (gap: RequestGap) => (gap.toMs ?? earliestMs) >= earliestMs && gap.fromMs <= toMs;
  const next = hasMore && after !== null ? (page.at(-1)?.id ?? lastId) : lastId;
  return ok({
    rows,
    hasMore,
    next,
    omittedSums: summaries.length - sums.length,
    gaps: requests.gaps.filter(overlaps),
  });
}
