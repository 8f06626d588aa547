/** Backups of a running ensemble, and point-in-time restore between them. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, expect, it, vi } from 'vitest';
import type { RestoreRequest } from '#api/recovery/backups.ts';
import type { Supervisor } from '#app/supervisor.ts';
import { inProcessJobs } from '#app/testing/in-process-jobs.ts';
import { encodeUtf8 } from '#base/utf8.ts';
import { repositoryRoot } from '#build/make.js';
import { createZkClient, type ZkClient } from '#client/client.ts';
import { expectSuccess } from '#client/testing/outcomes.ts';
import { eventually, TestEnsembles } from '#control/supervisor/testing/test-ensemble.ts';
import { openEnsembleTree } from '#features/shared/tree-files/worker/load-tree.ts';

const ensembles = new TestEnsembles({ memberModule: join(repositoryRoot, 'dist/node/member.js') });
const clients: ZkClient[] = [];
afterEach(async () => {
  for (const client of clients.splice(0)) await client.close();
  await ensembles.cleanUp();
});

async function startWithFrequentCompaction(members = 3): Promise<{
  readonly supervisor: Supervisor;
  readonly client: ZkClient;
}> {
  const supervisor = await ensembles.startHealthy({
    spawn: inProcessJobs,
    members,
    settings: { snapshots: { everyEntries: 100, kept: 1, logEntriesKept: 0 } },
  });
  const client = createZkClient({
    servers: supervisor.view().connect,
    sessionTimeoutMs: 40_000,
    requestTimeoutMs: 30_000,
  });
  clients.push(client);
  return { supervisor, client };
}

async function unwrap<Value>(
  pending: Promise<{ ok: true; value: Value } | { ok: false; error: unknown }>,
): Promise<Value> {
  const result = await pending;
  if (!result.ok) throw new Error(JSON.stringify(result.error));
  return result.value;
}

const restoreRequest = (overrides: Partial<RestoreRequest>): RestoreRequest => ({
  backup: null,
  upTo: null,
  path: '/',
  existing: 'replace',
  confirm: null,
  ...overrides,
});

it('restores znodes deleted between two backups after the log is compacted', async () => {
  const { supervisor, client } = await startWithFrequentCompaction();
  const { backups } = supervisor;
  await expectSuccess(client.create({ path: '/config', data: encodeUtf8('one') }));
  await unwrap(backups.take({ why: 'asked' }));
  await expectSuccess(
    client.create({
      path: '/config/late',
      data: encodeUtf8('only here'),
      acl: [{ permissions: 1, scheme: 'world', id: 'anyone' }],
    }),
  );
  const { mzxid } = await expectSuccess(client.setData({ path: '/config', data: encodeUtf8('two') }));
  await expectSuccess(client.delete({ path: '/config/late' }));
  await expectSuccess(client.delete({ path: '/config' }));
  await unwrap(backups.take({ why: 'asked' }));
  await expectSuccess(client.create({ path: '/other' }));
  for (let round = 0; round < 8; round += 1)
    await Promise.all(
      Array.from({ length: 50 }, () =>
        expectSuccess(client.setData({ path: '/other', data: new Uint8Array(round) })),
      ),
    );
  await eventually('all members have compacted their logs', () =>
    supervisor.view().members.every(({ report }) => (report?.first ?? 0) > 100),
  );
  const request = restoreRequest({ upTo: String(mzxid), path: '/config' });
  expect(await unwrap(backups.restorer.plan(request))).toMatchObject({
    destroys: false,
    difference: { added: 2 },
  });
  await unwrap(backups.restorer.restore(request));
  expect(await expectSuccess(client.getData('/config'))).toMatchObject({
    data: encodeUtf8('two'),
    stat: { version: 1 },
  });
  expect(await expectSuccess(client.getData('/config/late'))).toMatchObject({
    data: encodeUtf8('only here'),
  });
  expect((await expectSuccess(client.getData('/other'))).stat.version).toBe(400);
});

it('restores ACLs and packet-sized values with their versions', async () => {
  const { supervisor, client } = await startWithFrequentCompaction(1);
  const readable = [{ permissions: 1, scheme: 'world', id: 'anyone' }];
  const large = new Uint8Array(1_048_500).fill(7);
  await expectSuccess(client.create({ path: '/models' }));
  await expectSuccess(client.create({ path: '/models/current' }));
  for (let version = 0; version < 20; version += 1)
    await expectSuccess(client.setData({ path: '/models/current', data: new Uint8Array(version) }));
  await expectSuccess(client.setData({ path: '/models/current', data: large }));
  // With the longer ACL set below, a single create request would exceed the packet limit.
  await expectSuccess(client.create({ path: '/models/first', data: large }));
  // Clients must not see this znode empty while the restore increments its version.
  await expectSuccess(client.create({ path: '/models/next' }));
  for (let version = 0; version < 5; version += 1)
    await expectSuccess(client.setData({ path: '/models/next', data: large.subarray(0, 400_000) }));
  const longAcl = Array.from({ length: 9 }, (_, index) => ({
    permissions: 1,
    scheme: 'ip',
    id: `127.0.0.${index + 1}`,
  }));
  await expectSuccess(client.setAcl({ path: '/models/first', acl: longAcl }));
  await expectSuccess(client.create({ path: '/models/secret', data: encodeUtf8('for ann') }));
  const { zxid } = await client.setAcl({ path: '/models/secret', acl: readable });
  for (const path of ['/models/next', '/models/secret', '/models/first', '/models/current', '/models'])
    await expectSuccess(client.delete({ path }));
  await unwrap(supervisor.backups.restorer.restore(restoreRequest({ upTo: String(zxid), path: '/models' })));
  const current = await expectSuccess(client.getData('/models/current'));
  expect(current.stat.version).toBe(21);
  expect(Buffer.compare(current.data, large)).toBe(0);
  const { stat } = await expectSuccess(client.getData('/models/next'));
  expect(stat).toMatchObject({ version: 5, mzxid: stat.czxid, dataLength: 400_000 });
  expect((await expectSuccess(client.getData('/models/first'))).data).toHaveLength(large.length);
  expect(await expectSuccess(client.getAcl('/models/secret'))).toMatchObject({
    acl: readable,
    stat: { aversion: 1 },
  });
});

it('restores the full tree after confirmation and backs up the previous state', async () => {
  const { supervisor, client } = await startWithFrequentCompaction();
  const { backups } = supervisor;
  await expectSuccess(client.create({ path: '/kept', data: encodeUtf8('old') }));
  const { name } = await unwrap(backups.take({ why: 'asked' }));
  await expectSuccess(client.setData({ path: '/kept', data: encodeUtf8('new') }));
  const request = restoreRequest({ backup: name });
  const refused = await backups.restorer.restore(request);
  expect(refused).toMatchObject({ ok: false, error: { facts: { reason: 'notConfirmed' } } });
  const { id } = await unwrap(backups.restorer.plan(request));
  let writes = 0;
  const writeUntilStopped = async () => {
    while ((await client.setData({ path: '/kept', data: encodeUtf8(`new ${writes}`) })).ok) {
      writes += 1;
      // The pause leaves CPU time for the restore.
      await sleep(5);
    }
  };
  // Concurrent writers are needed to complete more than ten writes before the restore stops the members.
  const backgroundWrites = Promise.all(Array.from({ length: 4 }, writeUntilStopped));
  const { before, beforeZxid, zxid } = await unwrap(backups.restorer.restore({ ...request, confirm: id }));
  await backgroundWrites;
  expect(writes).toBeGreaterThan(10);
  expect(Number(beforeZxid), 'the safety backup includes every acknowledged write').toBe(Number(zxid) - 1);
  const reader = createZkClient({ servers: supervisor.view().connect, sessionTimeoutMs: 40_000 });
  clients.push(reader);
  expect((await expectSuccess(reader.getData('/kept'))).data).toEqual(encodeUtf8('old'));
  const changes = await unwrap(
    backups.compare({ from: { backup: before, upTo: null }, to: { backup: null, upTo: null }, path: '/' }),
  );
  expect(changes).toMatchObject({ changed: 1, added: 0, removed: 0, listed: [{ path: '/kept' }] });
  // A backup must still work with all members down and one data directory lost.
  for (const member of [1, 2, 3]) await supervisor.operate(member, 'kill');
  rmSync(join(supervisor.dataFolder, 'members/2/data'), { recursive: true });
  expect(await unwrap(backups.take({ why: 'beforeRecovery' }))).toMatchObject({ znodes: 5 });
});

it('reads the current tree although the members have taken snapshots after the commit point was read', async () => {
  const { supervisor, client } = await startWithFrequentCompaction(1);
  const { czxid } = (await expectSuccess(client.createWithStat({ path: '/busy' }))).stat;
  const live = await supervisor.backups.sources.current();
  // A member can delete a file while it is being read.
  const readTree = () => vi.waitFor(() => unwrap(openEnsembleTree(live)), { timeout: 30_000 });
  let latest = czxid;
  // Snapshots are written in the background. Until the first has replaced the log, the commit point itself is read.
  for (let round = 0; round < 8 || (latest === czxid && round < 200); round += 1) {
    await Promise.all(
      Array.from({ length: 50 }, () =>
        expectSuccess(client.setData({ path: '/busy', data: Buffer.from('x') })),
      ),
    );
    const { zxid, tree } = await readTree();
    expect(tree.get('/busy')?.version).toBe(zxid - czxid);
    latest = zxid;
  }
  expect(latest).toBeGreaterThan(czxid);
});

it('marks every result as incomplete if the remaining files lack a write', {
  tags: ['exhaustive'],
}, async () => {
  const { supervisor, client } = await startWithFrequentCompaction();
  const { backups, tree } = supervisor;
  const complete = await unwrap(backups.take({ why: 'asked' }));
  await unwrap(supervisor.operate(3, 'stop'));
  const { czxid } = (await expectSuccess(client.createWithStat({ path: '/later' }))).stat;
  await eventually('a member reports the write', () =>
    supervisor.view().members.some(({ report }) => Number(report?.zxid) >= czxid),
  );
  for (const id of [1, 2]) await unwrap(supervisor.operate(id, 'stop'));
  // The logs of the stopped members have the write.
  expect((await unwrap(backups.take({ why: 'asked' }))).incomplete).toBeUndefined();
  for (const { dataFolder } of supervisor.view().members.slice(0, 2)) rmSync(dataFolder, { recursive: true });

  expect(await unwrap(backups.take({ why: 'asked' }))).toMatchObject({ incomplete: { reason: 'older' } });
  const [now, then] = [
    { backup: null, upTo: null },
    { backup: complete.name, upTo: null },
  ];
  const warned = { warnings: [{ kind: 'incompleteTree' }] };
  expect(await unwrap(backups.compare({ from: then, to: now, path: '/' }))).toMatchObject(warned);
  expect(await unwrap(tree.scan(['/']))).toMatchObject(warned);
  for (const existing of ['replace', 'keep'] as const)
    expect(await unwrap(backups.restorer.plan(restoreRequest({ ...then, existing })))).toMatchObject({
      difference: warned,
    });
  const filters = { where: 'path', syntax: 'text', matchCase: false, owner: null } as const;
  const { id } = await unwrap(tree.search({ from: now, path: '/', text: '', kinds: [], ...filters }));
  await expect
    .poll(() => tree.tasks.read({ id, after: 0 }), { timeout: 60_000 })
    .toMatchObject({ value: { outcome: warned } });
});
