/** Fills a real ensemble, and keeps the data directories of its three servers. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, renameSync, rmSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Scope } from '#base/scope.ts';
import { createZkClient } from '#client/client.ts';
import { type ApacheEnsemble, prepareApacheEnsemble } from '#client/testing/apache.ts';
import { expectSuccess } from '#client/testing/outcomes.ts';
import { readRange } from '#engine/runtime/text-file.ts';
import { listDataFiles } from '#zookeeper-files/input/data-files.ts';

export const parents = 500;
export const childrenEach = 1_000;
export const valueBytes = 100;
const retainedSnapshots = 10;
export const startTimeoutMs = 900_000;

type Client = ReturnType<typeof createZkClient>;

export const serverOptions = (scale: number) =>
  ({ isBenchmark: true, heapMegabytes: Math.max(2_048, Math.ceil(400 * scale)), tickMs: 2_000 }) as const;

export const copiesIn = (folder: string) => ['zk1', 'zk2', 'zk3'].map((name) => join(folder, name));

/** One transaction for each znode. Nothing is purged. */
export function writeGrownCopies(folder: string, scale: number, scope: Scope): Promise<void> {
  return record({ folder, scale, scope, from: null }, async (client) => {
    const create = (path: string) =>
      expectSuccess(client.create({ path, data: Buffer.alloc(valueBytes, path) }));
    for (let parent = 0; parent < parents * scale; parent += 1) {
      await create(`/parent-${parent}`);
      await inParallel((index) => create(`/parent-${parent}/child-${index}`));
    }
  });
}

/** Continues the ensemble in `from` with updates, until each server has ten snapshots of the full tree. */
export function writeRetainedCopies(
  folder: string,
  from: string,
  scale: number,
  scope: Scope,
): Promise<void> {
  return record({ folder, scale, scope, from }, async (client, { servers }) => {
    const counts = () => servers.map(({ dataFolder }) => listDataFiles(dataFolder, 'snapshot').length);
    const wanted = Math.max(...counts()) + retainedSnapshots;
    while (Math.min(...counts()) < wanted)
      await inParallel((index) =>
        expectSuccess(
          client.setData({ path: `/parent-0/child-${index}`, data: Buffer.alloc(valueBytes, 'new') }),
        ),
      );
  });
}

const inParallel = (write: (index: number) => Promise<unknown>) =>
  Promise.all(Array.from({ length: childrenEach }, (_, index) => write(index)));

async function record(
  { folder, scale, scope, from }: { folder: string; scale: number; scope: Scope; from: string | null },
  write: (client: Client, ensemble: ApacheEnsemble) => Promise<void>,
): Promise<void> {
  const configuration = [
    'initLimit=300',
    'syncLimit=300',
    'maxSessionTimeout=600000',
    `snapCount=${from === null ? 100_000 : 4_000}`,
  ];
  const ensemble = await prepareApacheEnsemble({ ...serverOptions(scale), members: 3, configuration });
  scope.add(ensemble.close);
  const { servers } = ensemble;
  for (const [index, { dataFolder }] of servers.entries())
    if (from !== null) execFileSync('cp', ['-R', `${copiesIn(from)[index]}/version-2`, dataFolder]);
  await Promise.all(servers.map((server) => server.start(startTimeoutMs)));
  const timeouts = { sessionTimeoutMs: 600_000, requestTimeoutMs: 600_000 };
  const client = createZkClient({ servers: ensemble.connect, ...timeouts });
  await write(client, ensemble).finally(() => client.close());
  for (const { clientPort, dataFolder } of servers) {
    const reader = createZkClient({ servers: `127.0.0.1:${clientPort}`, ...timeouts });
    await expectSuccess(reader.sync('/')).finally(() => reader.close());
    await untilSnapshotEnds(dataFolder);
  }
  await Promise.all(servers.map((server) => server.stop()));
  const draft = `${folder}.draft`;
  rmSync(draft, { recursive: true, force: true });
  mkdirSync(draft, { recursive: true });
  for (const [index, { dataFolder }] of servers.entries()) {
    if (from !== null) purge(dataFolder);
    execFileSync('mv', [dirname(dataFolder), `${copiesIn(draft)[index]}`]);
  }
  renameSync(draft, folder);
}

async function untilSnapshotEnds(folder: string): Promise<void> {
  for (const deadlineMs = Date.now() + startTimeoutMs; Date.now() < deadlineMs; ) {
    await sleep(500);
    const path = listDataFiles(folder, 'snapshot').at(-1)?.path ?? '';
    if (String(readRange(path, Math.max(0, statSync(path).size - 5), 5)) === '\0\0\0\x01/') return;
  }
  throw new Error(`the last snapshot in ${folder} was not completed`);
}

/** As `autopurge` does. */
function purge(folder: string): void {
  const snapshots = listDataFiles(folder, 'snapshot');
  const oldest = snapshots.at(-retainedSnapshots)?.zxid ?? 0;
  const logs = listDataFiles(folder, 'log').filter(({ zxid }) => zxid <= oldest);
  for (const { path } of [...snapshots.slice(0, -retainedSnapshots), ...logs.slice(0, -1)]) rmSync(path);
}
