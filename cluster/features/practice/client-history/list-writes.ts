/** Decodes recorded writes into a list with their paths, values and clients. */

import { type LostOperation, type LostWrites, lostOperationsMax } from '#api/recovery/lost-writes.ts';
import { type WriteCursor, writeKinds } from '#engine/observation/write-records.ts';
import type { RecordedOperation } from './acknowledged-writes.ts';
import type { IdentifySession } from './session-history.ts';

const operationNames = new Map<number, LostOperation['operation']>([
  [writeKinds.setData, 'setData'],
  [writeKinds.setAcl, 'setAcl'],
  [writeKinds.delete, 'delete'],
]);

export function listWrites(
  recorded: Iterable<RecordedOperation>,
  identify: IdentifySession,
): Omit<LostWrites, 'doubt'> {
  // The generated traffic is limited separately, so that it cannot displace the writes of an application.
  const own: LostOperation[] = [];
  const generated: LostOperation[] = [];
  let [count, total, lastZxid] = [0, 0, 0];
  for (const { write, atMs } of recorded) {
    const { zxid, session } = write;
    total += 1;
    if (zxid !== lastZxid) count += 1;
    lastZxid = zxid;
    const { name: client, role } = identify(session);
    const list = role === 'workload' || role === 'load' ? generated : own;
    if (list.length >= lostOperationsMax) continue;
    const operation = operationNames.get(write.kind) ?? 'create';
    list.push({
      zxid: String(zxid),
      atMs,
      session,
      client,
      role,
      operation,
      path: write.path,
      value: decodeValue(write),
    });
  }
  const operations = [own, generated]
    .flatMap((list) => list.sort((a, b) => Number(a.zxid) - Number(b.zxid)))
    .slice(0, lostOperationsMax);
  return { count, operations, omitted: total - operations.length };
}

function decodeValue({ value, valueBytes: length }: WriteCursor): LostOperation['value'] {
  if (length < 0) return null;
  const isWhole = value.length === length;
  // As a stream, the decoder leaves out a character of which only a part was recorded.
  const text = new TextDecoder('utf-8', { ignoreBOM: true }).decode(value, { stream: !isWhole });
  return /\ufffd|[^\P{Cc}\n\r\t]/u.test(text)
    ? { text: Buffer.from(value).toString('hex'), encoding: 'hex', length, isWhole }
    : { text, encoding: 'utf8', length, isWhole };
}
