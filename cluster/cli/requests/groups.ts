/** Prints the counts of the recorded requests. If they are grouped by client, each client has its own block. */

import type { CommandInput, CommandOutput } from '#api/commands.ts';
import type { ClientView, FiredWatchView } from '#api/traffic/clients.ts';
import type { GroupField, RequestGroup } from '#api/traffic/requests.ts';
import { durationText } from '#base/duration-text.ts';
import { isWithin } from '#base/path.ts';
import { isEventOperation } from '#base/request-kinds.ts';
import { ok, type Result } from '#base/result.ts';
import { sizeText } from '#base/size-text.ts';
import { clockTime } from '#base/timestamp.ts';
import { clientFacts, clientText, firedWatchLines } from '../shared/client-text.ts';
import { countText } from '../shared/count-text.ts';
import { groupBy } from '../shared/group-by.ts';
import { type CliFailure, type FormatOptions, printLine, printResult } from '../shared/outcome.ts';
import { operationText, resultText, singleLine } from '../shared/request-text.ts';
import { section } from '../shared/section.ts';
import { fitTable } from '../shared/table.ts';
import { shown } from '../shared/wording.ts';
import { type Cells, gapLine } from './row-text.ts';
import type { Sender } from './rows.ts';

const clientsMax = 2_000;
const firedWatchesMax = 1_000;

export interface GroupView extends CommandOutput<'request.groups'> {
  readonly by: readonly GroupField[];
  readonly clients: readonly ClientView[];
  /** The watches whose clients have missed changes. Such a client may send nothing at all. */
  readonly missed: readonly FiredWatchView[];
}

export async function printGroups(
  { send }: Sender,
  query: CommandInput<'request.groups'>,
  options: FormatOptions,
): Promise<Result<null, CliFailure>> {
  const grouped = await send('request.groups', query);
  if (!grouped.ok) return grouped;
  if (options.json) {
    printResult('json', { human: '', json: grouped.value });
    return ok(null);
  }
  const { client, path, operation, result, by } = query;
  const listed = await send('client.list', { client, count: clientsMax });
  if (!listed.ok) return listed;
  const fired = await send('watch.fired', { client, path: null, count: firedWatchesMax });
  if (!fired.ok) return fired;
  const missed = fired.value.watches.filter(
    (it) => it.missed > 0 && operation === null && result === null && isWithin(it.path, path ?? '/'),
  );
  printLine(groupsText({ ...grouped.value, by, clients: listed.value.clients, missed }));
  return ok(null);
}

export function groupsText(view: GroupView): string {
  const { groups, total, gaps, missed } = view;
  const more = total - groups.length;
  const notes = [
    ...(more > 0
      ? [`${countText(more, 'smaller group is', 'smaller groups are')} not shown. Raise --count.`]
      : []),
    ...gaps.map(gapLine),
  ];
  return [
    ...(missed.length > 0
      ? [...section('Watches with missed changes', firedWatchLines(missed)).slice(1), '']
      : []),
    ...(groups.length === 0 ? ['No requests match.'] : tableLines(view)),
    ...(notes.length > 0 ? ['', ...notes] : []),
  ].join('\n');
}

function tableLines({ groups, by, clients }: GroupView): readonly string[] {
  const hasBlocks = by.includes('client') && by.length > 1;
  const fields = columnOrder.filter((field) => by.includes(field) && !(hasBlocks && field === 'client'));
  const size = (block: readonly RequestGroup[]) => block.reduce((sum, { count }) => sum + count, 0);
  const blocks = hasBlocks
    ? [...groupBy(groups, ({ client }) => client?.id).values()].sort((a, b) => size(b) - size(a))
    : [groups];
  const errors = by.includes('result') ? [] : ['errors'];
  const header = ['count', 'rate', ...fields, ...errors, 'mean', 'longest', 'sent', 'received', 'last'];
  const cells = blocks.flat().map((group) => groupCells(group, fields));
  const indent = (row: Cells) => (hasBlocks ? [`  ${row[0]}`, ...row.slice(1)] : row);
  const lines = fitTable([header, ...cells].map(indent), ['sent', 'longest', 'last', 'received']).split('\n');
  if (!hasBlocks) return lines;
  return [
    ...lines.splice(0, 1),
    ...blocks.flatMap((block) => {
      const client = block[0]?.client ?? null;
      const listed = clients.find(({ id }) => id === client?.id);
      const title = `${client === null ? '' : clientText(client)}${listed ? `: ${clientFacts(listed)}` : ''}`;
      return ['', title, ...lines.splice(0, block.length)];
    }),
  ];
}

const columnOrder = ['client', 'operation', 'path', 'result'] as const;

function groupCells(group: RequestGroup, fields: readonly GroupField[]): Cells {
  const { client, operation, watch, path, result, count, perSecond, failures } = group;
  const texts: Readonly<Record<GroupField, string>> = {
    client: client === null ? '-' : clientText(client),
    operation: operation === null ? '-' : operationText({ operation, watch: watch === true }),
    path: singleLine(path ?? '-'),
    result: result === null ? '-' : resultText(result),
  };
  const duration = (ms: number) =>
    operation !== null && isEventOperation(operation) ? '-' : shown(durationText(ms));
  return [
    String(count),
    perSecond === null
      ? '-'
      : `${perSecond < 10 ? Number(perSecond.toPrecision(2)) : Math.round(perSecond)}/s`,
    ...fields.map((field) => texts[field]),
    ...(result === null ? [String(failures)] : []),
    duration(group.durationMs),
    duration(group.durationMaxMs),
    sizeText(group.requestBytes),
    sizeText(group.replyBytes),
    clockTime(group.untilMs),
  ];
}
