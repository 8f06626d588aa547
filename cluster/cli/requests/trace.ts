/** Prints the stages of one write, the notifications that it has caused, and its znodes before and after it. */

import type { CommandInput } from '#api/commands.ts';
import type { PastZnode, ZnodeVersions } from '#api/history/znode-versions.ts';
import type { RequestRow, WriteTrace } from '#api/traffic/requests.ts';
import { formatAclEntry } from '#api/tree/acl.ts';
import { hexId } from '#base/ids.ts';
import { isWriteOperation } from '#base/request-kinds.ts';
import { ok, type Result } from '#base/result.ts';
import { sizeText } from '#base/size-text.ts';
import { decodeText } from '#base/text-encodings.ts';
import type { DisplayText } from '#i18n/message.ts';
import { clientText } from '../shared/client-text.ts';
import { countText } from '../shared/count-text.ts';
import { type CliFailure, type FormatOptions, formatOf, printResult } from '../shared/outcome.ts';
import { operationText, resultText, singleLine } from '../shared/request-text.ts';
import { section } from '../shared/section.ts';
import { table } from '../shared/table.ts';
import { shown } from '../shared/wording.ts';
import { preciseTime, rowCells } from './row-text.ts';
import type { Sender } from './rows.ts';

/** Each path takes a replay of the log. */
const pathsMax = 5;
const valueCharactersMax = 200;

export type TracedWrite = CommandInput<'request.trace'>;

export type ValueChange = { readonly path: string } & (ZnodeVersions | { readonly error: DisplayText });

export async function printTrace(
  client: Sender,
  write: TracedWrite,
  options: FormatOptions,
): Promise<Result<null, CliFailure>> {
  const trace = await client.send('request.trace', write);
  if (!trace.ok) return trace;
  const values = await readValues(client, trace.value.write);
  printResult(formatOf(options), { human: traceText(trace.value, values), json: { ...trace.value, values } });
  return ok(null);
}

function writtenPaths(write: RequestRow): readonly string[] {
  const writes = (write.parts ?? [write]).filter(({ operation }) => isWriteOperation(operation));
  return write.result === 'ok' ? [...new Set(writes.flatMap(({ path }) => path ?? []))] : [];
}

async function readValues({ send }: Sender, write: RequestRow): Promise<readonly ValueChange[]> {
  if (write.zxid === undefined) return [];
  const from = { backup: null, upTo: String(BigInt(write.zxid) - 1n) };
  const to = { backup: null, upTo: write.zxid };
  const values: ValueChange[] = [];
  for (const path of writtenPaths(write).slice(0, pathsMax)) {
    const read = await send('moment.get', { path, from, to });
    values.push({ path, ...(read.ok ? read.value : { error: read.error.what }) });
  }
  return values;
}

export function traceText(trace: WriteTrace, values: readonly ValueChange[]): string {
  const { write, deliveries, deliveryCount, notes } = trace;
  const zxid = write.result === 'ok' && write.zxid !== undefined ? `, zxid ${hexId(write.zxid)}` : '';
  const parts = rowCells(write)
    .slice(1)
    .map((cells) => cells.filter((cell) => cell !== '').map((cell) => cell.trim()));
  const unlisted = deliveryCount - deliveries.length;
  const unread = values.length === 0 ? 0 : writtenPaths(write).length - values.length;
  return [
    `${operationText(write)} ${singleLine(write.path ?? '')}: ${resultText(write.result)}${zxid}`,
    `Sent by ${clientText(write.client)} at ${preciseTime(write.atMs)}.`,
    ...section('Operations', parts.length === 0 ? [] : table(parts).split('\n')),
    ...section('Stages', [
      ...table(stageRows(trace)).split('\n'),
      ...(unlisted > 0 ? [`and ${countText(unlisted, 'more delivery', 'more deliveries')}`] : []),
    ]),
    ...section('Values', [
      ...values.flatMap((change) => valueLines(change, write)),
      ...(unread > 0 ? [`and ${countText(unread, 'more znode')}`] : []),
    ]),
    ...(notes.length > 0 ? ['', ...notes.map(shown)] : []),
  ].join('\n');
}

/** In the order of time. The stages that were not observed come last. */
function stageRows({ write, members, deliveries }: WriteTrace): readonly (readonly string[])[] {
  const answer = write.result === 'noReply' ? 'connection ended' : 'answered';
  const stages = [
    { ms: 0, member: write.member, text: 'received' },
    ...members.flatMap(({ member, appendedMs, storedMs, committedMs }) => [
      { ms: appendedMs, member, text: 'appended' },
      { ms: storedMs, member, text: 'stored' },
      { ms: committedMs, member, text: 'committed' },
    ]),
    { ms: write.durationMs, member: write.member, text: answer },
    ...deliveries.map(({ client, member, path, event, sentMs }) => ({
      ms: sentMs,
      member,
      text: `delivered to ${singleLine(client.name)}: ${resultText(event)} ${singleLine(path)}`,
    })),
  ];
  return stages
    .sort((a, b) => (a.ms ?? Number.MAX_VALUE) - (b.ms ?? Number.MAX_VALUE))
    .map(({ ms, member, text }) => [
      ms === null ? 'not seen' : `+${ms.toFixed(2)} ms`,
      `member ${member}`,
      text,
    ]);
}

function valueLines(change: ValueChange, { operation }: RequestRow): readonly string[] {
  const describe = (znode: PastZnode | null) => {
    if (znode === null) return 'does not exist';
    return operation === 'setAcl'
      ? singleLine(znode.acl.map(formatAclEntry).join(','))
      : `version ${znode.version}, ${valueText(znode)}`;
  };
  return [
    singleLine(change.path),
    ...('error' in change
      ? [`  Cannot be read: ${singleLine(change.error)}`]
      : [`  before  ${describe(change.from)}`, `  after   ${describe(change.to)}`]),
  ];
}

function valueText({ data, dataLength }: PastZnode): string {
  const size = sizeText(dataLength);
  if (dataLength === 0) return 'empty';
  if (data === null) return size;
  const text = decodeText(Buffer.from(data.base64, 'base64'), 'utf-8');
  if (text === null) return `${size} of binary data`;
  const start = [...text].slice(0, valueCharactersMax).join('');
  return `${size}: ${singleLine(start)}${start === text ? '' : '…'}`;
}
