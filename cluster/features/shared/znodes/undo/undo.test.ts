import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { UndoRequest } from '#api/tree/tree-operations.ts';
import type { TreeWarning } from '#api/tree/tree-warnings.ts';
import type { UndoRule } from '#api/tree/write-impact.ts';
import { createPart, openAcl } from '#client/client.ts';
import type { Acl } from '#engine/store/records.ts';
import { interrupted } from '#features/production/remote/tree/testing/interruptions.ts';
import {
  onlyAnn,
  readOnly,
  type Sessions,
  silentReporter,
  storeSessions,
  targetFor,
  unwrap,
} from '#features/production/remote/tree/testing/store-sessions.ts';
import { undoFileHandlers, undoFolderOf } from '#features/production/remote/tree/undo-commands.ts';
import { encodeBytes } from '#features/shared/znodes/client/znode-convert.ts';
import { deleteSubtrees, scanSubtrees } from '#features/shared/znodes/subtree/delete-subtrees.ts';
import { planAcls, setAcls } from '#features/shared/znodes/subtree/set-acls.ts';
import { planTransfer, runTransfer, type Transfer } from '#features/shared/znodes/subtree/transfer.ts';
import { UndoFolder, type UndoLimits } from '#features/shared/znodes/undo/files/undo-folder.ts';
import { withUndoFolder } from './earlier-writes.ts';
import { listUndoFiles, type UndoTarget } from './list-files.ts';
import { undoTransfer } from './plan-undo.ts';
import { contentOf, readStates, singleWrites, undo } from './testing/undo-runs.ts';

const reporter = silentReporter();
let home: string;
let sessions: Sessions;
let target: UndoTarget;

function targetWith(options: Partial<UndoFolder> = {}, limits: Partial<UndoLimits> = {}): UndoTarget {
  const folder = { path: join(home, 'undo'), addresses: ['zk-1:2181'], isEnabled: true, ...options };
  return withUndoFolder(targetFor(sessions, 'ann'), new UndoFolder(folder, limits));
}

beforeEach(async () => {
  home = mkdtempSync(join(tmpdir(), 'muster-undo-'));
  sessions = storeSessions();
  target = targetWith();
  for (const path of ['/from', '/from/a', '/from/new', '/to', '/to/a', '/to/old']) await create(path, path);
});
afterEach(() => rmSync(home, { recursive: true }));

const create = async (path: string, text = '', acl: readonly Acl[] = openAcl) =>
  unwrap(await sessions.ann.create({ path, data: Buffer.from(text), acl }));
const set = async (path: string, text: string) =>
  unwrap(await sessions.ann.setData({ path, data: Buffer.from(text) }));
const erase = async (path: string) =>
  unwrap(await sessions.ann.multi([{ kind: 'delete', path, version: -1 }]));
const content = async (root = '/to') => contentOf(await readStates(target, root));
const remove = (path: string, rule?: UndoRule, on = target) =>
  deleteSubtrees(on, { paths: [path], seen: String(2 ** 52), undo: rule }, reporter);

async function write(fields: Partial<Transfer> = {}) {
  const transfer = { from: '/from', to: '/to', existing: 'replace', ...fields } as const;
  const { id: confirm } = unwrap(await planTransfer(target, transfer, reporter));
  const written = unwrap(await runTransfer(target, { ...transfer, confirm }, reporter));
  return { ...written, id: written.undo ?? '' };
}

const listed = async (on = target) => unwrap(await listUndoFiles(on)).writes;
const removed = async (path: string) => unwrap(await remove(path)).undo ?? '';
const textAt = async (path: string) => Buffer.from(unwrap(await sessions.ann.getData(path)).data).toString();
const pathsBelow = async (root: string) => [...(await readStates(target, root)).keys()];
const preview = async (request: UndoRequest, on = target) =>
  unwrap(await planTransfer(on, unwrap(await undoTransfer(on, request, reporter)), reporter));
