/** Backs up three Apache servers while a client writes, and recovers them after the loss of all their data. */

import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { repositoryRoot } from '#build/make.js';
import {
  type ApacheEnsemble,
  type ApacheServer,
  findApache,
  startApacheEnsemble,
} from '#client/testing/apache.ts';
import { expectSuccess } from '#client/testing/outcomes.ts';
import { fourLetterWord } from '#client/testing/real-server.ts';
import { backUpHosts } from '#features/production/outage/backups/worker/take-backup.ts';
import type { Host } from '#features/production/outage/hosts/host.ts';
import { testHosts } from '#features/production/outage/hosts/testing/test-hosts.ts';
import { connectTo, readTree } from '#features/shared/copies/testing/record-outage.ts';
import { loadBackup } from '#features/shared/tree-files/worker/stored-tree.ts';
import { MusterHome } from '#verify/e2e/testing/muster-process.ts';
import { listDataFiles } from '#zookeeper-files/input/data-files.ts';

let home: MusterHome;
let apache: ApacheEnsemble;
const acknowledged: string[] = [];

const sourceOf = ({ dataFolder }: ApacheServer) => `local://${join(dataFolder, '../../zoo.cfg')}`;
const folder = () => join(home.folder, 'out');

async function muster(...words: string[]) {
  const { code, stdout, stderr } = await home.run([...words, '--json']);
  return { code, stderr, ...JSON.parse(String(stdout)) };
}

const take = (servers = apache.servers) =>
  muster('backup', 'take', ...servers.map(sourceOf), '--folder', folder(), '--keep', '2');

const leaderOf = (servers = apache.servers): Promise<ApacheServer> =>
  vi.waitFor(
    async () => {
      const answers = await Promise.all(servers.map(({ clientPort }) => fourLetterWord(clientPort, 'srvr')));
      for (const answer of answers) expect(answer).toContain('Mode: ');
      return (
        servers[answers.findIndex((answer) => answer.includes('Mode: leader'))] ?? expect.fail('no leader')
      );
    },
    { timeout: 90_000, interval: 250 },
  );

/** Takes a backup while a client writes, and looks in it for each write that was acknowledged before. */
async function expectEarlierWrites<Taken extends { backup: { file: string } }>(
  backUp: () => Promise<Taken>,
  through = apache.servers,
): Promise<Taken> {
  const client = connectTo(...through);
  const create = () =>
    client.create({ path: '/w-', mode: 'persistentSequential', data: Buffer.from(`${acknowledged.length}`) });
  for (let count = 0; count < 120; count += 1) acknowledged.push(await expectSuccess(create()));
  const expected = [...acknowledged];
  const timer = setInterval(create, 50);
  const taken = await backUp().finally(() => clearInterval(timer));
  await client.close();
  expect(taken).toHaveProperty('backup.file');
  const { imported, title } = await loadBackup(taken.backup.file);
  expect(title.incomplete).toBeUndefined();
  expect(expected.filter((path) => imported.tree.get(path) === undefined)).toEqual([]);
  return taken;
}

/** Runs `event` after the servers have reported their state, and before the first of them is read. */
async function takeDuring(event: () => Promise<void>) {
  let happened: Promise<void> | undefined;
  const hosts = (await testHosts(apache.servers.map(sourceOf))).map(
    (host): Host => ({
      ...host,
      async collect(request) {
        if (request.withData) happened ??= event();
        await happened;
        return host.collect(request);
      },
    }),
  );
  const request = {
    sources: [],
    connection: null,
    sudo: false,
    home: join(home.folder, 'other'),
    folder: null,
    keep: 1,
  };
  const taken = await backUpHosts(hosts, request, {
    signal: new AbortController().signal,
    onProgress: () => undefined,
  });
  return taken.ok ? taken.value : expect.fail(String(taken.error.what));
}

describe.skipIf(!findApache().ok)(
  'backups of Apache ZooKeeper',
  { timeout: 400_000, tags: ['linux'] },
  () => {
    beforeAll(async () => {
      home = new MusterHome({ program: join(repositoryRoot, 'dist/node/muster.js') });
      const configuration = ['preAllocSize=64', 'snapCount=60', 'syncLimit=100'];
      apache = await startApacheEnsemble({ members: 3, tickMs: 2_000, configuration });
    }, 120_000);
    afterAll(() => Promise.all([apache?.close(), home.cleanUp()]));

    it('has every earlier write while a purge keeps only the last snapshots', async () => {
      const purge = setInterval(() => {
        for (const { dataFolder } of apache.servers) {
          const snapshots = listDataFiles(dataFolder, 'snapshot');
          const logs = listDataFiles(dataFolder, 'log').filter(
            ({ zxid }) => zxid <= (snapshots.at(-3)?.zxid ?? 0),
          );
          for (const { path } of [...snapshots.slice(0, -3), ...logs.slice(0, -1)]) rmSync(path);
        }
      }, 20);
      const taken = await expectEarlierWrites(take).finally(() => clearInterval(purge));
      expect(taken).toMatchObject({ code: 0, digest: 'matches' });
    });

    it('confirms the backup of one named follower with a session', async () => {
      const leader = await leaderOf();
      const named = apache.servers.filter((it) => it !== leader).slice(0, 1);
      expect(await expectEarlierWrites(() => take(named))).toMatchObject({ code: 0, mode: 'follower' });
    });

    it('has every earlier write although a follower lacks them', { tags: ['exhaustive'] }, async () => {
      const leader = await leaderOf();
      const pid = Number(apache.servers.find((it) => it !== leader)?.pid);
      process.kill(pid, 'SIGSTOP');
      await expectEarlierWrites(take, [leader]).finally(() => process.kill(pid, 'SIGCONT'));
    });

    it('has every earlier write although the leader changes', async () => {
      const leader = await leaderOf();
      const others = apache.servers.filter((it) => it !== leader);
      await expectEarlierWrites(
        () => takeDuring(() => leader.kill().then(async () => void (await leaderOf(others)))),
        others,
      );
      await leader.start();
    });

    it('recovers every znode after the loss of all three disks', async () => {
      const read = async (server: ApacheServer) => {
        const client = connectTo(server);
        return readTree(client).finally(() => client.close());
      };
      const expected = await read(await leaderOf());
      const [good, damaged] = [await take(), await take()];
      writeFileSync(damaged.backup.file, readFileSync(damaged.backup.file).subarray(0, -9));
      await Promise.all(apache.servers.map((server) => server.kill()));
      for (const { dataFolder } of apache.servers) rmSync(dataFolder, { recursive: true });
      const recover = (...words: string[]) =>
        muster('recover', ...apache.servers.map(sourceOf), '--yes', ...words);
      expect(await recover('--ignore-backups')).toMatchObject({ outcome: 'blocked', confirm: null });
      const offer = await recover();
      expect(offer).toMatchObject({
        code: 1,
        outcome: 'blocked',
        stderr: expect.stringContaining(damaged.backup.file),
      });
      expect(String(offer.summary)).toContain(good.backup.file);
      // Muster knows no command that starts these servers.
      expect(await recover('--confirm', offer.confirm)).toMatchObject({ outcome: 'waiting' });
      await Promise.all(apache.servers.map((server) => server.start()));
      expect(await recover()).toMatchObject({ code: 0, outcome: 'verified' });
      for (const server of apache.servers) expect(await read(server)).toEqual(expected);
    });
  },
);
