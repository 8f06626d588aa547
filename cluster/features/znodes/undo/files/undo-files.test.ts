import { mkdtempSync, readdirSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { MalformedInput } from '../../../base/bytes.ts';
import { maskAcl, openAcl } from '../../../engine/store/acl.ts';
import type { Acl, Stat } from '../../../engine/store/records.ts';
import { UndoFolder, type UndoLimits } from './files/undo-folder.ts';
import { UndoWriter } from './files/undo-writer.ts';
import { isAclAsWritten, isValueAsWritten, readSavedWrite, type SavedZnode } from './saved-write.ts';

type StatFields = Partial<Record<keyof Stat, number>>;

let path: string;
beforeEach(() => {
  path = mkdtempSync(join(tmpdir(), 'muster-undo-'));
});
afterEach(() => rmSync(path, { recursive: true }));

const folderWith = (limits: Partial<UndoLimits> = {}) =>
  new UndoFolder({ path, cluster: ['zk-1:2181'], isEnabled: true }, limits);
const created = (znode: string, digest = 'first') =>
  ({ path: znode, change: 'created', value: { digest, version: 0 } }) as const;

async function committedWriter(...znodes: readonly string[]) {
  const writer = new UndoWriter(folderWith(), { operation: 'import', path: '/', zxid: 5 });
  for (const znode of znodes) writer.save(created(znode));
  await writer.commit();
  return writer;
}

describe('a later change', () => {
  const marks = [{ version: 2, zxid: 10 }];
  const statWith = (fields: StatFields) =>
    ({ version: 2, aversion: 2, czxid: 9, mzxid: 10, ...fields }) as unknown as Stat;
  const ann: readonly Acl[] = [{ scheme: 'digest', id: 'ann:hash', permissions: 31 }];
  const otherPassword: readonly Acl[] = [{ scheme: 'digest', id: 'ann:other', permissions: 31 }];
  const auth: readonly Acl[] = [{ scheme: 'auth', id: '', permissions: 31 }];

  it.each<[string, StatFields, string, boolean]>([
    ['nothing', {}, 'written', true],
    ['another value', {}, 'other', false],
    ['another version', { version: 3 }, 'written', false],
    ['a later transaction', { mzxid: 11 }, 'written', false],
  ])('of a value is judged from %s', (_, fields, digest, isAsWritten) => {
    const saved: SavedZnode = { change: 'changed', value: { digest: 'written', marks } };
    expect(isValueAsWritten(saved, statWith(fields), digest)).toBe(isAsWritten);
  });

  it.each<[string, readonly Acl[], StatFields, readonly Acl[], boolean]>([
    ['nothing', ann, {}, ann, true],
    ['a masked hash', ann, {}, maskAcl(ann), true],
    ['the identity that replaces `auth`', auth, {}, ann, true],
    ['another password', ann, {}, otherPassword, false],
    ['a further entry', ann, {}, [...ann, ...openAcl], false],
    ['a missing entry beside `auth`', [...auth, ...openAcl], {}, ann, false],
    ['another version', ann, { aversion: 3 }, ann, false],
    ['a later creation', ann, { czxid: 11 }, ann, false],
  ])('of an ACL is judged from %s', (_, acl, fields, current, isAsWritten) => {
    expect(isAclAsWritten({ change: 'changed', acl: { acl, marks } }, statWith(fields), current)).toBe(
      isAsWritten,
    );
  });
});

describe('an undo file', () => {
  it('has only the znodes that were sent, as they were first saved', async () => {
    const writer = await committedWriter('/sent', '/not-sent');
    writer.sent(['/sent']);
    writer.save(created('/sent', 'second'));
    const { zxid, isEnded, znodes } = await readSavedWrite(join(path, `${writer.close(9)}.jsonl`));
    expect([zxid, isEnded, [...znodes].map(([znode, { value }]) => [znode, value?.digest])]).toEqual([
      5,
      true,
      [['/sent', 'first']],
    ]);
  });

  it('is deleted if nothing was written', async () => {
    const writer = await committedWriter('/a');
    writer.sent([]);
    expect([writer.close(9), readdirSync(path)]).toEqual([undefined, []]);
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
      store('notes.jsonl', 999),
    ];
    store(`${idOf(4)}.jsonl`, 2);
    store(`${idOf(5)}.jsonl.draft`, 61);
    folderWith({ totalBytes: 25 }).prune(idOf(1));
    expect(readdirSync(path).sort()).toEqual(kept);
    folderWith({ totalBytes: 5 }).prune(idOf(1));
    expect(readdirSync(path)).toContain(`${idOf(1)}.jsonl`);
  });

  it('names a file that it cannot read, and lists no draft', () => {
    const file = join(path, store(`${idOf(1)}.jsonl`, 0));
    store(`${idOf(2)}.jsonl.draft`, 0);
    expect(folderWith().list()).toMatchObject({ writes: [], unreadable: [{ file }] });
  });
});