const textsOf = ({ warnings = [] }: { readonly warnings?: TreeWarning[] | undefined }) =>
  Object.fromEntries(warnings.map(({ kind, text }) => [kind, String(text)]));
const setOne = (
  path: string,
  text: string,
  { on = target, ...input }: { on?: UndoTarget; version?: number; undo?: UndoRule } = {},
) => singleWrites(on)['znode.set']({ path, data: encodeBytes(Buffer.from(text)), version: -1, ...input });

describe('an undo', () => {
  const protect = (path: string) => sessions.ann.setAcl({ path, acl: onlyAnn });
  it.each<[string, string, () => Promise<unknown>]>([
    ['a new value', '/to/a', () => set('/to/a', 'later')],
    ['the same value again', '/to/a', () => set('/to/a', '/from/a')],
    ['a deletion', '/to/a', () => erase('/to/a')],
    ['a new value of a created znode', '/to/new', () => set('/to/new', 'later')],
    ['a new ACL of a created znode', '/to/new', () => protect('/to/new')],
    ['a child of a created znode', '/to/new', () => create('/to/new/child')],
    [
      'an equal replacement of a created znode',
      '/to/new',
      () => erase('/to/new').then(() => create('/to/new', '/from/new')),
    ],
    ['a replacement of a deleted znode', '/to/old', () => create('/to/old', 'later')],
  ])('keeps %s, and puts back the rest', async (_name, path, change) => {
    const before = await content();
    const { id } = await write();
    await change();
    const isChanged = (line: string) => line.startsWith(path);
    const expected = [...(await content()).filter(isChanged), ...before.filter((line) => !isChanged(line))];
    const { difference } = (await undo(target, id)).plan;
    expect((await content()).toSorted()).toEqual(expected.toSorted());
    expect(difference).toMatchObject({ kept: 1 });
    expect(difference.warnings).toContainEqual(
      expect.objectContaining({ kind: 'changedSince', paths: [path] }),
    );
  });

  it('needs the id of its preview, even if it only creates znodes', async () => {
    const { undo: id = '' } = unwrap(await remove('/to'));
    const transfer = unwrap(await undoTransfer(target, { id }, reporter));
    expect(await runTransfer(target, { ...transfer, confirm: null }, reporter)).toMatchObject({
      error: { facts: { reason: 'notConfirmed' } },
    });
  });

  it('can be undone, and goes back over several writes', async () => {
    const original = await content();
    const first = await write();
    await set('/from/a', 'second');
    const second = await write();
    const last = await content();
    await undo(target, (await undo(target, second.id)).undo ?? '');
    expect(await content()).toEqual(last);
    for (const { id } of [second, first]) await undo(target, id);
    expect(await content()).toEqual(original);
  });

  it("keeps a client's value although a later write of the same znode has a file", async () => {
    const first = await write();
    await set('/from/a', 'second');
    await write();
    await set('/to/a', '/from/a');
    await undo(target, first.id);
    expect(await textAt('/to/a')).toBe('/from/a');
  });

  it('does not overwrite an ephemeral znode that has replaced a saved one', async () => {
    const { id } = await write();
    await erase('/to/a');
    for (const path of ['/to/a', '/to/old'])
      unwrap(await sessions.ann.create({ path, data: Buffer.from('held'), mode: 'ephemeral' }));
    await undo(target, id, { existing: 'overwrite' });
    expect([await textAt('/to/a'), await textAt('/to/old')]).toEqual(['held', 'held']);
  });

  it('restores ACLs that hid their znodes, and leaves later values', async () => {
    const acl = [{ scheme: 'world', id: 'anyone', permissions: 16 | 2 }];
    const { undo: id = '' } = unwrap(await setAcls(target, { path: '/to', acl }, reporter));
    await set('/to/a', 'later');
    expect((await undo(target, id)).plan.difference).toMatchObject({ changed: 3, kept: 0 });
    expect(await content()).toContain(`/to/a ${btoa('later')} world:anyone:31`);
  });

  it('keeps the copy of a moved znode whose old place is taken', async () => {
    const { id } = await write({ to: '/moved', move: true });
    for (const path of ['/from', '/from/a']) await create(path, path === '/from' ? path : 'later');
    await undo(target, id);
    expect([...(await readStates(target, '/moved')).keys()]).toEqual(['/moved', '/moved/a']);
  });

  it('works after a crash has cut off the end of the file', async () => {
    const before = await content();
    const { id } = await write();
    const file = join(home, 'undo', `${id}.jsonl`);
    const text = readFileSync(file, 'utf8');
    writeFileSync(file, text.slice(0, text.indexOf('{"sent"') + 12));
    expect((await undo(target, id)).plan.difference.warnings?.[0]).toMatchObject({ kind: 'undoNotEnded' });
    expect(await content()).toEqual(before);
    writeFileSync(file, text.replace('"change"', '"damaged"'));
    expect(await undoTransfer(target, { id }, reporter)).toMatchObject({ ok: false });
  });

  it('keeps the copies of an interrupted move that was repeated, and names the repetition', async () => {
    const move = { to: '/moved', move: true, existing: 'keep' } as const;
    const { client, signal } = interrupted(sessions.ann, { kind: 'cancelled', at: 0, countsWrites: true });
    const stopping = { ...target, request: targetFor(sessions, 'ann', client).request, batchSize: 2 };
    await runTransfer(stopping, { ...move, from: '/from', confirm: null }, silentReporter(signal));
    const first = (await listed())[0]?.id ?? '';
    const second = await write(move);
    const { difference } = (await undo(target, first, { existing: 'overwrite' })).plan;
    expect(await pathsBelow('/moved')).toHaveLength(3);
    expect(textsOf(difference)).toEqual({
      lastCopies: expect.stringContaining('/moved/a'),
      undoNewerWrites: expect.stringContaining(second.id),
    });
    for (const id of [second.id, first]) await undo(target, id);
    expect([await pathsBelow('/moved'), await textAt('/from/a')]).toEqual([[], '/from/a']);
  });

  it('keeps a copy whose original is gone, but not one whose original has a new value', async () => {
    const { id } = await write();
    await erase('/from/a');
    await set('/from/new', 'later');
    await undo(target, id);
    expect([await pathsBelow('/to'), await textAt('/to/a')]).toEqual([
      ['/to', '/to/a', '/to/old'],
      '/from/a',
    ]);
  });

  it('keeps the only copy if it undoes the undo of a move', async () => {
    const { undo: id = '' } = await undo(
      target,
      (await write({ from: '/from/a', to: '/moved', move: true })).id,
    );
    await create('/moved', 'later');
    await undo(target, id);
    expect(await textAt('/from/a')).toBe('/from/a');
  });

  it('overwrites later changes on request, saves them, and deletes no later value', async () => {
    const before = await content();
    const { id } = await write();
    await erase('/to/a');
    await create('/to/old', 'default', onlyAnn);
    for (const path of ['/to', '/to/new']) await set(path, 'later');
    const later = await content();
    const overwritten = await undo(target, id, { existing: 'overwrite' });
    expect(await content()).toEqual(expect.arrayContaining([...before]));
    expect(await textAt('/to/new')).toBe('later');
    await undo(target, overwritten.undo ?? '');
    expect(await content()).toEqual(later);
  });

  it('creates a missing parent only on request, with the ACL of its own parent', async () => {
    await create('/to/a/b', 'saved');
    const id = await removed('/to/a/b');
    await erase('/to/a');
    await protect('/to');
    expect((await preview({ id })).difference).toMatchObject({ added: 0, kept: 1 });
    await undo(target, id, { existing: 'overwrite' });
    expect([await textAt('/to/a/b'), unwrap(await sessions.ann.getAcl('/to/a')).acl]).toEqual([
      'saved',
      onlyAnn,
    ]);
  });

  it('restores to another path, and changes nothing else', async () => {
    const before = await content();
    const { id } = await write();
    const after = await content();
    await undo(target, id, { to: '/saved/to' });
    expect([await content(), await content('/saved/to')]).toEqual([
      after,
      before.map((line) => `/saved${line}`),
    ]);
    expect(await undoTransfer(target, { id, to: '/zookeeper/to' }, reporter)).toMatchObject({ ok: false });
    const created = await write({ to: '/copy' });
    expect(await undoTransfer(target, { id: created.id, to: '/other' }, reporter)).toMatchObject({
      error: { facts: { reason: 'noSavedValues' } },
    });
  });

  it('advances the sequence counter of a parent that was created again', async () => {
    const next = async () =>
      unwrap(await sessions.ann.create({ path: '/to/a/item-', mode: 'persistentSequential' }));
    for (let count = 0; count < 2; count += 1) await next();
    await erase('/to/a/item-0000000000');
    const id = await removed('/to/a');
    await create('/to/a', 'later');
    await undo(target, id);
    await next();
    expect(await pathsBelow('/to/a')).toHaveLength(3);
  });

  it('warns of a quota as an import does, and puts back the limits of a quota', async () => {
    const id = await removed('/to');
    const limits = '/zookeeper/quota/to/zookeeper_limits';
    await create('/zookeeper/quota/to');
    await create(limits, 'count=2,bytes=-1');
    expect(textsOf((await preview({ id })).difference)).toHaveProperty('quotasExceeded');
    await undo(target, unwrap(await setOne(limits, 'count=9,bytes=-1')).undo ?? '');
    expect(await textAt(limits)).toBe('count=2,bytes=-1');
  });

  const otherPassword = [{ scheme: 'digest', id: `ann:${'A'.repeat(27)}=`, permissions: 31 }, ...openAcl];
  const setAcl = (acl: readonly Acl[]) => sessions.ann.setAcl({ path: '/to/a', acl });
  it.each<[string, number, () => Promise<unknown>]>([
    ['no change', 0, async () => null],
    ['another password', 1, () => setAcl(otherPassword)],
    ['a further entry', 1, () => setAcl([...onlyAnn, ...openAcl])],
    ['the same ACL again', 1, () => setAcl(onlyAnn)],
    [
      'a replacement with the same ACL version',
      1,
      () =>
        erase('/to/a')
          .then(() => create('/to/a'))
          .then(() => setAcl(onlyAnn)),
    ],
  ])('of an ACL with `auth`, after %s, keeps %i', async (_name, kept, change) => {
    const acl = [{ scheme: 'auth', id: '', permissions: 31 }];
    const { undo: id = '' } = unwrap(await setAcls(target, { path: '/to/a', acl }, reporter));
    await change();
    expect((await preview({ id })).difference).toMatchObject({ kept, changed: 1 - kept });
  });

  it.each([
    [readOnly, 'logs in as a super user'],
    [onlyAnn, 'or as digest:ann.'],
  ])('that needs another login is announced by the ACL change', async (acl, text) => {
    const anonymous = { ...targetFor(sessions, 'anonymous'), undoFolder: target.undoFolder };
    const recursive = unwrap(await setAcls(anonymous, { path: '/to', acl }, reporter));
    const single = unwrap(await singleWrites(anonymous)['znode.setAcl']({ path: '/from', acl, version: -1 }));
    for (const result of [recursive, single]) expect(textsOf(result)['undoNeedsLogin']).toContain(text);
  });
});

