/** Backups, logs and sessions on Apache ZooKeeper servers. The tests share one ensemble and run in order. */

import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { ApiError } from '#api/errors.ts';
import { logFilter } from '#api/history/log.ts';
import { epochOf } from '#api/history/log-ranges.ts';
import type { RestoreRequest } from '#api/recovery/backups.ts';
import { directoryState } from '#api/recovery/recovery.ts';
import type { TreeOperationRequest } from '#api/tree/tree-operations.ts';
import type { Supervisor } from '#app/supervisor.ts';
import { inProcessJobs } from '#app/testing/in-process-jobs.ts';
import type { Result } from '#base/result.ts';
import { decodeUtf8, encodeUtf8 } from '#base/utf8.ts';
import { repositoryRoot } from '#build/make.js';
import { createZkClient, type ZkClient } from '#client/client.ts';
import { expectSuccess } from '#client/testing/outcomes.ts';
import { eventually, TestEnsembles } from '#control/supervisor/testing/test-ensemble.ts';
import { listDataFiles } from '#zookeeper-files/input/data-files.ts';
import { startExternal } from './testing/external-program.ts';
import { findKazoo, kazooCommand } from './testing/kazoo.ts';
import { MusterHome } from './testing/muster-process.ts';
import { isZooKeeperMissing, startZooKeeperEnsemble } from './testing/zookeeper-ensemble.ts';

const ensembles = new TestEnsembles({ memberModule: join(repositoryRoot, 'dist/node/member.js') });
const home = new MusterHome({ program: join(repositoryRoot, 'dist/node/muster.js') });
const secretAcl = [{ permissions: 31, scheme: 'digest', id: 'alice:aYXlLOpEooaV1cRAvUL1fp9Qt7E=' }];
let supervisor: Supervisor;
let client: ZkClient;
let backup: string;

async function unwrap<Value>(pending: Promise<Result<Value, ApiError>>): Promise<Value> {
  const result = await pending;
  if (!result.ok) throw new Error(JSON.stringify(result.error));
  return result.value;
}

async function restore(request: Partial<RestoreRequest>, { backups } = supervisor) {
  const complete = {
    backup: null,
    upTo: null,
    path: '/',
    existing: 'replace',
    confirm: null,
    ...request,
  } as const;
  const plan = await unwrap(backups.restorer.plan(complete));
  return unwrap(backups.restorer.restore({ ...complete, confirm: plan.id }));
}

/** Retries while the client reconnects. */
async function expectValue(path: string, value: string): Promise<void> {
  const read = async () => {
    await client.sync(path);
    const response = await client.getData(path);
    return response.ok ? decodeUtf8(response.value.data ?? new Uint8Array()) : response.error.code;
  };
  await expect.poll(read, { timeout: 90_000 }).toBe(value);
}

const serverPath = (member: number, path: string) =>
  join(supervisor.dataFolder, 'members', String(member), path);

