/** Reading Apache ZooKeeper's snapshots and transaction logs must yield the tree that it serves. */
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { encodeUtf8 } from '#base/utf8.ts';
import { repositoryRoot } from '#build/make.js';
import { createZkClient, type ZkClient } from '#client/client.ts';
import {
  type ApacheEnsemble,
  findApache,
  prepareApacheEnsemble,
  startApacheEnsemble,
} from '#client/testing/apache.ts';
import { expectSuccess } from '#client/testing/outcomes.ts';
import { TestEnsembles } from '#control/supervisor/testing/test-ensemble.ts';
import { statOf } from '#engine/store/znode.ts';
import { readServerTree, type ServerTree } from '#zookeeper-files/tree/server-tree.ts';

const apache = findApache();
const title = apache.ok ? 'ZooKeeper data files' : `ZooKeeper data files: skipped, ${apache.error}`;

async function readTree(client: ZkClient, path = '/'): Promise<Readonly<Record<string, unknown>>> {
  const { stat, data } = await expectSuccess(client.getData(path));
  const { foreignOwner, ...rest } = stat;
  const ephemeralOwner = String(foreignOwner ?? stat.ephemeralOwner);
  const { acl } = await expectSuccess(client.getAcl(path));
  const znodes: Record<string, unknown> = {
    [path]: { stat: { ...rest, ephemeralOwner }, acl, data: Buffer.from(data).toString('base64') },
  };
  for (const name of [...(await expectSuccess(client.getChildren(path)))].sort())
    Object.assign(znodes, await readTree(client, path === '/' ? `/${name}` : `${path}/${name}`));
  return znodes;
}

/** Converts a tree loaded from files to the format of `readTree`. */
function flattenTree({ imported: { tree, toOriginalId } }: ServerTree): Readonly<Record<string, unknown>> {
  const znodes: Record<string, unknown> = {};
  const paths = ['/'];
  for (const path of paths) {
    const znode = tree.get(path);
    if (znode === undefined) throw new Error(`znode ${path} not found`);
    const stat = statOf(znode);
    const ephemeralOwner = String(stat.ephemeralOwner === 0 ? 0 : toOriginalId(stat.ephemeralOwner));
    const data = Buffer.from(znode.data ?? []).toString('base64');
    znodes[path] = { stat: { ...stat, ephemeralOwner }, acl: znode.acl.acl, data };
    for (const name of znode.childNames()) paths.push(path === '/' ? `/${name}` : `${path}/${name}`);
  }
  return znodes;
}

/** The member list differs between ensembles. */
function withoutConfiguration({
  '/zookeeper/config': _,
  ...rest
}: Readonly<Record<string, unknown>>): Readonly<Record<string, unknown>> {
  return rest;
}

const operator = { scheme: 'digest', credential: encodeUtf8('operator:secret') };
const ensembles = new TestEnsembles({ memberModule: join(repositoryRoot, 'dist/node/member.js') });