describe('the cluster of a file', () => {
  const through = (name: string, servers: string, ssh?: string): UndoTarget => ({
    ...targetFor(sessions, 'ann'),
    name,
    undoFolder: undoFolderOf({ servers, ...(ssh && { ssh }) }, join(home, 'instances')),
  });
  const refused = { error: { facts: { reason: 'unknownUndo' } } };

  it('is recognized at another address, but not with another chroot', async () => {
    const id = await removed('/to');
    const moved = through('forwarded', 'localhost:9999');
    expect(await listed(moved)).toMatchObject([{ id, connection: 'test', cluster: 'same' }]);
    expect(textsOf((await preview({ id }, moved)).difference)).toEqual({});
    expect(await undoTransfer({ ...target, chroot: '/app' }, { id }, reporter)).toMatchObject(refused);
  });

  it.each([
    ['other znodes', ['/other'], 50],
    ['the same znodes', ['/other', '/from'], 50],
    ['a lower zxid', ['/from'], 0],
  ])('differs from one with %s at the same address', async (_name, paths, writes) => {
    const id = await removed('/to');
    const { id: confirm } = await preview({ id });
    sessions = storeSessions();
    for (const path of paths) await create(path);
    for (let count = 0; count < writes; count += 1) await set('/other', '');
    const dev = through('dev', 'zk-1:2181');
    const { difference, impact } = await preview({ id }, dev);
    expect(textsOf(difference)).toHaveProperty('undoOtherHistory');
    expect(String(impact?.source)).toContain('by the connection test');
    expect([await listed(dev), await listed(targetWith())]).toMatchObject([[], [{ cluster: 'other' }]]);
    expect(await undoFileHandlers(dev)['undo.forget']({ id })).toMatchObject(refused);
    expect((await preview({ id }, targetWith())).id).not.toBe(confirm);
    expect(await undoTransfer(through('dev', 'zk-2:2181'), { id }, reporter)).toMatchObject(refused);
  });

  it('differs from a clone that never had the deleted znode', async () => {
    const id = await removed('/to/old');
    sessions = storeSessions();
    for (const path of ['/from', '/from/a', '/from/new', '/to']) await create(path);
    for (let count = 0; count < 9; count += 1) await set('/from', '');
    expect(textsOf((await preview({ id }, targetWith())).difference)).toHaveProperty('undoOtherHistory');
  });

  it('is judged by the address and the SSH destination if no known znode remains', async () => {
    await remove('/from', 'off');
    target = through('live', 'localhost:2181', 'bastion-1');
    const id = await removed('/to');
    expect(textsOf((await preview({ id })).difference)).toHaveProperty('undoUnknownCluster');
    expect(await listed(through('renamed', 'localhost:2181', 'bastion-1'))).toMatchObject([
      { cluster: 'unknown' },
    ]);
    expect(await listed(through('dev', 'localhost:2181', 'bastion-2'))).toEqual([]);
  });

  it('is unknown for a file of version 1, which is still undone', async () => {
    const id = '20270102-073136-0001';
    const sample = readFileSync(join(import.meta.dirname, 'testing', 'move-version-1.jsonl'), 'utf8');
    // The sample's move started after transaction 7, and this store has other zxids.
    const offset = unwrap(await target.sync('/')) - 7;
    mkdirSync(join(home, 'undo'));
    writeFileSync(
      join(home, 'undo', `${id}.jsonl`),
      sample.replace(/(?<="zxid":)\d+/g, (zxid) => String(Number(zxid) + offset)),
    );
    target = through('c', '127.0.0.1:23001');
    const values = {
      '/new': Buffer.of(),
      '/new/binary': Buffer.of(0xff, 0),
      '/new/config': Buffer.from('tuned'),
    };
    unwrap(
      await sessions.ann.multi(Object.entries(values).map(([path, data]) => createPart({ path, data }))),
    );
    const moved = await content('/new');
    expect(await listed()).toMatchObject([{ id, operation: 'move', connection: '127.0.0.1:23001' }]);
    for (const servers of ['127.0.0.1:23001/app', '127.0.0.1:23002'])
      expect(await undoTransfer(through('c', servers), { id }, reporter)).toMatchObject(refused);
    expect(textsOf((await undo(target, id)).plan.difference)).toHaveProperty('undoUnknownCluster');
    expect([await content('/old'), await content('/new')]).toEqual([
      moved.map((line) => line.replace('new', 'old')),
      [],
    ]);
  });
});

