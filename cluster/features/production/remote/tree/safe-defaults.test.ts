/** What imports, moves and undos do by default to access, to versions and to the znodes that clients have deleted. */
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { ImportRequest } from '#api/recovery/backups.ts';
import { fail, ok } from '#base/result.ts';
import { openAcl, type ZkClient } from '#client/client.ts';
import { rejectionFailure } from '#client/failure.ts';
import type { Acl } from '#engine/store/records.ts';
import { TestLog } from '#engine/store/testing/log.ts';
import { inheritedAcl } from '#features/shared/znodes/client/inherited-acl.ts';
import { encodeBytes } from '#features/shared/znodes/client/znode-convert.ts';
import { deleteSubtrees } from '#features/shared/znodes/subtree/delete-subtrees.ts';
import { loadFile } from '#features/shared/znodes/subtree/load-subtree.ts';
import { placeFile } from '#features/shared/znodes/subtree/place-file.ts';
import { planTransfer, runTransfer } from '#features/shared/znodes/subtree/transfer.ts';
import type { TreeAccess } from '#features/shared/znodes/subtree/tree-access.ts';
import { withUndoFolder } from '#features/shared/znodes/undo/earlier-writes.ts';
import { UndoFolder } from '#features/shared/znodes/undo/files/undo-folder.ts';
import { listUndoFiles } from '#features/shared/znodes/undo/list-files.ts';
import { undoTransfer } from '#features/shared/znodes/undo/plan-undo.ts';
import { singleWrites, undo } from '#features/shared/znodes/undo/testing/undo-runs.ts';
import { clientTarget } from './client-target.ts';
import { exportTree } from './export-tree.ts';
import { ImportLogin } from './import-login.ts';
import { interrupted } from './testing/interruptions.ts';
import {
  accessFor,
  digestIdOf,
  onlyAnn,
  readOnly,
  type Sessions,
  silentReporter,
  storeClient,
  storeSessions,
  unwrap,
} from './testing/store-sessions.ts';

const reporter = silentReporter();
let home: string;
let log: TestLog;
let sessions: Sessions;

beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'muster-defaults-'));
  log = new TestLog();
  sessions = storeSessions(log);
});
afterEach(() => rmSync(home, { recursive: true }));

const asAnn = (client?: ZkClient) => accessFor(sessions, 'ann', client);
const lostAt = (at: number, kind: 'lost' | 'unanswered' = 'lost', client = sessions.ann) =>
  interrupted(client, { kind, at, countsWrites: true }).client;

function targetOf(access = asAnn()) {
  const folder = new UndoFolder({ path: join(home, 'undo'), addresses: [], isEnabled: true });
  return { ...withUndoFolder(clientTarget(access), folder), batchSize: 2 };
}

async function create(values: Record<string, string>, acl: readonly Acl[] = openAcl): Promise<void> {
  for (const [path, text] of Object.entries(values))
    unwrap(await sessions.ann.create({ path, data: Buffer.from(text), acl }));
}

async function set(path: string, text: string, times = 1): Promise<void> {
  for (let left = times; left > 0; left -= 1)
    unwrap(await sessions.ann.setData({ path, data: Buffer.from(text) }));
}

async function read(path: string, client = sessions.ann): Promise<string> {
  const value = await client.getData(path);
  return value.ok ? String(Buffer.from(value.value.data)) : value.error.code;
}

const erase = async (path: string) => unwrap(await sessions.ann.delete({ path }));
const versionOf = async (path: string) => unwrap(await sessions.ann.exists(path))?.version;
const aclOf = async (path: string) => unwrap(await sessions.ann.getAcl(path)).acl;
const childrenOf = async (path: string) => unwrap(await sessions.ann.getChildren(path)).toSorted();
const lastFile = async () => unwrap(await listUndoFiles(targetOf())).writes[0]?.id ?? '';
const remove = async (path: string) =>
  unwrap(await deleteSubtrees(targetOf(), { paths: [path], seen: String(2 ** 52) }, reporter)).undo ?? '';
const move = async (from: string, to: string) =>
  unwrap(await runTransfer(targetOf(), { from, to, existing: 'keep', move: true, confirm: null }, reporter));

async function exported(path: string): Promise<string> {
  const file = join(home, `export-${readdirSync(home).length}.jsonl`);
  unwrap(await exportTree(asAnn(), { path, file }, reporter));
  return file;
}

