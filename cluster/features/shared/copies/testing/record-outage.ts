/** Takes a real ensemble through the stages of a `Recording`, with snapshots that are written under load. */
import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, vi } from 'vitest';
import { childPathOf } from '#base/path.ts';
import { createPart, createZkClient, openAcl, type ZkClient } from '#client/client.ts';
import { type ApacheOptions, type ApacheServer, prepareApacheEnsemble } from '#client/testing/apache.ts';
import { expectSuccess, text } from '#client/testing/outcomes.ts';
import { fourLetterWord } from '#client/testing/real-server.ts';
import {
  type Files,
  type FlatTree,
  flatZnode,
  isServerLocal,
  type Recording,
  writeFiles,
} from './recording.ts';

export type Release = Pick<ApacheOptions, 'classPath' | 'isLegacy'>;

const waiting = { timeout: 90_000, interval: 200 };

export function prepareServers(release: Release) {
  const properties = ['snapCount=80', 'preAllocSize=8', 'extendedTypesEnabled=true', 'forceSync=no'];
  return prepareApacheEnsemble({
    members: 3,
    tickMs: 2_000,
    configuration: ['maxSessionTimeout=600000'],
    systemProperties: [
      ...properties.map((name) => `zookeeper.${name}`),
      'znode.container.checkIntervalMs=3600000',
    ],
    ...release,
  });
}

export function connectTo(...servers: readonly ApacheServer[]): ZkClient {
  const addresses = servers.map(({ clientPort }) => `127.0.0.1:${clientPort}`).join();
  return createZkClient({ servers: addresses, sessionTimeoutMs: 600_000, requestTimeoutMs: 60_000 });
}

export async function readTree(client: ZkClient): Promise<FlatTree> {
  const tree: Record<string, FlatTree[string]> = {};
  const read = async (path: string): Promise<void> => {
    const { data, stat } = await expectSuccess(client.getData(path));
    const { acl } = await expectSuccess(client.getAcl(path));
    if (!isServerLocal(path)) tree[path] = flatZnode(data, acl, stat);
    await Promise.all(
      (await expectSuccess(client.getChildren(path))).map((name) => read(childPathOf(path, name))),
    );
  };
  await vi.waitFor(() => expectSuccess(client.sync('/')), waiting);
  await read('/');
  return tree;
}

export function filesOf({ dataFolder }: ApacheServer): Files {
  return Object.fromEntries(
    readdirSync(dataFolder).map((name) => [name, readFileSync(join(dataFolder, name))]),
  );
}

export function replaceFiles({ dataFolder }: ApacheServer, files?: Files): void {
  rmSync(dataFolder, { recursive: true, force: true });
  writeFiles(dataFolder, files);
}

/** Every value is unique. Some requests fail on purpose, because ZooKeeper logs those too. */
async function write(client: ZkClient, name: string, { isLegacy }: Release): Promise<void> {
  let count = 0;
  const value = () => text(`${name} ${++count}`);
  const root = `/${name}`;
  const quota = `/zookeeper/quota${root}`;
  const requests = [
    ...['/shared', root, quota].map((path) => client.create({ path, data: value() })),
    client.create({ path: `${quota}/zookeeper_limits`, data: text('count=1000,bytes=-1') }),
    client.create({ path: `${quota}/zookeeper_stats`, data: text('count=0,bytes=0') }),
    client.create({ path: `${root}/box`, mode: isLegacy ? 'persistent' : 'container' }),
    client.create({
      path: `${root}/ttl`,
      mode: isLegacy ? 'persistent' : { ttlMs: 1e12, isSequential: false },
    }),
    ...Array.from({ length: 12 }).flatMap((_, round) => {
      const path = `/shared/n${round % 5}`;
      const acl = [...openAcl, { permissions: 1, scheme: 'ip', id: `127.0.0.${round + 1}` }];
      return [
        client.create({ path, data: value() }),
        client.create({
          path: `${root}/box/s-`,
          data: value(),
          mode: round % 4 ? 'persistentSequential' : 'ephemeralSequential',
        }),
        client.setData({ path, data: value() }),
        round % 3 ? client.setAcl({ path, acl }) : client.delete({ path }),
        client.multi([
          createPart({ path: `${root}/m${round}`, data: value(), acl }),
          { kind: 'setData', path, data: value(), version: -1 },
        ]),
      ];
    }),
  ];
  await Promise.all(requests);
  await expectSuccess(client.setData({ path: root, data: value() }));
}

