/** Exchanges snapshots with Apache ZooKeeper through `/commands/snapshot` and `/commands/restore`. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Supervisor } from '#app/supervisor.ts';
import { encodeUtf8 } from '#base/utf8.ts';
import { repositoryRoot } from '#build/make.js';
import { createZkClient, type ZkClient } from '#client/client.ts';
import { type ApacheEnsemble, findApache, prepareApacheEnsemble } from '#client/testing/apache.ts';
import { expectSuccess } from '#client/testing/outcomes.ts';
import { TestEnsembles } from '#control/supervisor/testing/test-ensemble.ts';

const apache = findApache();
const title = apache.ok ? 'snapshot interoperability' : `snapshot interoperability: skipped, ${apache.error}`;
const ensembles = new TestEnsembles({ memberModule: join(repositoryRoot, 'dist/node/member.js') });
const authorization = { Authorization: 'digest operator:secret' };

/** Reads every znode except `/zookeeper/config`, which is specific to the ensemble. */
async function readTree(client: ZkClient, path = '/'): Promise<Readonly<Record<string, unknown>>> {
  const { stat, data } = await expectSuccess(client.getData(path));
  const { acl } = await expectSuccess(client.getAcl(path));
  const znodes: Record<string, unknown> = {
    [path]: { stat, acl, data: Buffer.from(data).toString('base64') },
  };
  for (const name of [...(await expectSuccess(client.getChildren(path)))].sort()) {
    const child = path === '/' ? `/${name}` : `${path}/${name}`;
    if (child !== '/zookeeper/config') Object.assign(znodes, await readTree(client, child));
  }
  return znodes;
}

/** Covers several create modes and every type of write. */
async function populate(client: ZkClient): Promise<void> {
  const data = encodeUtf8('größer als ASCII');
  await expectSuccess(client.addAuth({ scheme: 'digest', credential: encodeUtf8('operator:secret') }));
  for (const path of ['/app', '/app/a', '/app/b', '/app/b/deep', '/leer'])
    await expectSuccess(client.create({ path, data }));
  await expectSuccess(client.create({ path: '/app/job-', data, mode: 'persistentSequential' }));
  await expectSuccess(client.create({ path: '/alive', data, mode: 'ephemeral' }));
  await expectSuccess(client.create({ path: '/box', data, mode: 'container' }));
  await expectSuccess(client.setData({ path: '/app/a', data: new Uint8Array(100_000) }));
  await expectSuccess(client.delete({ path: '/leer' }));
  await expectSuccess(client.setAcl({ path: '/app/b', acl: [{ permissions: 31, scheme: 'auth', id: '' }] }));
}

describe.skipIf(!apache.ok)(title, () => {
  let muster: Supervisor;
  let zookeeper: ApacheEnsemble;
  const clients: ZkClient[] = [];

  beforeAll(async () => {
    muster = await ensembles.startHealthy();
    zookeeper = await prepareApacheEnsemble({ members: 1, tickMs: 2_000 });
  });

  afterAll(async () => {
    for (const client of clients) await client.close();
    await zookeeper?.close();
    await ensembles.cleanUp();
  });

  it('ZooKeeper starts from a Muster snapshot and serves the same znodes', async () => {
    const member = muster.view().members[1];
    // Write through the member that takes the snapshot, so that it has applied every acknowledged write.
    const client = createZkClient({ servers: `127.0.0.1:${member?.clientPort}`, sessionTimeoutMs: 40_000 });
    clients.push(client);
    await populate(client);
    const port = member?.adminPort;
    const response = await fetch(`http://127.0.0.1:${port}/commands/snapshot`, { headers: authorization });
    expect([response.status, response.headers.get('content-type')]).toEqual([
      200,
      'application/octet-stream',
    ]);
    const file = new Uint8Array(await response.arrayBuffer());
    expect(file.length).toBe(Number(response.headers.get('snapshot_size')));
    const zxid = (response.headers.get('last_zxid') ?? '').replace('0x', '');
    const [server] = zookeeper.servers;
    if (server === undefined) throw new Error('expected a ZooKeeper server');
    mkdirSync(server.dataFolder, { recursive: true });
    writeFileSync(join(server.dataFolder, `snapshot.${zxid}`), file);
    await server.start();
    const reader = createZkClient({ servers: zookeeper.connect });
    clients.push(reader);
    await expectSuccess(reader.addAuth({ scheme: 'digest', credential: encodeUtf8('operator:secret') }));
    expect(await readTree(reader)).toEqual(await readTree(client));
  });

  it('Muster restores a ZooKeeper snapshot on every member', async () => {
    const [server] = zookeeper.servers;
    const writer = clients.at(-1);
    if (server === undefined || writer === undefined)
      throw new Error('expected the server and client of the previous test');
    await expectSuccess(writer.create({ path: '/from-zookeeper', data: new Uint8Array(5) }));
    await expectSuccess(writer.delete({ path: '/app/a' }));
    // This ephemeral znode would not be restored, because sessions are not imported.
    await expectSuccess(writer.delete({ path: '/alive' }));
    // ZooKeeper writes a full snapshot on startup.
    await server.stop();
    await server.start();
    const newest = readdirSync(server.dataFolder)
      .filter((name) => name.startsWith('snapshot.'))
      .sort((a, b) => zxidOf(a) - zxidOf(b))
      .at(-1);
    const { members } = muster.view();
    const response = await fetch(`http://127.0.0.1:${members[0]?.adminPort}/commands/restore`, {
      method: 'POST',
      headers: authorization,
      body: new Uint8Array(readFileSync(join(server.dataFolder, newest ?? ''))),
    });
    expect([response.status, await response.json()]).toMatchObject([
      200,
      { command: 'restore', error: null },
    ]);
    const expected = withoutZxids(await readTree(writer));
    for (const { clientPort } of members) {
      const reader = createZkClient({ servers: `127.0.0.1:${clientPort}` });
      clients.push(reader);
      await expectSuccess(reader.addAuth({ scheme: 'digest', credential: encodeUtf8('operator:secret') }));
      await expectSuccess(reader.sync('/'));
      expect(withoutZxids(await readTree(reader))).toEqual(expected);
    }
  });
});

function zxidOf(snapshot: string): number {
  return Number.parseInt(snapshot.replace('snapshot.', ''), 16);
}

/** A restore does not preserve zxids that are ahead of the target ensemble. */
function withoutZxids(content: Readonly<Record<string, unknown>>): unknown {
  return JSON.parse(JSON.stringify(content, (name, value) => (/^[cmp]zxid$/.test(name) ? 0 : value)));
}