describe('a write to one znode', () => {
  it('is undone, also after a repetition and on an ephemeral znode', async () => {
    unwrap(await sessions.ann.create({ path: '/to/lock', mode: 'ephemeral' }));
    const before = await content();
    for (const path of ['/to/a', '/to/a', '/to/lock']) await setOne(path, 'new');
    await singleWrites(target)['znode.setAcl']({ path: '/to/a', acl: onlyAnn, version: 0 });
    await singleWrites(target)['znode.delete']({ path: '/to/a', version: 2 });
    const writes = await listed();
    expect(writes.map(({ operation }) => operation)).toEqual(['delete', 'acl', 'set', 'set', 'set']);
    for (const { id } of writes) await undo(target, id);
    expect(await content()).toEqual(before);
  });

  it("has the server's error and no file if it fails", async () => {
    expect([
      await setOne('/missing', ''),
      await setOne('/to', '', { version: 7 }),
      await singleWrites(target)['znode.delete']({ path: '/to', version: -1 }),
    ]).toMatchObject(['noNode', 'badVersion', 'notEmpty'].map((code) => ({ error: { code } })));
    expect(await listed()).toEqual([]);
  });

  it.each([
    ['set', [{ scheme: 'world', id: 'anyone', permissions: 2 }]],
    ['delete', [...onlyAnn, ...readOnly]],
  ])('refuses a %s that it could not undo, unless the file is switched off', async (operation, acl) => {
    await create('/secret', '', acl);
    const on = { ...targetFor(sessions, 'anonymous'), undoFolder: target.undoFolder };
    const send = (rule?: UndoRule) =>
      operation === 'set'
        ? setOne('/secret', 'new', { on, undo: rule })
        : singleWrites(on)['znode.delete']({ path: '/secret', version: -1, undo: rule });
    expect(await send()).toMatchObject({ error: { facts: { reason: 'undoNotSaved' } } });
    expect(await send('off')).toMatchObject({ ok: true });
  });

  it('saves the value of a znode that replaces it while its file is saved', async () => {
    let isReplaced = false;
    const sync = async (path: string) => {
      if (!isReplaced) await erase('/to/a').then(() => create('/to/a', 'successor'));
      isReplaced = true;
      return target.sync(path);
    };
    await undo(target, unwrap(await setOne('/to/a', 'new', { on: { ...target, sync } })).undo ?? '');
    expect(await textAt('/to/a')).toBe('successor');
  });

  /** Another client sets the znode between the read and the write of the first attempts. */
  function contended(attempts: number): UndoTarget {
    let left = attempts;
    const sync = async (path: string) => {
      left -= 1;
      if (left >= 0) await set('/to/a', 'concurrent');
      return target.sync(path);
    };
    return { ...target, sync };
  }

  it('saves the value of a concurrent write, and refuses if it is never the faster one', async () => {
    await undo(target, unwrap(await setOne('/to/a', 'new', { on: contended(2) })).undo ?? '');
    expect(await textAt('/to/a')).toBe('concurrent');
    expect([await setOne('/to/a', 'new', { on: contended(99) }), await textAt('/to/a')]).toMatchObject([
      { error: { facts: { reason: 'undoNotSaved' } } },
      'concurrent',
    ]);
  });
});

