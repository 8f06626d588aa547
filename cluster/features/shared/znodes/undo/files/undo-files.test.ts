import { closeSync, mkdtempSync, readdirSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { MalformedInput } from '#base/bytes.ts';
import { openAcl } from '#engine/store/acl.ts';
import { readSavedWrite } from '#features/shared/znodes/undo/saved-write.ts';
import { UndoFolder, type UndoLimits } from './undo-folder.ts';
import { encodeOld, UndoSize } from './undo-records.ts';
import { deleteSurplus, previewUndo } from './undo-space.ts';
import { UndoWriter } from './undo-writer.ts';

let path: string;
beforeEach(() => {
  path = mkdtempSync(join(tmpdir(), 'muster-undo-'));
});
afterEach(() => rmSync(path, { recursive: true }));

const folderWith = (limits: Partial<UndoLimits> = {}) =>
  new UndoFolder({ path, addresses: ['zk-1:2181'], isEnabled: true }, limits);
const created = (znode: string, digest = 'first') =>
  ({ path: znode, change: 'created', value: { digest, version: 0 } }) as const;

async function committedWriter(...znodes: readonly string[]) {
  const writer = new UndoWriter(folderWith(), {
    operation: 'import',
    path: '/',
    zxid: 5,
    isSingle: false,
    connection: 'prod',
    chroot: '',
    knownZnodes: [],
  });
  for (const znode of znodes) writer.save(created(znode));
  await writer.commit();
  return writer;
}

describe('an undo file', () => {
  it('has only the znodes that were sent, as they were first saved', async () => {
    const writer = await committedWriter('/sent', '/not-sent');
    writer.sent(['/sent']);
    writer.save(created('/sent', 'second'));
    const { zxid, isEnded, znodes } = await readSavedWrite(join(path, `${writer.close(9)?.id}.jsonl`));
    expect([zxid, isEnded, [...znodes].map(([znode, { value }]) => [znode, value?.digest])]).toEqual([
      5,
      true,
      [['/sent', 'first']],
    ]);
  });

  it('is deleted if nothing was written', async () => {
    const writer = await committedWriter('/a');
    writer.sent([]);
    expect([writer.close(9), readdirSync(path)]).toEqual([null, []]);
  });

  it.each([0x00, 0x22, 0x61, 0xff])(
    'is no larger than its preview expects, with values of the byte %i',
    async (byte) => {
      const [writer, size] = [await committedWriter(), new UndoSize()];
      const acl = [...openAcl, { scheme: 'sasl', id: 'x'.repeat(200), permissions: 1 }];
      const version = 2 ** 31 - 1;
      for (let length = 0; length < 3_000; length += 7) {
        const znode = `/${'"中'.repeat(40)}${length}`;
        const old = encodeOld({
          data: Buffer.alloc(length, byte),
          acl,
          version,
          aversion: version,
          sequence: version,
        });
        size.add(znode, length, [acl, acl]);
        writer.save({
          path: znode,
          change: 'changed',
          old,
          value: { digest: 'x'.repeat(22), version },
          acl: { entries: old?.acl, version },
        });
        if (length === 0) await writer.commit();
        writer.sent([znode]);
      }
      expect(writer.close(9)?.bytes).toBeLessThanOrEqual(size.fileBytes);
    },
  );

  it('is not promised if the disk has no room, and the preview leaves nothing behind', () => {
    const size = new UndoSize();
    size.add('/a', 1, []);
    expect(previewUndo(folderWith(), size)).toEqual({ undo: 'on', warnings: [] });
    size.fileBytes = 2 ** 52;
    const { undo, warnings } = previewUndo(folderWith(), size);
    expect([undo, String(warnings[0]?.text), readdirSync(path)]).toEqual([
      'unavailable',
      expect.stringContaining('free'),
      [],
    ]);
  });

  it('is refused if a line before its last is incomplete', async () => {
    const file = join(path, 'undo.jsonl');
    writeFileSync(file, `${JSON.stringify(created('/a'))}\n{"sent":["/\n{"end":true,"zxid":9}\n`);
    await expect(readSavedWrite(file)).rejects.toThrow(MalformedInput);
  });
});

describe('the folder of undo files', () => {
  const idOf = (number: number) => `20260101-000000-000${number}`;
  function store(name: string, ageMinutes: number): string {
    const time = new Date(Date.now() - ageMinutes * 60_000);
    writeFileSync(join(path, name), '0123456789');
    utimesSync(join(path, name), time, time);
    return name;
  }

  it('deletes the oldest files above its size, but not the new one, a draft in use or another file', () => {
    const kept = [
      store(`${idOf(1)}.jsonl`, 999),
      store(`${idOf(2)}.jsonl`, 1),
      store(`${idOf(3)}.jsonl.draft`, 59),
      store(`${idOf(6)}.4k.jsonl`, 999),
      store('notes.jsonl', 999),
    ];
    store(`${idOf(4)}.jsonl`, 2);
    store(`${idOf(5)}.jsonl.draft`, 61);
    const saved = { id: idOf(1), bytes: 10, isSingle: false };
    const [warning] = deleteSurplus(folderWith({ bulkBytes: 8_192 }), saved);
    expect(String(warning?.text)).toContain(idOf(4));
    expect(readdirSync(path).sort()).toEqual(kept);
    deleteSurplus(folderWith({ bulkBytes: 5 }), saved);
    expect(readdirSync(path)).toContain(`${idOf(1)}.jsonl`);
  });

  it('gives a new file an id that no file or draft has', () => {
    const taken = [`${idOf(1)}.jsonl`, `${idOf(2)}.4k.jsonl`, `${idOf(3)}.jsonl.draft`].map((name) =>
      store(name, 0),
    );
    const ids = [1, 2, 3, 4].map(idOf);
    closeSync(folderWith().openDraft(0, () => ids.shift() ?? '').descriptor);
    expect(readdirSync(path).sort()).toEqual([...taken, `${idOf(4)}.jsonl.draft`]);
  });
});