/** Confirms the plan, unless `confirm` is null. */
async function importFile(file: string, request: Partial<ImportRequest> = {}, access = asAnn()) {
  const transfer = async () => ({
    existing: 'overwrite' as const,
    ...request,
    ...unwrap(placeFile(unwrap(await loadFile(file)), '', { path: null, ...request })),
  });
  const plan = await planTransfer(targetOf(access), await transfer(), reporter);
  return plan.ok
    ? runTransfer(targetOf(access), { confirm: plan.value.id, ...(await transfer()) }, reporter)
    : plan;
}

describe('a new znode without an ACL', () => {
  const world = (permissions: number) => [{ scheme: 'world', id: 'anyone', permissions }];
  it.each([
    ['an open parent', 'anonymous', openAcl, { value: null }],
    ['a protected parent', 'ann', onlyAnn, { value: onlyAnn }],
    ['a parent without ADMIN', 'anonymous', world(15), { value: world(15) }],
    [
      'a hidden ACL',
      'anonymous',
      [...onlyAnn, ...world(4)],
      { error: { facts: { reason: 'parentAclHidden' } } },
    ],
    [
      'masked hashes',
      'anonymous',
      [...onlyAnn, ...world(15)],
      { error: { facts: { reason: 'parentAclHidden' } } },
    ],
    ['an ACL without WRITE', 'anonymous', world(5), { error: { facts: { reason: 'parentAclLocksOut' } } }],
    ['an ACL without READ', 'anonymous', world(22), { error: { facts: { reason: 'parentAclLocksOut' } } }],
  ] as const)('below %s', async (_name, user, acl, expected) => {
    await create({ '/db': '' }, acl);
    const { request, identities } = accessFor(sessions, user);
    const read = async () => ok({ session: null, identities: [...unwrap(await identities())] });
    expect(await inheritedAcl(request, { path: '/db/', identity: { read }, isRemote: true })).toMatchObject(
      expected,
    );
  });
});

describe('an import of protected znodes', () => {
  let file: string;
  const secrets = ['/db', '/db/a', '/db/a/b'];
  const readWithoutLogin = () => Promise.all(secrets.map((path) => read(path, sessions.anonymous)));
  beforeEach(async () => {
    await create({ '/db': 'secret 1', '/db/a': 'secret 2', '/db/a/b': 'secret 3' }, onlyAnn);
    await set('/db/a/b', 'secret 3');
    file = await exported('/db');
    await remove('/db');
  });

  function loginWith(wrap: (client: ZkClient) => ZkClient = (client) => client): ImportLogin {
    return new ImportLogin(accessFor(sessions, 'anonymous'), {
      folder: join(home, 'logins'),
      open: (credential) => ({
        runRequest: asAnn(wrap(storeClient(log, [digestIdOf(credential)]))).request,
        close: async () => undefined,
      }),
    });
  }
  const importWithoutLogin = (access: TreeAccess) => importFile(file, {}, access);

  it.each([0, 1, 2, 3])(
    'without a login opens none if it stops at write %i, and is completed',
    async (at) => {
      const stopped = await loginWith((client) => lostAt(at, 'lost', client)).run(importWithoutLogin);
      expect([stopped.ok, (await readWithoutLogin()).join()]).toEqual([
        false,
        expect.not.stringContaining('secret'),
      ]);
      unwrap(await loginWith().run(importWithoutLogin));
      expect([await read('/db/a/b'), ...(await Promise.all(secrets.map(aclOf)))]).toEqual([
        'secret 3',
        ...secrets.map(() => onlyAnn),
      ]);
    },
  );

  it('keeps the password of that login private', { tags: ['posix'] }, async () => {
    unwrap(await loginWith().run(importWithoutLogin));
    const [name = ''] = readdirSync(join(home, 'logins'));
    expect(statSync(join(home, 'logins', name)).mode & 0o777).toBe(0o600);
  });

  it('is refused if the servers accept no digest login', async () => {
    const exists = async (path: string) => fail(rejectionFailure({ kind: 'sync', path }, 'authFailed'));
    const refused = await loginWith(() => ({ exists }) as unknown as ZkClient).run(importWithoutLogin);
    expect([refused, await read('/db')]).toMatchObject([
      { error: { facts: { reason: 'needsLogin' } } },
      'noNode',
    ]);
  });

  it.each([0, 1, 2, 3])('over open ones shows no new value if it stops at write %i', async (at) => {
    await create({ '/db': 'old', '/db/a': 'old' });
    expect((await importFile(file, {}, asAnn(lostAt(at, 'unanswered')))).ok).toBe(false);
    expect((await readWithoutLogin()).join()).not.toContain('secret');
    await undo(targetOf(), await lastFile());
    expect([await readWithoutLogin(), await aclOf('/db')]).toEqual([['old', 'old', 'noNode'], openAcl]);
  });

  it("shows no old value to the new ACL's users before it is replaced", async () => {
    await create({ '/db': 'old' }, [{ ...digestIdOf('bob:secret'), permissions: 31 }]);
    await importFile(file, {}, accessFor(sessions, 'bob', lostAt(0, 'unanswered', sessions.bob)));
    expect([await read('/db'), await read('/db', sessions.bob)]).toEqual(['noAuth', 'old']);
  });

  it('protects an open parent before it gets a child', async () => {
    await create({ '/db': 'secret 1' });
    await importFile(file, {}, asAnn(lostAt(2)));
    expect([await read('/db/a'), await read('/db', sessions.anonymous)]).toEqual(['secret 2', 'noAuth']);
  });

  it('from another history is completed after it has set an interim ACL', async () => {
    await create({ '/db': 'old' });
    const expected = { mzxid: String(unwrap(await sessions.ann.exists('/db'))?.mzxid), aversion: 0 };
    const lines = [
      { format: 'muster-tree', version: 2, ensemble: 'e', zxid: '0', path: '/', chroot: '' },
      { change: 'changed', path: '/db', expected },
      { path: '/' },
      { path: '/db', text: 'secret', acl: [`digest:${onlyAnn[0]?.id}:cdrwa`] },
      { end: true, znodes: 2 },
    ];
    writeFileSync(file, lines.map((line) => JSON.stringify(line)).join('\n'));
    await importFile(file, { existing: 'unchanged' }, asAnn(lostAt(1)));
    unwrap(await importFile(file, { existing: 'unchanged' }));
    expect([await read('/db'), await aclOf('/db')]).toEqual(['secret', onlyAnn]);
  });
});