describe('undo files', () => {
  const blocks = (count: number) => count * 4_096;

  it('are not limited in number, and no undo pushes one out', async () => {
    const paths = Array.from({ length: 21 }, (_, index) => `/to/${index}`);
    target = targetWith({}, { bulkBytes: blocks(paths.length) });
    for (const path of paths) await create(path);
    const before = await content();
    for (const path of paths) await remove(path);
    for (const { id } of await listed()) await undo(target, id);
    expect(await content()).toEqual(before);
  });

  it('that a write pushes out are named in its preview and its result', async () => {
    target = targetWith({}, { bulkBytes: blocks(1) });
    const oldest = await removed('/to');
    const named = expect.stringContaining(`${oldest} (the deletion of /to, on test)`);
    const previews = [
      unwrap(await scanSubtrees(target, ['/from'], reporter)),
      unwrap(await planAcls(target, { path: '/from', acl: onlyAnn }, reporter)).outcome,
      unwrap(await planTransfer(target, { from: '/from', to: '/copy', existing: 'keep' }, reporter))
        .difference,
    ];
    for (const planned of previews) expect(textsOf(planned)).toEqual({ undoFilesToDelete: named });
    expect(textsOf((await preview({ id: oldest })).difference)).toEqual({});
    const { id, plan } = await write({ to: '/copy' });
    expect([textsOf(plan.difference), await listed()]).toEqual([
      { undoFilesDeleted: named },
      [expect.objectContaining({ id })],
    ]);
  });

  it('are not pushed out by a cancelled write', async () => {
    target = targetWith({}, { bulkBytes: blocks(1) });
    await remove('/to');
    const { client, signal } = interrupted(sessions.ann, { kind: 'cancelled', at: 0, countsWrites: true });
    const stopping = { ...target, request: targetFor(sessions, 'ann', client).request };
    await deleteSubtrees(stopping, { paths: ['/from'], seen: String(2 ** 52) }, silentReporter(signal));
    expect(await listed()).toHaveLength(2);
  });

  it('of single writes push out only each other', async () => {
    target = targetWith({}, { bulkBytes: blocks(1), singleBytes: blocks(1) });
    const bulk = await removed('/to');
    const [first, second] = [unwrap(await setOne('/from', '1')), unwrap(await setOne('/from', '2'))];
    expect(textsOf(second)['undoFilesDeleted']).toContain(first.undo);
    expect(await listed()).toMatchObject([{ id: second.undo }, { id: bulk }]);
  });

  it('are named and can be deleted if they are damaged, and a draft is not listed', async () => {
    const id = await removed('/to');
    const file = join(home, 'undo', `${id}.jsonl`);
    for (const name of [file, `${file}.draft`]) writeFileSync(name, 'damaged');
    expect(unwrap(await listUndoFiles(target))).toMatchObject({ writes: [], unreadable: [{ file }] });
    unwrap(await undoFileHandlers(target)['undo.forget']({ id }));
    expect(target.undoFolder.files()).toEqual([]);
  });

  it('are private', { tags: ['posix'] }, async () => {
    await write();
    await setOne('/to', '');
    const folder = target.undoFolder.path;
    const modes = ['', ...readdirSync(folder)].map((name) => statSync(join(folder, name)).mode & 0o777);
    expect(modes).toEqual([0o700, 0o600, 0o600]);
  });

  it('are not saved if they are switched off', async () => {
    expect(unwrap(await remove('/to', 'off'))).not.toHaveProperty('undo');
    expect(unwrap(await remove('/from', 'required', targetWith({ isEnabled: false })))).not.toHaveProperty(
      'undo',
    );
    expect(readdirSync(home)).toEqual([]);
  });

  it.each([
    ['too large', () => targetWith({}, { valueBytes: 5 })],
    ['blocked', () => targetWith({ path: join(import.meta.filename, 'undo') })],
  ])('are reported before the first write if they are %s', async (_name, unable) => {
    const before = await content();
    expect(unwrap(await scanSubtrees(unable(), ['/to'], reporter)).impact?.undo).toBe('unavailable');
    const refused = { error: { facts: { reason: 'undoNotSaved' } } };
    expect(await remove('/to', undefined, unable())).toMatchObject(refused);
    expect(await setOne('/to/old', 'new', { on: unable() })).toMatchObject(refused);
    const copy = { from: '/from', to: '/to', existing: 'replace' } as const;
    const { id: confirm, impact } = unwrap(await planTransfer(unable(), copy, reporter));
    expect(impact?.undo).toBe('unavailable');
    expect(await runTransfer(unable(), { ...copy, confirm }, reporter)).toMatchObject(refused);
    expect(await content()).toEqual(before);
    unwrap(await runTransfer(unable(), { ...copy, confirm, undo: 'off' }, reporter));
    expect(await textAt('/to/a')).toBe('/from/a');
  });

  it('are also required for a recursive ACL change', async () => {
    const unable = targetWith({ path: join(import.meta.filename, 'undo') });
    expect(await setAcls(unable, { path: '/to', acl: onlyAnn }, reporter)).toMatchObject({
      error: { facts: { reason: 'undoNotSaved' } },
    });
  });

  it('lack a leaf without READ permission, which the preview names', async () => {
    await create('/to/hidden', 'secret', [{ scheme: 'world', id: 'anyone', permissions: 16 }]);
    expect(textsOf(unwrap(await scanSubtrees(target, ['/to'], reporter)))['notSaved']).toContain(
      '/to/hidden',
    );
  });

  it('lack the znodes that the preview names', async () => {
    await create('/to/masked', '', [...onlyAnn, ...readOnly]);
    unwrap(await sessions.ann.create({ path: '/to/lock', mode: 'ephemeral' }));
    const anonymous = { ...targetFor(sessions, 'anonymous'), undoFolder: target.undoFolder };
    expect(unwrap(await scanSubtrees(anonymous, ['/to'], reporter)).warnings).toMatchObject([
      { kind: 'ephemeralsDeleted', paths: ['/to/lock'] },
      { kind: 'notSaved', paths: ['/to/masked'] },
    ]);
    expect(await remove('/to', undefined, anonymous)).toMatchObject({
      error: { facts: { reason: 'undoNotSaved' } },
    });
    const named = { paths: ['/to'], seen: String(2 ** 52), notSaved: 1 };
    const { undo: id = '' } = unwrap(await deleteSubtrees(anonymous, named, reporter));
    expect((await undo(target, id)).plan.difference).toMatchObject({
      kept: 2,
      warnings: [{ kind: 'ephemeralsDeleted' }, { kind: 'notSaved' }, { kind: 'counterWrites' }],
    });
  });
});

