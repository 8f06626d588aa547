/** The tree that the history shows, compared with what a client has read at that moment. */
import { appendFileSync, cpSync, existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { CommandOutput } from '#api/commands.ts';
import { type EngineName, engineNames } from '#api/engine/engines.ts';
import { faultRequest } from '#api/faults/faults.ts';
import { hexId } from '#base/ids.ts';
import { createSeededRandom } from '#base/seeded-random.ts';
import { repositoryRoot } from '#build/make.js';
import { CopiesBackend } from '#features/production/outage/file-browser/worker/copies-backend.ts';
import { compareCopies, latestState } from '#features/shared/copies/compare-copies.ts';
import { scanPaths } from '#features/shared/copies/scan-copies.ts';
import { openConsole } from './testing/instance-console.ts';
import { MusterHome } from './testing/muster-process.ts';
import { type Moment, RandomWriter, readMoment, type Send } from './testing/tree-moments.ts';
import { isZooKeeperMissing } from './testing/zookeeper-ensemble.ts';

const seed = process.env['TEST_SEED'] ?? '1';
const momentCount = 100;
const patiently = { timeout: 90_000, interval: 100 };
const members = [1, 2, 3];

async function start(engine: EngineName) {
  const home = new MusterHome({ program: join(repositoryRoot, 'dist/node/muster.js') });
  onTestFinished(() => home.cleanUp());
  const data = join(home.folder, 'data');
  const settings = engine === 'zookeeper' ? [] : ['--snapshot-every', '200', '--log-kept', '0'];
  const instance = await home.up('--engine', engine, '--data', data, ...settings);
  const client = await openConsole(instance);
  const send: Send = async (name, input) => {
    const result = await client.command(name, input);
    if (!result.ok) throw new Error(`${name} ${JSON.stringify(input)} failed: ${result.error.what}`);
    return result.value;
  };
  const untilHealthy = () =>
    vi.waitFor(async () => expect((await send('ensemble.read', {})).health.level).toBe('healthy'), patiently);
  // Backups have parts of the log too, and would hide a file that is not retained.
  await send('backup.schedule', { schedule: { everyMs: null, kept: 1 } });
  for (const member of engine === 'zookeeper' ? members : []) {
    await send('serverFile.set', { member, file: 'zoo.cfg', name: 'snapCount', value: '200' });
    appendFileSync(
      join(data, 'members', `${member}`, 'conf', 'java.env'),
      '\nJVMFLAGS="-Dznode.container.checkIntervalMs=500"\n',
    );
    await send('member.restart', { member });
  }
  await untilHealthy();
  return { home, data, send, untilHealthy, connect: instance.ready.connect };
}

/** In any order, so that the history moves in both directions and between its pieces. */
async function expectMoments(send: Send, moments: readonly Moment[]): Promise<void> {
  const random = createSeededRandom(seed).fork('order');
  const order = moments
    .map((moment) => ({ moment, rank: random.below(1_000_000) }))
    .sort((a, b) => a.rank - b.rank);
  for (const { moment } of order) {
    expect(await readMoment(send, moment.zxid), hexId(moment.zxid)).toEqual(moment.tree);
    const { zxid } = await send('history.locate', {
      at: { kind: 'time', timeMs: moment.timeMs },
      isInclusive: true,
    });
    const between = await send('history.changes', {
      path: '/',
      isRecursive: true,
      count: 1,
      after: zxid,
      isOldestFirst: true,
    });
    expect(Number(zxid), 'the moment of its time').toBeLessThanOrEqual(Number(moment.zxid));
    expect(Number(between.changes[0]?.zxid ?? Number.POSITIVE_INFINITY)).toBeGreaterThan(Number(moment.zxid));
  }
}

async function expectMomentsInFiles(folder: string, moments: readonly Moment[]): Promise<void> {
  const options = { paths: [folder], temporaryFolder: `${folder}-temporary`, handlers: {} };
  const scan = await scanPaths([folder], { ...options, onProgress: () => undefined });
  const backend = new CopiesBackend(await compareCopies(scan, latestState), options);
  await expectMoments(async (name, input) => {
    const result = await backend.execute({ name, input });
    if (!result.ok) throw new Error(`${name} failed: ${result.error.what}`);
    return result.value as CommandOutput<typeof name>;
  }, moments);
}

describe.for(engineNames)(`the history on %s, with seed ${seed}`, (engine) => {
  const options = { timeout: 600_000, tags: engine === 'zookeeper' ? [] : ['exhaustive'] };
  it.skipIf(engine === 'zookeeper' && isZooKeeperMissing)(
    'has the tree of 100 moments',
    options,
    async () => {
      const { home, data, send, untilHealthy, connect } = await start(engine);
      const writer = new RandomWriter(connect, createSeededRandom(seed).fork(engine));
      onTestFinished(() => writer.close());
      let copies = join(home.folder, 'before');
      /** A server purges its old files when it starts. */
      const copyFiles = () => {
        for (const id of engine === 'zookeeper' ? members : [])
          cpSync(join(data, 'members', `${id}`, 'data'), join(copies, `zk${id}`), { recursive: true });
      };
      const restart = async (member: number) => {
        copyFiles();
        await send('member.kill', { member });
        await send('member.start', { member });
        await untilHealthy();
      };
      const disturbances: Record<number, () => Promise<unknown>> = {
        15: async () => restart((await send('ensemble.read', {})).leader ?? 1),
        25: async () => {
          const fault = { kind: 'client', mode: 'expire', path: '/' };
          await send(
            'fault.inject',
            faultRequest.parse({ fault, target: hexId(await writer.openSession()) }),
          );
        },
        50: async () => {
          for (const member of members) await restart(member);
        },
        70: async () => {
          copyFiles();
          copies = join(home.folder, 'after');
          // Only the retained files still have that moment.
          const request = {
            backup: null,
            upTo: writer.moments[5]?.zxid ?? '',
            path: '/',
            existing: 'replace',
          } as const;
          const { id } = await send('backup.plan', { ...request, confirm: null });
          await send('backup.restore', { ...request, confirm: id });
          await untilHealthy();
          for (const { name } of (await send('backup.list', {})).backups)
            await send('backup.delete', { backup: name });
        },
        85: async () => restart((await send('ensemble.read', {})).leader ?? 1),
      };
      for (let moment = 0; moment < momentCount; moment += 1) {
        await disturbances[moment]?.();
        await writer.write(25);
        await writer.record();
        // The history also follows while the ensemble is written to.
        if (moment % 10 === 0) await expectMoments(send, writer.moments.slice(-1));
      }
      await expectMoments(send, writer.moments);

      const first = join(data, 'members', '1', 'data', 'log', '000000000001.wal');
      expect(existsSync(first), 'the members have compacted their logs').toBe(false);
      expect(readdirSync(join(data, 'history'))).not.toEqual([]);
      const overview = await vi.waitUntil(async () => {
        const read = await send('history.read', { spanMs: null });
        return !read.isReading && read;
      }, patiently);
      expect(overview).toMatchObject({ isComplete: true, marks: [{ kind: 'restore' }] });
      const operations = new Set<string>();
      for (let before: CommandOutput<'history.changes'>['next'] | undefined; before !== null; ) {
        const page = await send('history.changes', { path: '/', isRecursive: true, count: 500, before });
        for (const { operation, kind, session } of page.changes)
          operations.add(session === null ? `servers ${kind}` : operation);
        before = page.next;
      }
      expect([...operations]).toEqual(
        expect.arrayContaining([
          'create',
          'setData',
          'setAcl',
          'delete',
          'multi',
          'expireSession',
          'servers deleted',
        ]),
      );

      const [early] = writer.moments;
      const time = new Date(early?.timeMs ?? 0).toISOString();
      expect((await home.json('stat', '/', '--up-to', time, '--data', data))['stat']).toEqual(
        early?.tree['/']?.stat,
      );
      if (engine !== 'zookeeper') return;
      copyFiles();
      await expectMomentsInFiles(join(home.folder, 'before'), writer.moments.slice(0, 70));
      await expectMomentsInFiles(copies, writer.moments.slice(70));
    },
  );
});