it('does not put a protected value back into a znode that has been opened since', async () => {
  await create({ '/key': 'secret' }, onlyAnn);
  const data = encodeBytes(Buffer.from('public'));
  const { undo: id = '' } = unwrap(
    await singleWrites(targetOf())['znode.set']({ path: '/key', data, version: -1 }),
  );
  unwrap(await sessions.ann.setAcl({ path: '/key', acl: [...onlyAnn, ...readOnly] }));
  await undo(targetOf(), id);
  expect(await read('/key')).toBe('public');
  await undo(targetOf(), id, { existing: 'overwrite' });
  expect([await read('/key'), await read('/key', sessions.anonymous)]).toEqual(['secret', 'noAuth']);
});

describe('a data version', () => {
  beforeEach(async () => {
    await create({ '/app': '', '/app/epoch': '' });
    await set('/app/epoch', 'three', 3);
  });

  it('returns with an undo, an import and a move, but not with a copy', async () => {
    const file = await exported('/app');
    await undo(targetOf(), await remove('/app'));
    const versions = [await versionOf('/app/epoch')];
    await erase('/app/epoch');
    unwrap(await importFile(file, { confirm: null }));
    unwrap(await importFile(file, { path: '/copy', confirm: null }));
    await move('/app', '/moved');
    versions.push(await versionOf('/moved/epoch'), await versionOf('/copy/epoch'));
    expect(versions).toEqual([3, 3, 0]);
  });

  it('exceeds that of a later value in an undo file, unless versions may go back', async () => {
    const file = await exported('/app');
    await set('/app/epoch', 'nine', 6);
    await remove('/app');
    unwrap(await importFile(file));
    expect([await read('/app/epoch'), await versionOf('/app/epoch')]).toEqual(['three', 10]);
    await remove('/app');
    unwrap(await importFile(file, { keepVersions: false }));
    expect(await versionOf('/app/epoch')).toBe(0);
  });

  it('exceeds that of a znode that was deleted without being readable', async () => {
    await create({ '/hidden': 'old' }, onlyAnn);
    const file = await exported('/hidden');
    await set('/hidden', 'new', 2);
    const selection = { paths: ['/hidden'], seen: String(2 ** 52), notSaved: 1 };
    unwrap(await deleteSubtrees(targetOf(accessFor(sessions, 'anonymous')), selection, reporter));
    unwrap(await importFile(file));
    expect(await versionOf('/hidden')).toBe(3);
  });

  it('is raised without confirmation on a znode that a client has created again with the same value', async () => {
    const file = await exported('/app');
    await erase('/app/epoch');
    await create({ '/app/epoch': 'three' });
    unwrap(await importFile(file, { confirm: null }));
    expect(await versionOf('/app/epoch')).toBe(3);
  });

  it('is a decision in the import of another history if it is too high', async () => {
    const lines = [
      { format: 'muster-tree', version: 2, ensemble: 'e', zxid: '0', path: '/', chroot: '' },
      { change: 'added', path: '/counter', expected: null },
      { path: '/' },
      { path: '/counter', versions: [1_001, 0] },
      { end: true, znodes: 2 },
    ];
    const file = join(home, 'history.jsonl');
    writeFileSync(file, lines.map((line) => JSON.stringify(line)).join('\n'));
    const request = { existing: 'unchanged', confirm: null } as const;
    expect(await importFile(file, request)).toMatchObject({ error: { facts: { reason: 'notConfirmed' } } });
    unwrap(await importFile(file, { ...request, keepVersions: true }));
    expect(await versionOf('/counter')).toBe(0);
  });

  it.each([
    ['one that is too high', 1, 1_001],
    ['too many writes', 102, 1_000],
  ])('is a decision with %s', async (_name, count, version) => {
    const lines = [
      { format: 'muster-tree', version: 1, ensemble: 'e', zxid: '0', path: '/big', chroot: '' },
      { path: '/' },
      ...Array.from({ length: count }, (_, index) => ({ path: `/${index}`, versions: [version, 0] })),
      { end: true, znodes: count + 1 },
    ];
    const file = join(home, 'big.jsonl');
    writeFileSync(file, lines.map((line) => JSON.stringify(line)).join('\n'));
    const from = unwrap(placeFile(unwrap(await loadFile(file)), '', { path: null }));
    const needsConfirmation = async (keepVersions?: boolean) =>
      unwrap(await planTransfer(targetOf(), { ...from, existing: 'keep', keepVersions }, reporter)).destroys;
    expect([await needsConfirmation(), await needsConfirmation(false)]).toEqual([true, false]);
  });
});

