/** Each supported fault on real ZooKeeper servers. The evidence comes from the servers: `srvr`, logs and clients. */
import { cpSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { createZkClient } from '#client/client.ts';
import { fourLetterWord } from '#client/testing/real-server.ts';
import { eventually, exists, pidOf, processOf } from '#control/supervisor/testing/test-ensemble.ts';
import { isZooKeeperMissing } from '../testing/zookeeper-ensemble.ts';
import {
  clients,
  connect,
  ensembles,
  findings,
  followLog,
  hashFiles,
  inject,
  modeOf,
  pathOf,
  portOf,
  roles,
  startEnsemble,
  stopFollower,
  supervisor,
  unwrap,
  write,
} from '../testing/zookeeper-faults.ts';

describe.skipIf(isZooKeeperMissing)('faults on ZooKeeper', () => {
  async function startWithZnodes(): Promise<void> {
    await startEnsemble();
    const client = await connect(1);
    for (const path of ['/scratch', '/kept']) unwrap(await client.create({ path }));
  }
  beforeAll(startWithZnodes);
  afterAll(() => ensembles.cleanUp());

  // After every fault, all servers serve the data again.
  afterEach(async () => {
    unwrap(await supervisor.faults.healAll());
    for (const { id, process } of supervisor.view().members)
      if (process.kind !== 'up') unwrap(await supervisor.operate(id, 'start'));
    await expect
      .poll(async () => (await Promise.all([1, 2, 3].map(modeOf))).sort())
      .toEqual(['follower', 'follower', 'leader']);
    for (const id of [1, 2, 3]) expect(unwrap(await (await connect(id)).exists('/kept'))).not.toBeNull();
    await Promise.all(clients.splice(0).map((client) => client.close()));
    await expect.poll(() => modeOf(roles().leader)).toBe('leader');
  });

  it.each(['kill', 'stop'])('%s ends the leader’s JVM, and another server leads', async (kind) => {
    const { leader, follower, other } = roles();
    const pid = pidOf(supervisor.view(), leader);
    await inject(leader, { kind });
    expect(exists(pid)).toBe(false);
    await expect.poll(() => Promise.all([follower, other].map(modeOf))).toContain('leader');
  });

  it('pause keeps a server from responding until it is healed', async () => {
    const { follower, other } = roles();
    const client = await connect(follower);
    const otherClient = await connect(other);
    const { id } = await inject(follower, { kind: 'pause' });
    const read = client.exists('/');
    for (let count = 0; count < 20; count += 1) await write(otherClient);
    expect(await Promise.race([read, 'no response'])).toBe('no response');
    unwrap(await supervisor.faults.heal(id));
    unwrap(await read);
  });

  it('partition makes the majority elect a leader, while the isolated server serves nothing', async () => {
    const { leader, follower, other } = roles();
    await inject(leader, { kind: 'partition' });
    await expect.poll(() => Promise.all([follower, other].map(modeOf))).toContain('leader');
    await expect.poll(() => modeOf(leader)).toBeNull();
    await expect.poll(findings).toContain('partitioned');
    await write(await connect(follower));
  });

  it.each([
    [{ kind: 'oneWayPartition', direction: 'to' }, 'linkCut'],
    [{ kind: 'partialPartition' }, 'linkDown'],
    [{ kind: 'breakConnections', mode: 'halfOpen' }, 'linkDown'],
  ])('%o withholds a write from a follower until it is healed', async (fault, finding) => {
    const { leader, follower } = roles();
    const writer = await connect(leader);
    const reader = await connect(follower);
    const { id } = await inject(follower, { ...fault, peers: String(leader) });
    const path = unwrap(await writer.create({ path: `/${fault.kind}` }));
    expect(unwrap(await reader.exists(path))).toBeNull();
    await expect.poll(findings).toContain(finding);
    unwrap(await supervisor.faults.heal(id));
    await expect.poll(async () => unwrap(await reader.exists(path))).not.toBeNull();
  });

  it('delayLinks, throttleLinks and unreliableLinks slow down writes until the links are repaired', {
    tags: ['exhaustive'],
  }, async () => {
    const { follower } = roles();
    const client = await connect(follower);
    const repair = async () =>
      expect(
        unwrap(await supervisor.faults.repair({ component: 'links', member: follower })).mended,
      ).toHaveLength(1);
    await inject(follower, { kind: 'delayLinks', delayMs: 200 });
    expect(await write(client)).toBeGreaterThan(400);
    await expect.poll(findings).toContain('linkSlow');
    await repair();
    await inject(follower, { kind: 'throttleLinks', bytesPerSecond: 100_000 });
    expect(await write(client, 50_000)).toBeGreaterThan(1_000);
    await repair();
    await inject(follower, { kind: 'unreliableLinks', loss: 0.15 });
    await expect.poll(() => write(client)).toBeGreaterThan(200);
    await expect.poll(findings).toContain('linkLossy');
    await repair();
    await expect.poll(() => write(client, 50_000)).toBeLessThan(200);
  });

  it('breakConnections resets the connection to the leader', async () => {
    const { follower } = roles();
    const log = followLog(follower);
    await inject(follower, { kind: 'breakConnections', everyMs: 200 });
    await expect
      .poll(log)
      .toMatch(/Exception when following the leader\s+java.net.SocketException: Connection reset/);
  });

  it('clientLinks lets the server expire a session', { tags: ['exhaustive'] }, async () => {
    const { leader, follower } = roles();
    const owner = createZkClient({ servers: `127.0.0.1:${portOf(follower)}`, sessionTimeoutMs: 4_000 });
    clients.push(owner);
    const path = unwrap(await owner.create({ path: '/owner', mode: 'ephemeral' }));
    await inject(follower, { kind: 'clientLinks', mode: 'cut', clients: 1 });
    const observer = await connect(leader);
    await expect.poll(async () => unwrap(await observer.exists(path))).toBeNull();
    expect(await modeOf(follower)).toBe('follower');
  });

  it('load writes znodes of the given size and deletes them when healed', async () => {
    const client = await connect(1);
    const { id } = await inject(1, {
      kind: 'load',
      mode: 'largeZnodes',
      sizeBytes: 4_321,
      clients: 1,
      perSecond: 20,
    });
    await expect.poll(async () => unwrap(await client.exists('/muster-load/blob-1'))?.dataLength).toBe(4_321);
    unwrap(await supervisor.faults.heal(id));
    unwrap(await client.sync('/'));
    expect(unwrap(await client.exists('/muster-load'))).toBeNull();
  });

  it('a load that holds connections exhausts a lowered maxClientCnxns', {
    tags: ['exhaustive'],
  }, async () => {
    const { follower } = roles();
    const log = followLog(follower);
    await inject(follower, { kind: 'misconfigure', setting: 'property', name: 'maxClientCnxns', value: 8 });
    await inject(follower, { kind: 'load', mode: 'holdConnections', clients: 10 });
    await expect.poll(log).toContain('Too many connections from /127.0.0.1 - max is 8');
  });

  it.each([
    [{ kind: 'flipBits', part: 'log' }, 'CRC check failed'],
    [{ kind: 'flipBits', part: 'recordLength' }, 'Unreasonable length = -'],
    [{ kind: 'flipBits', part: 'currentEpoch' }, 'is older than the last zxid'],
    [{ kind: 'flipBits', part: 'acceptedEpoch' }, 'is less than the current epoch'],
    [{ kind: 'deleteFiles', files: 'snapshots' }, 'No snapshot found, but there are log entries'],
    [{ kind: 'deleteFiles', files: 'directory' }, 'myid file is missing'],
    [{ kind: 'misconfigure', setting: 'dataFolder' }, 'myid file is missing'],
    [{ kind: 'misconfigure', setting: 'memberId', value: 9 }, 'My id 9 not in the peer list'],
  ])(
    '%o keeps the server from starting, and the undo restores every byte',
    { tags: ['exhaustive'] },
    async (fault, error) => {
      const id = await stopFollower();
      const before = hashFiles(id);
      const log = followLog(id);
      const record = await inject(id, fault);
      expect((await supervisor.operate(id, 'start')).ok).toBe(false);
      expect(log()).toContain(error);
      // Healing starts a server that crashed during a configuration fault, which changes its data files.
      const comparable = (hashes: typeof before) =>
        fault.kind === 'misconfigure' ? [hashes['zoo.cfg'], hashes['myid']] : hashes;
      unwrap(await supervisor.faults.heal(record.id));
      expect(comparable(hashFiles(id))).toEqual(comparable(before));
      if (processOf(supervisor.view(), id).kind !== 'up') unwrap(await supervisor.operate(id, 'start'));
    },
  );

  it('restores a torn log, a corrupt snapshot and deleted files byte for byte', async () => {
    const id = await stopFollower();
    const before = hashFiles(id);
    for (const fault of [
      { kind: 'tornWrite' },
      { kind: 'flipBits', part: 'newestSnapshot' },
      { kind: 'deleteFiles', files: 'newestLog' },
      { kind: 'deleteFiles', files: 'database' },
    ]) {
      const record = await inject(id, fault);
      expect(hashFiles(id)).not.toEqual(before);
      unwrap(await supervisor.faults.heal(record.id));
      expect(hashFiles(id)).toEqual(before);
    }
  });

  it('tornWrite loses the last transaction, which the leader sends again', {
    tags: ['exhaustive'],
  }, async () => {
    const id = await stopFollower();
    const zxidOf = (text: string, pattern: RegExp) => BigInt(pattern.exec(text)?.[1] ?? 'no zxid');
    const last = zxidOf(await fourLetterWord(portOf(roles().leader), 'srvr'), /Zxid: (0x\w+)/);
    const log = followLog(id);
    await inject(id, { kind: 'tornWrite' });
    unwrap(await supervisor.operate(id, 'start'));
    await expect.poll(log).toContain('Getting a diff from the leader');
    expect(zxidOf(log(), /proposed zxid=(0x\w+)/)).toBeLessThan(last);
  });

  it('a server without version-2 gets a snapshot from the leader, and the old files are archived', async () => {
    const { follower } = roles();
    const log = followLog(follower);
    await inject(follower, { kind: 'deleteFiles', files: 'database' });
    await expect.poll(log).toContain('Getting a snapshot from leader');
    await eventually('the fault ends', () => supervisor.faults.list().at(-1)?.state === 'healed');
    const archived = readdirSync(join(supervisor.dataFolder, 'archive'), {
      recursive: true,
      encoding: 'utf8',
    });
    expect(archived.some((file) => file.endsWith('currentEpoch'))).toBe(true);
  });

  for (const { what, evidence, tags } of [
    { what: 'peerAddresses', evidence: /Cannot open channel to \d/, tags: [] },
    { what: 'memberId', evidence: /Address already in use/, tags: ['exhaustive'] },
    { what: 'serverList', evidence: /LEADING/, tags: ['exhaustive'] },
  ])
    it(`the misconfiguration ${what} takes effect until the configuration is repaired`, {
      tags,
    }, async () => {
      const { follower } = roles();
      const files = () =>
        ['conf/zoo.cfg', 'conf/java.env', 'data/myid'].map((file) =>
          readFileSync(pathOf(follower, file), 'utf8'),
        );
      const before = files();
      const log = followLog(follower);
      await inject(follower, { kind: 'misconfigure', setting: what });
      await expect.poll(log).toMatch(evidence);
      expect(
        unwrap(await supervisor.faults.repair({ component: 'configuration', member: follower })).mended,
      ).toHaveLength(1);
      expect(files()).toEqual(before);
    });

  it('a second leader rejoins after healing, without the writes of its own epoch', {
    tags: ['exhaustive'],
  }, async () => {
    const { leader, follower } = roles();
    const { id } = await inject(follower, { kind: 'misconfigure', setting: 'serverList' });
    await expect.poll(() => modeOf(follower)).toBe('leader');
    unwrap(await (await connect(follower)).create({ path: '/second-leader' }));
    unwrap(await (await connect(leader)).create({ path: '/first-leader' }));
    unwrap(await supervisor.faults.heal(id));
    const children = unwrap(await (await connect(follower)).getChildren('/'));
    expect(children.filter((name) => name.endsWith('-leader'))).toEqual(['first-leader']);
  });

  it('a lowered jute.maxbuffer keeps a follower from reading a large proposal', {
    tags: ['exhaustive'],
  }, async () => {
    const { leader, follower } = roles();
    const before = hashFiles(follower)['java.env'];
    const log = followLog(follower);
    const { id } = await inject(follower, {
      kind: 'misconfigure',
      setting: 'systemProperty',
      name: 'jute.maxbuffer',
      value: 200_000,
    });
    await write(await connect(leader), 500_000);
    await expect.poll(log).toContain('Unreasonable length');
    unwrap(await supervisor.faults.heal(id));
    expect(hashFiles(follower)['java.env']).toBe(before);
  });

  it('undoes file and configuration faults that a killed supervisor left', async () => {
    // The earlier tests can leave damaged files, and a reopened ensemble does not start a server that has one.
    await supervisor.close();
    await startWithZnodes();
    const id = await stopFollower();
    const before = hashFiles(id);
    await inject(id, { kind: 'flipBits' });
    await inject(id, { kind: 'misconfigure', setting: 'memberId', value: 9 });
    // Once no server runs, a copy of the folder equals what SIGKILL would leave.
    for (const other of [1, 2, 3].filter((member) => member !== id))
      unwrap(await supervisor.operate(other, 'kill'));
    const dataFolder = ensembles.folder();
    cpSync(supervisor.dataFolder, dataFolder, {
      recursive: true,
      filter: (path) => !path.endsWith('.lock'),
    });
    await supervisor.close();
    await startEnsemble({ dataFolder });
    expect(processOf(supervisor.view(), id).kind).toBe('up');
    const logs = Object.entries(before).filter(([name]) => /^(log\.|myid)/.test(name));
    expect(hashFiles(id)).toMatchObject(Object.fromEntries(logs));
  });
});
