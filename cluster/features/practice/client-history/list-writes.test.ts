import { expect, it } from 'vitest';
import { valueText } from '#api/recovery/lost-writes.ts';
import { encodeUtf8 } from '#base/utf8.ts';
import { WriteCursor, WriteRecorder, writeKinds } from '#engine/observation/write-records.ts';
import { encodePacket } from '#engine/store/wire/packet.ts';
import { listWrites } from './list-writes.ts';

it.each<[string, Uint8Array | null, string]>([
  ['text', encodeUtf8('订单\n1'), '订单\n1'],
  ['no value', null, ''],
  ['bytes', Uint8Array.of(0, 255), '0x00ff'],
  [
    'a long text, without a part of a character',
    encodeUtf8('单'.repeat(100)),
    `${'单'.repeat(85)}… (300 bytes)`,
  ],
])('shows %s', (_, value, expected) => {
  const bytes = encodePacket((writer) => {
    writer.writeInt64(5);
    writer.writeString('/a');
    writer.writeBuffer(value);
  });
  const recorder = new WriteRecorder();
  const field = (at: number) => ({ bytes, at });
  recorder.add(writeKinds.setData, { zxid: field(4), session: field(4), path: field(12), value: field(18) });
  const write = new WriteCursor(recorder.take());
  write.next();
  const { operations } = listWrites([{ write, atMs: 1 }], () => ({ name: 'a', role: 'application' }));
  expect(operations.map((it) => [it.operation, it.path, String(valueText(it))])).toEqual([
    ['setData', '/a', expected],
  ]);
});