describe('data versions', () => {
  const versionOf = async (path: string) => (await readStates(target, path)).get(path)?.version;
  beforeEach(async () => {
    for (const text of ['1', '2', '3']) await set('/from/new', text);
  });

  it('are counted if they are lost, and restored by a repetition on request', async () => {
    expect(await write({ to: '/copy' })).toMatchObject({
      hasVersions: false,
      plan: { impact: { versionsLost: 1 } },
    });
    expect(await write({ to: '/copy', keepVersions: true })).toMatchObject({
      hasVersions: true,
      differing: 0,
    });
    expect(await versionOf('/copy/new')).toBe(3);
  });

  it.each(['3', '', 'x'.repeat(100)])(
    'are restored after an earlier undo of the value "%s"',
    async (text) => {
      await set('/from/new', text);
      const id = await removed('/from');
      await undo(target, id, { keepVersions: false });
      expect(await undo(target, id)).toMatchObject({
        differing: 0,
        plan: { impact: { overwritten: 0 } },
      });
      expect([await versionOf('/from/new'), await textAt('/from/new')]).toEqual([4, text]);
      expect((await preview({ id, keepVersions: true })).destroys).toBe(false);
    },
  );

  it('are reported after an earlier undo if they are too high', async () => {
    for (let count = 0; count < 1_000; count += 1) await set('/from/new', '');
    const id = await removed('/from');
    await undo(target, id);
    expect(textsOf((await preview({ id, keepVersions: true })).difference)).toHaveProperty('versionsTooHigh');
  });

  it('are kept on a znode whose ACL denies WRITE', async () => {
    unwrap(await sessions.ann.setAcl({ path: '/from/new', acl: readOnly }));
    await write({ to: '/copy', keepVersions: true });
    expect((await readStates(target, '/copy')).get('/copy/new')).toMatchObject({
      version: 3,
      acl: 'world:anyone:1',
    });
  });
});
