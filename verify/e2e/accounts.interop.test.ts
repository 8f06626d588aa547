/** The account of a failure on real ensembles, compared with what the test's own clients did. */

import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, onTestFinished } from 'vitest';
import { engineNames } from '#api/engine/engines.ts';
import { faultRequest } from '#api/faults/faults.ts';
import { repositoryRoot } from '#build/make.js';
import { createZkClient } from '#client/client.ts';
import { measureCatchUp } from '../repair-runs/compare-catch-up.ts';
import { createZnode, readEnsemble, sendCommand, waitForHealth } from './testing/instance-console.ts';
import { MusterHome, type StartedInstance } from './testing/muster-process.ts';
import { isZooKeeperMissing } from './testing/zookeeper-ensemble.ts';

const patiently = { timeout: 90_000, interval: 200 };
let home: MusterHome;
beforeEach(() => {
  home = new MusterHome({ program: join(repositoryRoot, 'dist/node/muster.js') });
});
afterEach(() => home.cleanUp());

const explain = async () => String((await home.run(['explain', '--all'])).stdout);

async function connect(instance: StartedInstance) {
  const client = createZkClient({
    servers: (await readEnsemble(instance)).connect,
    requestTimeoutMs: 30_000,
    sessionTimeoutMs: 30_000,
  });
  onTestFinished(() => client.close());
  return client;
}

/** Stops a follower, writes 12 znodes without it, and returns the members that have them. */
async function writeWithoutFollower(instance: StartedInstance) {
  await createZnode(instance, '/app');
  const { members, leader } = await readEnsemble(instance);
  const follower = members.find(({ id }) => id !== leader)?.id ?? 0;
  await expect
    .poll(
      async () => new Set((await readEnsemble(instance)).members.map(({ report }) => report?.zxid)).size,
      patiently,
    )
    .toBe(1);
  await sendCommand(instance, 'member.stop', { member: follower });
  const client = await connect(instance);
  for (let i = 0; i < 12; i += 1)
    expect(await client.create({ path: `/app/${i}` })).toMatchObject({ ok: true });
  await client.close();
  return { follower, others: members.filter(({ id }) => id !== follower) };
}

async function loseMajority(instance: StartedInstance, folder: string): Promise<void> {
  for (const { id, dataFolder } of (await writeWithoutFollower(instance)).others) {
    await sendCommand(instance, 'member.kill', { member: id });
    rmSync(join(dataFolder, folder), { recursive: true });
  }
}

async function forceRecovery(instance: StartedInstance): Promise<void> {
  const next = () => sendCommand(instance, 'recovery.next', {});
  await expect.poll(next, patiently).toMatchObject({ kind: 'recover' });
  for (const { name, input } of (await next())?.calls ?? [])
    await sendCommand(instance, name as 'recovery.run', input as never);
}