describe.skipIf(!apache.ok)(title, () => {
  let zookeeper: ApacheEnsemble;
  let folder: string;
  const clients: ZkClient[] = [];
  const client = (): ZkClient => {
    const connection = createZkClient({
      servers: zookeeper.connect,
      sessionTimeoutMs: 40_000,
      requestTimeoutMs: 30_000,
    });
    clients.push(connection);
    return connection;
  };

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'muster-server-files-'));
    zookeeper = await startApacheEnsemble({
      members: 1,
      tickMs: 2_000,
      // A low snapCount makes the server take snapshots while clients write.
      systemProperties: [
        'zookeeper.snapCount=40',
        'zookeeper.extendedTypesEnabled=true',
        'zookeeper.preAllocSize=64',
      ],
    });
  });

  afterAll(async () => {
    for (const connection of clients) await connection.close();
    await zookeeper?.close();
    await ensembles.cleanUp();
    rmSync(folder, { recursive: true, force: true });
  });

  const copyDataFolder = (name: string): string => {
    const [server] = zookeeper.servers;
    if (server === undefined) throw new Error('expected a ZooKeeper server');
    const taken = join(folder, name);
    cpSync(server.dataFolder, taken, { recursive: true });
    return taken;
  };

  it('yield the znodes, ACLs and Stats that clients see', async () => {
    const writer = client();
    await expectSuccess(writer.addAuth(operator));
    await populate(writer);
    const shortLived = client();
    await expectSuccess(shortLived.create({ path: '/app/gone', mode: 'ephemeral' }));
    await shortLived.close();
    await churn(writer);
    const tree = await readServerTree({ place: copyDataFolder('whole'), logs: null, upTo: null });
    expect(tree.digest).toBe('matches');
    expect(flattenTree(tree)).toEqual(await readTree(writer));
  });

  it('yield the tree at an earlier zxid', async () => {
    const writer = clients[0] ?? client();
    await expectSuccess(writer.create({ path: '/config', data: encodeUtf8('on') }));
    await expectSuccess(writer.create({ path: '/config/deep', data: encodeUtf8('down') }));
    const before = await readTree(writer);
    const { mzxid } = (await expectSuccess(writer.getData('/config/deep'))).stat;
    await expectSuccess(writer.delete({ path: '/config/deep' }));
    await expectSuccess(writer.delete({ path: '/config' }));
    await churn(writer);
    const place = copyDataFolder('earlier');
    expect(flattenTree(await readServerTree({ place, logs: null, upTo: mzxid }))).toEqual(before);
    expect(flattenTree(await readServerTree({ place, logs: null, upTo: null }))).toEqual(
      await readTree(writer),
    );
  });

  it('are restored into Muster with all zxids preserved', async () => {
    // Ephemeral znodes are not imported, so close their sessions first.
    for (const connection of clients.splice(0)) await connection.close();
    const apacheReader = client();
    await expectSuccess(apacheReader.addAuth(operator));
    const expected = await readTree(apacheReader);
    const muster = await ensembles.startHealthy();
    const { backups } = muster;
    const imported = await backups.import({ place: copyDataFolder('production'), logs: null, upTo: null });
    if (!imported.ok) throw new Error(String(imported.error.what));
    expect(imported.value).toMatchObject({ digest: 'matches', passedOver: [] });
    const { name } = imported.value.backup;
    const request = { backup: name, upTo: null, path: '/', existing: 'replace', confirm: null } as const;
    // Retry, because internal writes in a new ensemble can invalidate the plan.
    const restore = async (): Promise<boolean> => {
      const planned = await backups.restorer.plan(request);
      const confirm = planned.ok ? planned.value.id : null;
      return (await backups.restorer.restore({ ...request, confirm })).ok;
    };
    await expect.poll(restore).toBe(true);
    for (const server of muster.view().connect.split(',')) {
      const reader = createZkClient({ servers: server, sessionTimeoutMs: 40_000, requestTimeoutMs: 30_000 });
      clients.push(reader);
      await expectSuccess(reader.addAuth(operator));
      await expectSuccess(reader.sync('/'));
      expect(withoutConfiguration(await readTree(reader))).toEqual(withoutConfiguration(expected));
    }
  });

  it('can be replaced by a Muster backup', async () => {
    const muster = await ensembles.startHealthy();
    const writer = createZkClient({ servers: muster.view().connect, sessionTimeoutMs: 40_000 });
    clients.push(writer);
    await expectSuccess(writer.addAuth(operator));
    await populate(writer);
    const taken = await muster.backups.take({ why: 'asked' });
    if (!taken.ok) throw new Error(String(taken.error.what));
    const restored = await prepareApacheEnsemble({
      members: 1,
      tickMs: 2_000,
      // Otherwise ZooKeeper interprets a TTL as the ID of an expired session.
      systemProperties: ['zookeeper.extendedTypesEnabled=true'],
    });
    try {
      const [server] = restored.servers;
      if (server === undefined) throw new Error('expected a ZooKeeper server');
      mkdirSync(server.dataFolder, { recursive: true });
      const name = `snapshot.${BigInt(taken.value.zxid).toString(16)}.gz`;
      cpSync(join(muster.dataFolder, 'backups', taken.value.name), join(server.dataFolder, name));
      await server.start();
      const reader = createZkClient({ servers: restored.connect });
      await expectSuccess(reader.addAuth(operator));
      const znodes = await readTree(reader);
      await reader.close();
      expect(withoutConfiguration(znodes)).toEqual(withoutConfiguration(await readTree(writer)));
    } finally {
      await restored.close();
    }
  });

  it('are rejected with the file name and offset when corrupt', async () => {
    const place = copyDataFolder('damaged');
    const logs = readdirSync(place).filter((name) => name.startsWith('log.'));
    const log = join(place, logs.sort((a, b) => zxidOf(a) - zxidOf(b)).at(-1) ?? '');
    const intact = readFileSync(log);
    const read = () => readServerTree({ place, logs: null, upTo: null });
    const flipped = Buffer.from(intact);
    flipped[60] = (flipped[60] ?? 0) ^ 1;
    writeFileSync(log, flipped);
    await expect(read).rejects.toThrow(
      expect.objectContaining({ file: log, message: expect.stringMatching(/^at byte 16: .*checksum/) }),
    );
    writeFileSync(log, 'something else altogether');
    await expect(read).rejects.toThrow(
      expect.objectContaining({
        file: log,
        message: expect.stringContaining('not a ZooKeeper transaction log'),
      }),
    );
  });
});

