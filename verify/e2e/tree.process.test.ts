/** Tree search and bulk znode operations on a running ensemble. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { ApiError } from '#api/errors.ts';
import type { SearchRequest, TreeOperationRequest, TreeOperationView } from '#api/tree/tree-operations.ts';
import type { Supervisor } from '#app/supervisor.ts';
import { inProcessJobs } from '#app/testing/in-process-jobs.ts';
import type { Result } from '#base/result.ts';
import { encodeUtf8 } from '#base/utf8.ts';
import { repositoryRoot } from '#build/make.js';
import { createPart, createZkClient, type ZkClient } from '#client/client.ts';
import { expectSuccess } from '#client/testing/outcomes.ts';
import { eventually, TestEnsembles } from '#control/supervisor/testing/test-ensemble.ts';

const ensembles = new TestEnsembles({ memberModule: join(repositoryRoot, 'dist/node/member.js') });
// The tests share one ensemble and use different subtrees.
let supervisor: Supervisor;
let client: ZkClient;
beforeAll(async () => {
  supervisor = await ensembles.startHealthy({ spawn: inProcessJobs });
  client = createZkClient({ servers: supervisor.view().connect, sessionTimeoutMs: 30_000 });
});
afterAll(async () => {
  await client.close();
  await ensembles.cleanUp();
});

const matchAll: SearchRequest = {
  from: { backup: null, upTo: null },
  path: '/',
  text: '',
  where: 'anywhere',
  syntax: 'text',
  matchCase: false,
  kinds: [],
  owner: null,
};

function unwrap<Value>(result: Result<Value, ApiError>): Value {
  if (!result.ok) throw new Error(JSON.stringify(result.error));
  return result.value;
}

async function waitForJob(started: Result<{ id: number }, ApiError>): Promise<TreeOperationView> {
  const { id } = unwrap(started);
  const view = () => unwrap(supervisor.tree.tasks.read({ id, after: 0 }));
  await eventually('the job has finished', () => view().state !== 'running');
  return view();
}

async function search(overrides: Partial<SearchRequest>): Promise<readonly string[]> {
  const view = await waitForJob(await supervisor.tree.search({ ...matchAll, ...overrides }));
  if (view.error !== null) throw new Error(String(view.error.what));
  return view.hits.map(({ path }) => path);
}

const runJob = (work: TreeOperationRequest) => waitForJob(supervisor.tree.start(work));

// This test comes first, because the root must not have lost another child.
it('restores a version above the last one of the first znode that the root has lost', async () => {
  await expectSuccess(client.create({ path: '/first' }));
  const { name: backup } = unwrap(await supervisor.backups.take({ why: 'asked' }));
  await expectSuccess(client.setData({ path: '/first', data: encodeUtf8('later') }));
  await expectSuccess(client.delete({ path: '/first' }));
  const request = { backup, upTo: null, path: '/first', existing: 'keep', confirm: null } as const;
  unwrap(await supervisor.backups.restorer.restore(request));
  expect(await expectSuccess(client.exists('/first'))).toMatchObject({ version: 2 });
});

it('searches by path, value, type and owner, and reports the zxid of the searched tree', async () => {
  await expectSuccess(client.create({ path: '/orders', data: encodeUtf8('{"Currency":"EUR"}') }));
  await expectSuccess(client.create({ path: '/orders/lock', mode: 'ephemeral' }));
  await expectSuccess(client.create({ path: '/bin', mode: 'container' }));
  const last = await expectSuccess(client.setData({ path: '/bin', data: encodeUtf8('currency: usd') }));
  expect(await search({ text: 'currency' })).toEqual(['/bin', '/orders']);
  expect(await search({ text: 'currency', matchCase: true })).toEqual(['/bin']);
  expect(await search({ text: 'cur+ency\\W+eur', syntax: 'pattern' })).toEqual(['/orders']);
  expect(await search({ text: 'orders', where: 'value', path: '/orders' })).toEqual([]);
  expect(await search({ kinds: ['ephemeral'], path: '/orders' })).toEqual(['/orders/lock']);
  expect(await search({ owner: String(client.sessionId) })).toEqual(['/orders/lock']);
  const { outcome } = await waitForJob(await supervisor.tree.search(matchAll));
  expect(Number(outcome?.kind === 'search' ? outcome.zxid : 0)).toBeGreaterThanOrEqual(last.mzxid);
  expect(await supervisor.tree.search({ ...matchAll, text: '(', syntax: 'pattern' })).toMatchObject({
    error: { code: 'badArguments' },
  });
  expect(
    unwrap(await supervisor.inspection.storage.describeZnodes(['/bin', '/orders/lock', '/nowhere'])),
  ).toEqual([
    { kind: 'container', ttlMs: null, owner: null },
    { kind: 'ephemeral', ttlMs: null, owner: 'heard' },
    null,
  ]);
});

it('backs up and deletes previewed znodes, skipping those changed since the preview', async () => {
  for (const path of ['/a', '/a/one', '/a/two', '/b', '/b/deep', '/b/deep/er'])
    await expectSuccess(client.create({ path, data: encodeUtf8('precious') }));
  const scan = unwrap(await supervisor.tree.scan(['/a', '/b', '/b/deep', '/zookeeper']));
  expect(scan).toMatchObject({ znodes: 6, ephemerals: 0, guarded: 0, dataBytes: 48 });
  expect(scan.subtrees.map(({ path, znodes }) => [path, znodes])).toEqual([
    ['/a', 3],
    ['/b', 3],
    ['/zookeeper', 0],
  ]);
  await expectSuccess(client.setData({ path: '/b/deep', data: encodeUtf8('newer') }));
  const { zxid: seen } = scan;
  const work = await runJob({ kind: 'delete', paths: ['/a', '/b'], seen, withBackup: true });
  expect(work).toMatchObject({
    state: 'done',
    outcome: { deleted: 4, left: 2, leftListed: [{ path: '/b/deep', why: 'changed' }, { path: '/b' }] },
  });
  expect(await search({ text: 'precious' })).toEqual(['/b']);
  const backup = work.outcome?.kind === 'delete' ? work.outcome.backup : null;
  const found = await search({ text: 'precious', from: { backup, upTo: null } });
  expect(found).toEqual(['/a', '/a/one', '/a/two', '/b', '/b/deep/er']);
});

it('copies and moves subtrees, skipping ephemeral znodes', async () => {
  for (const path of ['/from', '/from/a', '/from/b'])
    await expectSuccess(client.create({ path, data: encodeUtf8(path) }));
  await expectSuccess(client.create({ path: '/from/b/lock', mode: 'ephemeral' }));
  const request = { from: '/from', to: '/to', existing: 'keep' } as const;
  expect(await supervisor.tree.planCopy({ ...request, to: '/from/a' })).toMatchObject({ ok: false });
  expect(unwrap(await supervisor.tree.planCopy(request)).difference).toMatchObject({
    added: 3,
    skipped: 1,
  });
  const copied = await runJob({ kind: 'copy', ...request, move: false, confirm: null });
  expect(copied).toMatchObject({ state: 'done', outcome: { differing: 0, source: null } });
  expect((await expectSuccess(client.getData('/to/b'))).data).toEqual(encodeUtf8('/from/b'));
  const moved = await runJob({
    kind: 'copy',
    ...request,
    to: '/moved',
    move: true,
    confirm: null,
  });
  expect(moved.outcome).toMatchObject({ differing: 0, source: { deleted: 1, left: 3 } });
  expect(await search({ path: '/from' })).toEqual(['/from', '/from/b', '/from/b/lock']);
  await expectSuccess(client.delete({ path: '/from/b/lock' }));
});

it('imports a chunked upload and serves an export for download', async () => {
  const { files } = supervisor.tree;
  await expectSuccess(client.create({ path: '/app', data: encodeUtf8('old') }));
  const { file } = unwrap(await files.open('tree ../..txt'));
  unwrap(await files.write(file, { at: 0, data: encodeUtf8('/app=name=or') }));
  expect(await files.write(file, { at: 0, data: encodeUtf8('again') })).toMatchObject({ ok: false });
  unwrap(await files.write(file, { at: 12, data: encodeUtf8('ders\n') }));
  const imported = await runJob({
    kind: 'import',
    file,
    path: null,
    existing: 'keep',
    confirm: null,
  });
  expect(imported).toMatchObject({ state: 'done', outcome: { differing: 0 } });
  expect((await expectSuccess(client.getData('/app/name'))).data).toEqual(encodeUtf8('orders'));
  const exportFile = unwrap(await files.open('app.jsonl')).file;
  const from = { backup: null, upTo: null };
  await supervisor.backups.export({ from, path: '/app', file: exportFile });
  const { data, sizeBytes } = unwrap(await files.read(exportFile, 0));
  expect(Buffer.from(data)).toEqual(readFileSync(exportFile));
  expect(sizeBytes).toBe(data.length);
  const unrelatedFile = join(supervisor.dataFolder, 'foreign');
  writeFileSync(unrelatedFile, 'secret');
  expect(await files.read(unrelatedFile, 0)).toMatchObject({ ok: false });
});

it('measures the current tree and a backup against the packet limit of the ensemble', async () => {
  await expectSuccess(client.create({ path: '/sized', data: new Uint8Array(1_000) }));
  const { name } = unwrap(await supervisor.backups.take({ why: 'asked' }));
  await expectSuccess(client.create({ path: '/sized/lock', mode: 'ephemeral' }));
  const measure = async (backup: string | null) => {
    const query = { from: { backup, upTo: null }, path: '/sized', top: 5, depth: null, limitBytes: null };
    return (await waitForJob(await supervisor.tree.measure(query))).outcome;
  };
  expect(await measure(null)).toMatchObject({
    limit: { bytes: 1_048_575, source: 'ensemble' },
    values: [{ path: '/sized', responseBytes: 1_088 }],
    sessions: [{ session: String(client.sessionId), ephemerals: 1 }],
  });
  expect(await measure(name)).toMatchObject({ total: { znodes: 1 }, sessions: [] });
});

describe('going back', () => {
  const create = (...paths: string[]) =>
    expectSuccess(client.multi(paths.map((path) => createPart({ path, data: encodeUtf8('first') }))));
  const raise = (path: string, length: number) =>
    expectSuccess(
      client.multi(
        Array.from({ length }, () => ({ kind: 'setData', path, data: encodeUtf8('later'), version: -1 })),
      ),
    );
  const erase = (path: string) => expectSuccess(client.delete({ path }));
  const versionOf = async (path: string) => (await expectSuccess(client.exists(path)))?.version;
  const childrenOf = async (path: string) => (await expectSuccess(client.getChildren(path))).toSorted();
  const restoreOf = async (path: string) => {
    const { name } = unwrap(await supervisor.backups.take({ why: 'asked' }));
    return { backup: name, upTo: null, path, existing: 'keep', confirm: null } as const;
  };

  it('gives a znode a higher version than it had when a client deleted it', async () => {
    await create('/epochs', '/epochs/one');
    const request = await restoreOf('/epochs');
    await raise('/epochs/one', 5);
    await erase('/epochs/one');
    unwrap(await supervisor.backups.restorer.restore(request));
    expect(await versionOf('/epochs/one')).toBe(6);
  });

  it('needs confirmation for a version that is too high, and names those that a full restore lowers', async () => {
    const { restorer } = supervisor.backups;
    await create('/counter');
    const request = await restoreOf('/counter');
    await raise('/counter', 1_001);
    const full = unwrap(await restorer.plan({ ...request, path: '/', existing: 'replace' }));
    expect(full.difference.warnings).toMatchObject([{ kind: 'versionsRolledBack', paths: ['/counter'] }]);
    await erase('/counter');
    expect(await restorer.restore(request)).toMatchObject({ error: { facts: { reason: 'notConfirmed' } } });
    expect(await versionOf('/counter')).toBeUndefined();
    unwrap(await restorer.restore({ ...request, confirm: unwrap(await restorer.plan(request)).id }));
    expect(await versionOf('/counter')).toBe(0);
  });

  it('does not bring back a second time what a client has deleted, unlike what Muster has', async () => {
    const { restorer } = supervisor.backups;
    await create('/work', '/work/a', '/work/b', '/work/c');
    const request = await restoreOf('/work');
    await erase('/work/a');
    unwrap(await restorer.restore(request));
    unwrap(supervisor.tree.noteDeletion(['/work/c']));
    for (const name of ['a', 'b', 'c']) await erase(`/work/${name}`);
    const { difference } = unwrap(await restorer.restore(request));
    expect(difference.warnings).toMatchObject([{ kind: 'deletedSince', paths: ['/work/a', '/work/b'] }]);
    expect(await childrenOf('/work')).toEqual(['c']);
    unwrap(await restorer.restore({ ...request, recreate: true }));
    expect(await childrenOf('/work')).toEqual(['a', 'b', 'c']);
  });
});