describe.skipIf(isZooKeeperMissing || !findKazoo().ok)('the data of Apache ZooKeeper servers', () => {
  beforeAll(async () => {
    supervisor = await startZooKeeperEnsemble(ensembles, { spawn: inProcessJobs });
    const timeouts = { sessionTimeoutMs: 30_000, requestTimeoutMs: 30_000 };
    client = createZkClient({ servers: supervisor.view().connect, onExpiry: 'renew', ...timeouts });
  });

  afterAll(async () => {
    await client?.close();
    await ensembles.cleanUp();
    await home.cleanUp();
  });

  it('backs up every acknowledged write', async () => {
    await expectSuccess(client.create({ path: '/app', data: encodeUtf8('one') }));
    await expectSuccess(client.create({ path: '/app/secret', acl: secretAcl }));
    await expectSuccess(client.create({ path: '/box', mode: 'container' }));
    await expectSuccess(client.create({ path: '/lease', mode: { ttlMs: 3_600_000, isSequential: false } }));
    const last = await client.create({ path: '/lock', mode: 'ephemeral' });
    const taken = await unwrap(supervisor.backups.take({ why: 'asked' }));
    expect(taken).toMatchObject({
      zxid: String(last.zxid),
      znodes: 8,
      ephemerals: 1,
      verified: { problem: null },
    });
    backup = taken.name;
  });

  it('lists sessions, watches, ACLs and znode types', async () => {
    const { inspection } = supervisor;
    const session = String(client.exactSessionId);
    await expectSuccess(client.exists('/absent', () => undefined));
    const { sessions, leads } = await unwrap(inspection.listSessions({ after: null, count: 10 }, null));
    expect(leads).toBe(true);
    expect(sessions).toMatchObject([
      {
        id: session,
        timeoutMs: 30_000,
        ephemerals: 1,
        client: { kind: 'connected', watches: 1, identities: null },
      },
    ]);
    expect(sessions[0]?.expiresInMs).toBeGreaterThan(0);
    expect(await unwrap(inspection.showSession({ session }, null))).toMatchObject({
      ephemerals: ['/lock'],
      watches: [{ path: '/absent', kinds: [] }],
    });
    const watched = await unwrap(inspection.listWatches({ text: 'abs', member: null, count: 5 }));
    expect(watched).toMatchObject({ paths: [{ path: '/absent', watchers: [{ session }] }], silent: [] });
    const acls = await unwrap(inspection.readAcls({ paths: ['/app/secret', '/absent'] }));
    expect(acls).toEqual([[{ permissions: 31, scheme: 'digest', id: 'alice:x' }], null]);
    expect(
      await unwrap(inspection.storage.describeZnodes(['/app', '/box', '/lease', '/lock'])),
    ).toMatchObject([
      { kind: 'persistent' },
      { kind: 'container' },
      { kind: 'ttl', ttlMs: 3_600_000 },
      { kind: 'ephemeral' },
    ]);
  });

  it('restores a subtree to the state before a deletion in a later epoch', async () => {
    const { leader, term } = supervisor.view();
    await unwrap(supervisor.operate(leader ?? 0, 'restart'));
    await eventually(
      'a new leader',
      () => supervisor.view().term > term && supervisor.view().health.level === 'healthy',
    );
    await expectValue('/app', 'one');
    await expectSuccess(client.delete({ path: '/app/secret' }));
    await expectSuccess(client.setData({ path: '/app', data: encodeUtf8('two') }));
    const deletions = { path: '/', isRecursive: true, kind: 'deleted', count: 10 } as const;
    const { changes: deleted } = await unwrap(supervisor.history.ask('history.changes', deletions));
    expect(deleted).toMatchObject([{ path: '/app/secret' }]);
    await restore({ path: '/app', upTo: String(Number(deleted[0]?.zxid) - 1) });
    await expectValue('/app', 'one');
    await expectValue('/app/secret', 'noAuth');
    const { changes } = await unwrap(
      supervisor.history.ask('znode.history', { path: '/app/secret', count: 10 }),
    );
    expect(changes.map(({ what }) => what)).toEqual(['created', 'deleted', 'created']);
  });

  it('moves, searches and deletes subtrees', async () => {
    const { tree } = supervisor;
    const finish = async (started: Promise<Result<{ id: number }, ApiError>>) => {
      const { id } = await unwrap(started);
      const read = () => unwrap(Promise.resolve(tree.tasks.read({ id, after: 0 })));
      await expect.poll(async () => (await read()).state, { timeout: 90_000 }).toBe('done');
      return read();
    };
    const run = (task: TreeOperationRequest) => finish(Promise.resolve(tree.start(task)));
    await expectSuccess(client.create({ path: '/old', data: encodeUtf8('needle') }));
    await run({ kind: 'copy', from: '/old', to: '/new', existing: 'keep', move: true, confirm: null });
    const query = {
      path: '/',
      text: 'needle',
      where: 'value',
      syntax: 'text',
      matchCase: false,
      owner: null,
    } as const;
    const { hits } = await finish(tree.search({ ...query, from: { backup: null, upTo: null }, kinds: [] }));
    expect(hits).toMatchObject([{ path: '/new' }]);
    const { zxid } = await unwrap(tree.scan(['/new']));
    await run({ kind: 'delete', paths: ['/new'], seen: zxid, withBackup: false });
    await expectValue('/new', 'noNode');
  });

  it('reads the log of a stopped server and locates a corrupt record', async () => {
    const member = supervisor.view().members.find(({ id }) => id !== supervisor.view().leader)?.id ?? 0;
    await unwrap(supervisor.operate(member, 'stop'));
    const search = { member, filter: logFilter.parse({ path: '/box' }), from: null, count: 5, data: false };
    const found = await unwrap(supervisor.inspection.storage.searchLog({ ...search, direction: 'older' }));
    expect(found.entries).toMatchObject([{ operation: 'create', mode: 'container' }]);
    expect(found.files?.ranges.length).toBeGreaterThan(1);
    const { index = 0, location: { file = '', offset = 0 } = {} } = found.entries[0] ?? {};
    const path = serverPath(member, `data/version-2/${file}`);
    const bytes = readFileSync(path);
    writeFileSync(path, bytes.fill('X', offset + 50, offset + 51));
    const { entries } = await unwrap(supervisor.readLog({ member, from: index, count: 2 }));
    expect(entries).toMatchObject([
      { index, operation: 'corrupt', location: { file, offset } },
      { path: '/lease' },
    ]);
    const verified = await home.run(['wal', 'verify', String(member), '--data', supervisor.dataFolder]);
    expect(verified.code).toBe(1);
    expect(String(verified.stdout)).toContain(`${file} at byte ${offset}`);
    const { members } = await unwrap(supervisor.recovery.scan());
    expect(members.filter(({ directory }) => directoryState(directory) !== 'intact')).toMatchObject([
      { member },
    ]);
  });

  it('restores the whole tree for clients that have seen higher zxids', async () => {
    const kazoo = startExternal(kazooCommand('across_restore', supervisor.view().connect));
    await kazoo.untilLine('ready');
    await expectValue('/app', 'one');
    await expectSuccess(client.setData({ path: '/app', data: encodeUtf8('three') }));
    const { before, archived } = await restore({ backup });
    kazoo.writeLine('');
    expect(await kazoo.untilLine('after')).toBe('after True True None');
    await kazoo.finish();
    await expectValue('/app', 'one');
    await expectValue('/lock', 'noNode');
    expect(archived).toHaveLength(3);
    expect((await supervisor.untilHealthy(60_000)).health.level).toBe('healthy');
    const types = await unwrap(supervisor.inspection.storage.describeZnodes(['/box', '/lease']));
    expect(types).toMatchObject([{ kind: 'container' }, { kind: 'ttl' }]);
    const from = { backup: before, upTo: null };
    const to = { backup: null, upTo: null };
    expect(await unwrap(supervisor.backups.compare({ from, to, path: '/app' }))).toMatchObject({
      changed: 1,
    });
  });

  it('refuses a full restore into a dataDir outside the server directory', async () => {
    const file = serverPath(1, 'conf/zoo.cfg');
    const original = readFileSync(file, 'utf8');
    writeFileSync(file, `${original}dataDir=${ensembles.folder()}\n`);
    await expect(restore({ backup })).rejects.toThrow('outsideServerDirectory');
    writeFileSync(file, original);
  });

  it('recovers from logs that are damaged on every server', async () => {
    const paths = [1, 2, 3].map((id) => `/damaged-on-${id}`);
    for (const path of paths) await expectSuccess(client.create({ path, data: encodeUtf8('intact') }));
    expect(await supervisor.recovery.recoverServers(1, 'any')).toMatchObject({
      error: { facts: { reason: 'stillServing' } },
    });
    const lastLog = (id: number) => listDataFiles(serverPath(id, 'data'), 'log').at(-1)?.path ?? '';
    await expect
      .poll(() => [1, 2, 3].every((id) => readFileSync(lastLog(id)).includes('/damaged-on-3')))
      .toBe(true);
    await Promise.all([1, 2, 3].map((id) => unwrap(supervisor.operate(id, 'kill'))));
    for (const id of [1, 2, 3]) {
      const log = readFileSync(lastLog(id));
      log.write('broken', log.indexOf('intact', log.indexOf(`/damaged-on-${id}`)));
      writeFileSync(lastLog(id), log);
    }
    const { plan } = await unwrap(supervisor.recovery.recoverServers(1, null));
    expect(plan).toMatchObject({ isComplete: true, digest: 'matches' });
    const outcome = await unwrap(supervisor.recovery.recoverServers(1, plan?.id ?? ''));
    expect(outcome).toMatchObject({ archived: { length: 3 } });
    for (const path of paths) await expectValue(path, 'intact');
  });

  it('rebuilds from a backup only after all data directories are lost', {
    tags: ['exhaustive'],
  }, async () => {
    const source = { backup, epoch: 'new' } as const;
    expect(await supervisor.recovery.planRebuild(source)).toMatchObject({
      error: { facts: { reason: 'stillReadable' } },
    });
    const { term } = supervisor.view();
    await Promise.all([1, 2, 3].map((id) => unwrap(supervisor.operate(id, 'kill'))));
    for (const id of [1, 2, 3]) rmSync(serverPath(id, 'data'), { recursive: true });
    const { plan } = await unwrap(supervisor.recovery.planRebuild(source));
    expect((await unwrap(supervisor.recovery.rebuild({ ...source, plan }))).term).toBeGreaterThan(term);
    await expectValue('/app', 'one');
  });

  it('restores a backup of the Raft engine after all data directories are lost', async () => {
    const raft = await ensembles.startHealthy({ members: 1 });
    await restore({ backup: join(supervisor.dataFolder, 'backups', backup) }, raft);
    const { name } = await unwrap(raft.backups.take({ why: 'asked' }));
    const { term, members } = supervisor.view();
    await Promise.all(members.map(({ id }) => unwrap(supervisor.operate(id, 'kill'))));
    for (const { id } of members) rmSync(serverPath(id, 'data'), { recursive: true });
    const outcome = await restore({ backup: join(raft.dataFolder, 'backups', name) });
    expect(outcome).toMatchObject({ before: null, archived: [] });
    expect(String(outcome.unreadable)).toContain('no snapshot found');
    expect(epochOf(Number(outcome.zxid))).toBeGreaterThan(term);
    await expectValue('/app', 'one');
  });
});
