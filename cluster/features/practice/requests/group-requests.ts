/** Counts the recorded requests in groups. */

import type { CommandInput, CommandOutput } from '#api/commands.ts';
import type { ApiError } from '#api/errors.ts';
import type { GroupField, RequestGroup } from '#api/traffic/requests.ts';
import { isFailure } from '#base/request-kinds.ts';
import { ok, type Result } from '#base/result.ts';
import { addTally, patternKey, type Tally } from '#engine/observation/tallies.ts';
import type { Client } from '../client-history/observed-client.ts';
import { tallyOfRow } from '../client-history/request-rows.ts';
import { figuresOf } from './list-requests.ts';
import { fitting } from './page-size.ts';
import { type RequestContext, type Selection, select } from './request-filter.ts';

interface Group {
  readonly client: Client;
  readonly sum: Tally;
  failures: number;
}

export function groupRequests(
  context: RequestContext,
  input: CommandInput<'request.groups'>,
): Result<CommandOutput<'request.groups'>, ApiError> {
  const selected = select(context, input);
  if (!selected.ok) return selected;
  const by = (field: GroupField) => input.by.includes(field);
  const groups = new Map<string, Group>();
  const tallies =
    input.path === null ? totalsOf(context, selected.value) : talliesOfRows(context, selected.value);
  for (const [client, tally] of tallies) {
    const key = [
      by('client') && client.id,
      by('operation') && `${tally.operation} ${tally.watch}`,
      by('result') && tally.result,
      by('path') && patternKey(tally.path),
    ].join(' ');
    const failures = isFailure(tally.result) ? tally.count : 0;
    const group = groups.get(key);
    if (group === undefined)
      groups.set(key, { client, sum: { ...tally, path: by('path') ? tally.path : null }, failures });
    else {
      addTally(group.sum, tally);
      group.failures += failures;
    }
  }
  const view = ({ client, sum, failures }: Group): RequestGroup => ({
    client: by('client') ? context.describe(client) : null,
    path: sum.path,
    operation: by('operation') ? sum.operation : null,
    watch: by('operation') ? sum.watch : null,
    result: by('result') ? sum.result : null,
    ...figuresOf(sum),
    failures,
    perSecond: sum.untilMs - sum.atMs < 1_000 ? null : ((sum.count - 1) * 1_000) / (sum.untilMs - sum.atMs),
  });
  const largest = [...groups.values()].sort((a, b) => b.sum.count - a.sum.count).slice(0, input.count);
  return ok({ groups: fitting(largest.map(view)), total: groups.size, gaps: context.clients.requests.gaps });
}

type Counted = readonly [Client, Readonly<Tally>];

function* totalsOf(
  { clients: { requests } }: RequestContext,
  { clients, matches }: Selection,
): Generator<Counted> {
  for (const client of clients)
    for (const tally of requests.countsOf(client).totals.all) if (matches(tally)) yield [client, tally];
}

/** The totals have folded the paths, but the rows that are kept can still be told apart. */
function* talliesOfRows(
  { clients: { requests } }: RequestContext,
  { clients, matches }: Selection,
): Generator<Counted> {
  for (const client of clients)
    for (const tally of requests.countsOf(client).dropped.all) if (matches(tally)) yield [client, tally];
  for (const row of requests.rows.all) {
    const client = row.origin.client.current;
    if (clients.has(client) && matches(row.entry)) yield [client, tallyOfRow(row)];
  }
}