for (const engine of engineNames) {
  const test = it.skipIf(engine === 'zookeeper' && isZooKeeperMissing);
  const options = { tags: engine === 'raft' ? [] : ['exhaustive'] };

  test(`counts the writes that a forced recovery loses on ${engine}`, options, async () => {
    const instance = await home.up('--engine', engine);
    await loseMajority(instance, engine === 'zookeeper' ? 'version-2' : '');
    await forceRecovery(instance);
    await expect.poll(explain, patiently).toContain('Data     12 acknowledged writes were lost, in /app.');
    expect(await (await connect(instance)).getChildren('/app')).toMatchObject({ value: [] });
  });

  test(`counts the entries that an isolated leader discards on ${engine}`, options, async () => {
    // Otherwise the leader could step down before the writes reach it. ZooKeeper's waits for syncLimit.
    const keepLeading = engine === 'zookeeper' ? [] : ['--check-quorum', 'off'];
    const instance = await home.up('--engine', engine, ...keepLeading);
    const { members, leader } = await readEnsemble(instance);
    const member = leader ?? 0;
    const client = createZkClient({
      servers: `127.0.0.1:${members.find(({ id }) => id === member)?.clientPort}`,
    });
    onTestFinished(() => client.close());
    await client.create({ path: '/app' });
    await sendCommand(
      instance,
      'fault.inject',
      faultRequest.parse({ fault: { kind: 'partition' }, target: `${member}` }),
    );
    await Promise.all([1, 2, 3, 4, 5].map((i) => client.create({ path: `/app/${i}` })));
    await expect.poll(explain, patiently).toMatch(/was elected/);
    const entries = async () =>
      (await sendCommand(instance, 'log.read', { member, from: null, count: 100 })).entries.map(
        ({ index, path, timeMs }) => `${index} ${path} ${timeMs}`,
      );
    const before = await entries();
    await sendCommand(instance, 'heal', {});
    const accounts = () => sendCommand(instance, 'account.list', { run: null });
    await expect.poll(async () => (await accounts()).at(-1)?.account.isChanging, patiently).toBe(false);
    const after = await entries();
    const discarded = (await accounts())
      .at(-1)
      ?.account.data.find((it) => it.kind === 'discarded' && it.member === member);
    expect(discarded?.count).toBeGreaterThan(0);
    expect(discarded?.count).toBe(before.filter((entry) => !after.includes(entry)).length);
  });

  test(
    `counts missed entries and deleted znodes, and prints a working restore on ${engine}`,
    options,
    async () => {
      const instance = await home.up('--engine', engine);
      const { follower: member } = await writeWithoutFollower(instance);
      const compare = await measureCatchUp((name, input) => sendCommand(instance, name, input), member);
      await sendCommand(instance, 'member.start', { member });
      await waitForHealth(instance, 'healthy');
      await expect.poll(async () => compare?.(), patiently).toMatch(/missed 1\d entries/);

      const fault = { kind: 'load', mode: 'deleteTree', path: '/app' };
      await sendCommand(instance, 'fault.inject', faultRequest.parse({ fault, target: 'all' }));
      await expect.poll(explain, patiently).toMatch(/deleted 13 znodes in \/app\.\n.*To restore/);
      const [command = ''] = /backup restore .*/.exec(await explain()) ?? [];
      expect(await home.run(command.split(' '))).toMatchObject({ code: 0 });
      expect(await (await connect(instance)).exists('/app')).toMatchObject({ value: { numChildren: 12 } });
      expect(await home.run(['explain', '99'])).toMatchObject({ code: 1 });
    },
  );
}

it.skipIf(isZooKeeperMissing)(
  'does not start ZooKeeper servers without data when it is reopened',
  { tags: ['exhaustive'] },
  async () => {
    const flags = ['--engine', 'zookeeper', '--data', join(home.folder, 'data')];
    const first = await home.up(...flags);
    await loseMajority(first, 'version-2');
    first.child.kill('SIGTERM');
    await first.ended;
    const started = await home.start('up', '--json', '--no-open', ...flags);
    const instance = { ...started, ready: JSON.parse(started.line) };
    expect((await readEnsemble(instance)).members.filter(({ process }) => 'pid' in process)).toEqual([]);
    await forceRecovery(instance);
    expect(await explain()).toContain('Writes that Muster has no record of may be lost');
  },
);

it.skipIf(isZooKeeperMissing)(
  'reopens ZooKeeper servers that were killed while they wrote a snapshot',
  async () => {
    const flags = ['--engine', 'zookeeper', '--data', join(home.folder, 'data')];
    const first = await home.up(...flags);
    const { follower } = await writeWithoutFollower(first);
    const { members } = await readEnsemble(first);
    first.child.kill('SIGTERM');
    await first.ended;
    for (const { id, dataFolder } of members) {
      const folder = join(dataFolder, 'version-2');
      const complete = readdirSync(folder).find((name) => name.startsWith('snapshot.')) ?? '';
      const logged = readdirSync(folder).find((name) => name.startsWith('log.')) ?? '';
      // The follower was receiving a snapshot that is ahead of its log.
      const zxid = Number.parseInt(logged.slice('log.'.length), 16) + (id === follower ? 10 : 1);
      writeFileSync(
        join(folder, `snapshot.${zxid.toString(16)}`),
        readFileSync(join(folder, complete)).subarray(0, 100),
      );
    }
    const second = await home.up(...flags);
    await waitForHealth(second, 'healthy');
    expect(await (await connect(second)).getChildren('/app')).toMatchObject({ value: { length: 12 } });
  },
);
