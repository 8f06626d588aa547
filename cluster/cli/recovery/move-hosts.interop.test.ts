/** Follows the guide's recipe for new hosts on real servers, and checks where a Curator client then writes. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { decodeUtf8 } from '#base/utf8.ts';
import { repositoryRoot } from '#build/make.js';
import { findApache, startApacheEnsemble, zookeeperJar } from '#client/testing/apache.ts';
import { expectSuccess } from '#client/testing/outcomes.ts';
import { fourLetterWord, quickStartFlags } from '#client/testing/real-server.ts';
import { runningServers } from '#features/production/outage/incident/testing/real-servers.ts';
import { connectTo } from '#features/shared/copies/testing/record-outage.ts';
import { runExternal } from '#verify/e2e/testing/external-program.ts';
import { MusterHome } from '#verify/e2e/testing/muster-process.ts';

const curatorJars = ['curator-framework', 'curator-client', 'guava'].map(
  (name) => `/usr/share/java/${name}.jar`,
);
const portsIn = (text: string) =>
  [...text.matchAll(/:(\d+)(?:,|$)/gm)].map(([, port]) => Number(port)).sort();

it.skipIf(!findApache().ok || !curatorJars.every(existsSync))(
  'restores a backup on new hosts, whose clients stay there',
  { tags: ['linux'], timeout: 600_000 },
  async () => {
    const home = new MusterHome({
      program: join(repositoryRoot, 'dist/node/muster.js'),
      commandTimeoutMs: 400_000,
    });
    onTestFinished(() => home.cleanUp());
    const [old, moved] = await Promise.all([
      startApacheEnsemble({ members: 3, heapMegabytes: 128, tickMs: 2_000 }),
      runningServers({ listsClientPorts: true }),
    ]);
    onTestFinished(old.close);
    const oldClient = connectTo(...old.servers);
    onTestFinished(() => oldClient.close());
    await expectSuccess(oldClient.create({ path: '/orders', data: Buffer.from('paid') }));
    await expectSuccess(oldClient.create({ path: '/broker', data: Buffer.from('1'), mode: 'ephemeral' }));

    const guide = readFileSync(join(repositoryRoot, 'docs/guide/backups.md'), 'utf8');
    const [take = '', restore = ''] =
      /## Move to new hosts.*?```sh\n(.*?)```/s.exec(guide)?.[1]?.split('\n') ?? [];
    const folder = join(home.folder, 'move');
    const wordsOf = (line: string) =>
      line
        .replace(/ssh:\/\/old-(\d)/g, (_, id) => `local://${old.servers[id - 1]?.configurationFile}`)
        .replace(/ssh:\/\/new-(\d)/g, (_, id) => `local://${moved.configurations[id - 1]}`)
        .replace('move/*.gz', () => join(folder, readdirSync(folder).find((it) => it.endsWith('.gz')) ?? ''))
        .replace(/move$/, folder)
        .split(' ')
        .slice(1);
    expect((await home.run(wordsOf(take))).code).toBe(0);
    const choice = String((await home.run([...wordsOf(restore), '--yes'])).stdout);
    const id = /Restore these writes \(recommended.*--confirm (\w+)/.exec(choice)?.[1] ?? expect.fail(choice);
    const { code, stdout } = await home.run([...wordsOf(restore), '--yes', '--confirm', id]);
    expect([code, String(stdout)]).toEqual([0, expect.stringContaining('Verified')]);

    const ports = portsIn(moved.connectString);
    for (const server of [1, 2, 3]) {
      const client = moved.connect(server);
      const list = decodeUtf8((await expectSuccess(client.getData('/zookeeper/config'))).data);
      expect(portsIn(list)).toEqual(ports);
      expect((await expectSuccess(client.getChildren('/'))).toSorted()).toEqual(['orders', 'zookeeper']);
      await client.close();
    }
    const modes = await Promise.all(ports.map((port) => fourLetterWord(port, 'srvr')));
    const leader = ports[modes.findIndex((it) => it.includes('Mode: leader'))];
    const source = join(import.meta.dirname, 'testing/CuratorClient.java');
    const { lines, errors } = await runExternal({
      command: 'java',
      args: [
        ...quickStartFlags,
        '-cp',
        [zookeeperJar, ...curatorJars].join(':'),
        source,
        `127.0.0.1:${leader}`,
      ],
    });
    expect(portsIn(lines.find((it) => it.startsWith('servers ')) ?? ''), errors).toEqual(ports);
    expect(await oldClient.getData('/written-by-curator')).toMatchObject({ error: { code: 'noNode' } });
  },
);
