/** The faults for host names, server lists, permissions, empty logs, large requests and the heap, on real servers. */
import { execFile } from 'node:child_process';
import { appendFileSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { promisify } from 'node:util';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { isZooKeeperMissing } from '../testing/zookeeper-ensemble.ts';
import {
  clients,
  connect,
  ensembles,
  followLog,
  hashFiles,
  inject,
  modeOf,
  pathOf,
  roles,
  startEnsemble,
  stopFollower,
  supervisor,
  unwrap,
} from '../testing/zookeeper-faults.ts';

describe.skipIf(isZooKeeperMissing)('faults that cause common outages', { tags: ['exhaustive'] }, () => {
  beforeAll(async () => {
    await startEnsemble();
    unwrap(await (await connect(1)).create({ path: '/scratch' }));
  });
  afterAll(() => ensembles.cleanUp());

  afterEach(async () => {
    unwrap(await supervisor.faults.healAll());
    await expect
      .poll(async () => (await Promise.all([1, 2, 3].map(modeOf))).sort())
      .toEqual(['follower', 'follower', 'leader']);
    await Promise.all(clients.splice(0).map((client) => client.close()));
  });

  it('a server whose peer names do not resolve joins once its hosts file has them', async () => {
    const { leader, follower, other } = roles();
    const log = followLog(follower);
    await inject(follower, { kind: 'misconfigure', setting: 'peerNames' });
    await expect.poll(log).toContain(`UnknownHostException: zk-${leader}.staging.test`);
    expect(await modeOf(follower)).toBeNull();
    const hosts = readFileSync(pathOf(follower, 'conf/hosts'));
    appendFileSync(
      pathOf(follower, 'conf/hosts'),
      `127.0.0.1 zk-${leader}.staging.test zk-${other}.staging.test\n`,
    );
    await expect.poll(() => modeOf(follower), { timeout: 60_000 }).toBe('follower');
    writeFileSync(pathOf(follower, 'conf/hosts'), hosts);
  });

  it('refuses peer names if any server would query DNS', async () => {
    const { follower, other } = roles();
    const file = pathOf(other, 'conf/java.env');
    const javaEnv = readFileSync(file, 'utf8');
    writeFileSync(file, javaEnv.replace(/ -Djdk[^"]*/, ''));
    const injected = inject(follower, { kind: 'misconfigure', setting: 'peerNames' });
    await expect(injected).rejects.toThrow(`Member ${other} would query DNS`);
    writeFileSync(file, javaEnv);
  });

  it('a server without its own line does not start', async () => {
    const { follower } = roles();
    const log = followLog(follower);
    const before = hashFiles(follower)['zoo.cfg'];
    const { id } = await inject(follower, { kind: 'misconfigure', setting: 'ownServerLine' });
    expect(log()).toContain(`My id ${follower} not in the peer list`);
    unwrap(await supervisor.faults.heal(id));
    expect(hashFiles(follower)['zoo.cfg']).toBe(before);
  });

  it('a log without a header stops the server, and healing removes only that log', async () => {
    const id = await stopFollower();
    const before = hashFiles(id);
    const log = followLog(id);
    const record = await inject(id, { kind: 'tornWrite', mode: 'logHeader' });
    expect((await supervisor.operate(id, 'start')).ok).toBe(false);
    expect(log()).toMatch(/EOFException[\s\S]*FileHeader\.deserialize/);
    unwrap(await supervisor.faults.heal(record.id));
    expect(hashFiles(id)).toEqual(before);
    unwrap(await supervisor.operate(id, 'start'));
  });

  it('a read-only database stops the server for any user, also through zkServer.sh', async () => {
    const { follower } = roles();
    const modeOfDatabase = () => statSync(pathOf(follower, 'data/version-2')).mode;
    const before = modeOfDatabase();
    const log = followLog(follower);
    const { id } = await inject(follower, { kind: 'misconfigure', setting: 'dataPermissions' });
    expect(log()).toContain('Cannot write to data directory');
    const laterLog = followLog(follower);
    const started = promisify(execFile)(pathOf(follower, 'bin/shell'), ['zkServer.sh', 'start-foreground']);
    await expect(started).rejects.toMatchObject({ code: 3 });
    expect(laterLog()).toContain('Cannot write to data directory');
    await expect.poll(() => supervisor.view().members[follower - 1]?.process.kind).toBe('crashed');
    unwrap(await supervisor.faults.heal(id));
    expect(modeOfDatabase()).toBe(before);
  });

  it('a request above jute.maxbuffer closes its connection, and the publisher reports that', async () => {
    const { follower } = roles();
    const client = await connect(follower);
    const status = async () => {
      const read = await client.getData('/routes/status');
      return read.ok ? Buffer.from(read.value.data).toString() : null;
    };
    unwrap(await client.create({ path: '/flag', data: Buffer.from('on') }));
    const log = followLog(follower);
    const load = { kind: 'load', mode: 'publish', path: '/routes', flag: '/flag', sizeBytes: 1_200_000 };
    const { id } = await inject(follower, load);
    await expect.poll(log).toMatch(/Len error.* 1200\d{3}/);
    await expect.poll(status).toContain('failed on 1 of 1 servers');
    unwrap(await client.setData({ path: '/flag', data: Buffer.from('off') }));
    await expect.poll(status).toBe('ok');
    unwrap(await supervisor.faults.heal(id));
    expect(unwrap(await client.exists('/routes'))).toBeNull();
  });

  it('a growing tree exhausts a small heap', async () => {
    const { leader, follower } = roles();
    await inject(follower, { kind: 'misconfigure', setting: 'heapSize' });
    await expect.poll(() => modeOf(follower)).toBe('follower');
    const log = followLog(follower);
    await inject(leader, { kind: 'load', mode: 'growTree', sizeBytes: 700_000, perSecond: 10 });
    await expect.poll(log).toContain('OutOfMemoryError: Java heap space');
  });
});