export async function recordOutage(release: Release): Promise<Recording> {
  const ensemble = await prepareServers(release);
  const clients: ZkClient[] = [];
  const start = (...servers: ApacheServer[]) => Promise.all(servers.map((server) => server.start()));
  const killAll = () => Promise.all(ensemble.servers.map((server) => server.kill()));
  const load = async (server: ApacheServer, name: string) => {
    const [kept, closed] = [connectTo(server), connectTo(server)];
    clients.push(kept);
    await Promise.all([write(kept, name, release), write(closed, `${name}-closed`, release)]);
    await closed.close();
    await expectSuccess(kept.setData({ path: '/shared', data: text(`end of ${name}`) }));
    await untilLogged(
      `end of ${name}`,
      ensemble.servers.filter(({ pid }) => pid !== null),
    );
    return kept;
  };
  // An idle 3.8.0 server was seen not to answer a write. The long sessions send almost no pings.
  const reads = setInterval(() => void clients.at(-1)?.exists('/'), 500);
  try {
    await start(...ensemble.servers);
    const modes = await Promise.all(
      ensemble.servers.map(({ clientPort }) => fourLetterWord(clientPort, 'srvr')),
    );
    const isLeader = (server: ApacheServer) =>
      Number(modes[ensemble.servers.indexOf(server)]?.includes('leader'));
    const servers = ensemble.servers.toSorted((a, b) => isLeader(a) - isLeader(b));
    const [one, two, three] = servers as [ApacheServer, ApacheServer, ApacheServer];
    await load(three, 'first');
    const early = servers.map(filesOf);
    await two.kill();
    await load(three, 'second');
    await start(two);
    const client = await load(three, 'third');
    for (const { pid } of [one, two]) if (pid !== null) process.kill(pid, 'SIGSTOP');
    for (const index of [1, 2, 3]) void client.create({ path: `/uncommitted-${index}` });
    await untilLogged('/uncommitted-3', [three]);
    await killAll();
    const crashed = servers.map(filesOf);
    await start(one, two);
    await load(one, 'fourth');
    await start(three);
    const tree = await readTree(await load(one, 'fifth'));
    await killAll();
    const final = servers.map(filesOf);
    const restart = async (files: readonly Files[], name: string) => {
      for (const [index, server] of [one, two].entries()) replaceFiles(server, files[index]);
      await start(one, two);
      await load(two, name);
      await killAll();
      return [one, two].map(filesOf);
    };
    const staleMajority = await restart(early, 'stale');
    return {
      stages: { early, crashed, final, staleMajority, emptyMajority: await restart([], 'empty') },
      tree,
    };
  } finally {
    clearInterval(reads);
    await ensemble.close();
    // Without servers, closing takes as long as the request timeout.
    for (const client of clients) void client.close();
  }
}

/** Waits until the servers have logged the value. It also waits for the snapshots that are being written. */
function untilLogged(value: string, servers: readonly ApacheServer[]): Promise<void> {
  return vi.waitFor(() => {
    for (const files of servers.map((server) => Object.entries(filesOf(server)))) {
      expect(files.some(([name, bytes]) => name.startsWith('log.') && bytes.includes(value))).toBe(true);
      expect(files.every(([name, bytes]) => !name.startsWith('snapshot.') || bytes.at(-1) === 0x2f)).toBe(
        true,
      );
    }
  }, waiting);
}