/** Covers several create modes and every type of write. */
async function populate(client: ZkClient): Promise<void> {
  const data = encodeUtf8('größer als ASCII');
  for (const path of ['/app', '/app/a', '/app/b', '/app/b/deep', '/empty'])
    await expectSuccess(client.create({ path, data }));
  await expectSuccess(client.create({ path: '/app/job-', data, mode: 'persistentSequential' }));
  await expectSuccess(client.create({ path: '/app/alive', data, mode: 'ephemeral' }));
  await expectSuccess(client.create({ path: '/box', data, mode: 'container' }));
  await expectSuccess(client.create({ path: '/box/one', data }));
  await expectSuccess(
    client.create({ path: '/soon', data, mode: { ttlMs: 3_600_000, isSequential: false } }),
  );
  await expectSuccess(client.setData({ path: '/app/a', data: new Uint8Array(100_000) }));
  await expectSuccess(client.delete({ path: '/empty' }));
  await expectSuccess(client.setAcl({ path: '/app/b', acl: [{ permissions: 31, scheme: 'auth', id: '' }] }));
}

/** Runs a few hundred concurrent transactions so that the server writes fuzzy snapshots. */
async function churn(client: ZkClient): Promise<void> {
  const rounds = Array.from({ length: 60 }, async (_, round) => {
    const path = `/app/b/r${round}`;
    const created = await client.create({ path, mode: round % 3 === 0 ? 'ephemeral' : 'persistent' });
    if (!created.ok && created.error.code !== 'nodeExists') throw new Error(String(created.error.what));
    await expectSuccess(client.setData({ path: '/app/a', data: encodeUtf8(String(round)) }));
    const refused = await client.multi([
      { kind: 'setData', path: '/app/a', data: null, version: -1 },
      { kind: 'check', path: '/app', version: 99 },
    ]);
    expect(refused.ok).toBe(false);
    await expectSuccess(
      client.multi([
        { kind: 'check', path: '/app', version: 0 },
        { kind: 'setData', path: '/app/b/deep', data: encodeUtf8(`deep ${round}`), version: -1 },
        { kind: 'delete', path, version: -1 },
      ]),
    );
    if (round % 2 === 0) await expectSuccess(client.create({ path }));
  });
  await Promise.all(rounds);
}

function zxidOf(name: string): number {
  return Number.parseInt(name.split('.')[1] ?? '', 16);
}