describe('a job that a client has deleted', () => {
  const all = ['a', 'b', 'c', 'd'];
  beforeEach(() =>
    create({ '/jobs': '', ...Object.fromEntries(all.map((name) => [`/jobs/${name}`, name])) }),
  );

  it.each([false, true])(
    'stays deleted by the undo of a move (its name is used again: %s)',
    async (isReused) => {
      const { undo: id = '' } = await move('/jobs', '/queue');
      await erase('/queue/a');
      if (isReused) await create({ '/queue/a': 'another' });
      const { warnings } = (await undo(targetOf(), id)).plan.difference;
      expect([await childrenOf('/jobs'), warnings]).toEqual([
        ['b', 'c', 'd'],
        expect.arrayContaining([expect.objectContaining({ kind: 'deletedSince', paths: ['/jobs/a'] })]),
      ]);
      await undo(targetOf(), id, { existing: 'overwrite' });
      expect(await childrenOf('/jobs')).toEqual(all);
    },
  );

  it.each([1, 2, 3])('is never at both paths if that undo stops at write %i', async (at) => {
    const { undo: id = '' } = await move('/jobs', '/queue');
    await expect(undo(targetOf(asAnn(lostAt(at))), id)).rejects.toThrow();
    expect([...(await childrenOf('/jobs')), ...(await childrenOf('/queue'))]).toEqual(all);
  });

  it('is named if its copy remains after a move', async () => {
    const erasing = { ...reporter, step: (step: string) => void (step === 'deleting' && erase('/jobs/a')) };
    const request = { from: '/jobs', to: '/queue', existing: 'keep', move: true, confirm: null } as const;
    expect(unwrap(await runTransfer(targetOf(), request, erasing)).source?.warnings).toMatchObject([
      { kind: 'copiesOfDeleted', paths: ['/queue/a'] },
    ]);
  });

  it('stays deleted by a second undo, also after the first was undone', async () => {
    const id = await remove('/jobs');
    const { undo: first = '' } = await undo(targetOf(), id);
    await erase('/jobs/a');
    await undo(targetOf(), id);
    expect(await childrenOf('/jobs')).toEqual(['b', 'c', 'd']);
    await undo(targetOf(), first);
    await undo(targetOf(), id);
    expect(await childrenOf('/jobs')).toEqual(['b', 'c', 'd']);
    const elsewhere = unwrap(await undoTransfer(targetOf(), { id, to: '/saved' }, reporter));
    expect(unwrap(await planTransfer(targetOf(), elsewhere, reporter)).difference.added).toBe(5);
  });

  it('stays deleted by a repeated import, but not by that of another file or on request', async () => {
    const file = await exported('/jobs');
    await create({ '/other': '' });
    const later = await exported('/jobs');
    await remove('/jobs');
    unwrap(await importFile(file));
    for (const [again, request] of [
      [file, { recreate: true }],
      [later, {}],
    ] as const) {
      await erase('/jobs/a');
      expect(unwrap(await importFile(file)).plan.difference).toMatchObject({ added: 0, kept: 1 });
      unwrap(await importFile(again, request));
      expect(await childrenOf('/jobs')).toEqual(all);
    }
    await remove('/jobs');
    expect(unwrap(await importFile(file)).plan.difference).toMatchObject({ added: 5, kept: 0 });
  });

  it('stays deleted by a repeated import although it existed before the first', async () => {
    const file = await exported('/jobs');
    await set('/jobs/a', 'changed');
    unwrap(await importFile(file));
    for (const name of ['a', 'b']) await erase(`/jobs/${name}`);
    await remove('/jobs/c');
    unwrap(await importFile(file));
    expect(await childrenOf('/jobs')).toEqual(['c', 'd']);
  });

  it('is not assumed if the cluster has lost the first import', async () => {
    const file = await exported('/jobs');
    await erase('/jobs/a');
    const { tree } = unwrap(await targetOf().loadSource('/jobs', reporter));
    unwrap(await importFile(file));
    const source = unwrap(placeFile(unwrap(await loadFile(file)), '', { path: null })).from;
    const request = { source, to: '/jobs', existing: 'keep', purpose: 'import' } as const;
    expect(await targetOf().earlierWrites?.(request, { tree, unreadable: [] })).toMatchObject({
      value: { deleted: new Set() },
    });
  });

  it.each([
    ['lost', 'a', false],
    ['lost', 'a', true],
    ['unanswered', 'c', false],
    ['unanswered', 'c', true],
  ] as const)(
    'stays deleted after a request was %s (%s, after a crash: %s)',
    async (kind, deleted, isCrash) => {
      const file = await exported('/jobs');
      await remove('/jobs');
      await importFile(file, {}, asAnn(lostAt(1, kind)));
      const undoFile = join(home, 'undo', `${await lastFile()}.jsonl`);
      // The lines after the announcement of the last transaction reach the file only at the end.
      if (isCrash) writeFileSync(undoFile, readFileSync(undoFile, 'utf8').replace(/(?:.*\n){2}$/, ''));
      await erase(`/jobs/${deleted}`);
      unwrap(await importFile(file));
      expect(await childrenOf('/jobs')).toEqual(all.filter((name) => name !== deleted));
    },
  );

  it.each([[['/jobs/a']], [['/jobs/a', '/jobs']]])(
    'stays deleted if its transaction had no response, and has left no value (%j)',
    async (deleted) => {
      const file = await exported('/jobs');
      await remove('/jobs');
      await importFile(file, {}, asAnn(lostAt(0, 'unanswered')));
      for (const path of deleted) await erase(path);
      unwrap(await importFile(file));
      expect(await read('/jobs/a')).toBe('noNode');
    },
  );

  it('does not keep the repetition from passing the numbers of the other jobs', async () => {
    const next = async (root: string) =>
      (await sessions.ann.create({ path: `${root}/job-`, mode: 'persistentSequential' })).ok;
    await create({ '/queue': '' });
    for (let count = 0; count < 4; count += 1) await next('/queue');
    const file = await exported('/queue');
    await importFile(file, { path: '/copy' }, asAnn(lostAt(1)));
    await erase('/copy/job-0000000000');
    unwrap(await importFile(file, { path: '/copy' }));
    expect(await next('/copy')).toBe(true);
  });
});
