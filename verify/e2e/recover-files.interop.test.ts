/**
 * `muster recover --from` with real servers: they write the input, and they start on the result.
 *
 * The result may lack an intact transaction in three cases. If the files do not show where an epoch ended, its last
 * transactions may be listed as missing. If another history follows a gap, the result must warn of that, and the
 * suggested `--before` must keep the committed data. If no log has the `multi` that a 3.4 snapshot is named after, the
 * result may lack its last operations, with a warning.
 */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, assert, describe, expect, it, onTestFinished } from 'vitest';
import { copiesComparison, type RecoveredDirectory, recoveredDirectory } from '#api/outage/data-copies.ts';
import { repositoryRoot } from '#build/make.js';
import { type ApacheServer, findApache, startApacheEnsemble } from '#client/testing/apache.ts';
import { expectSuccess, text } from '#client/testing/outcomes.ts';
import { fetchJars } from '#control/drivers/java/maven.ts';
import { checkSeeds, replayAll } from '#features/shared/copies/testing/check-recovery.ts';
import { damageCopies, transactionsOf } from '#features/shared/copies/testing/damage-copies.ts';
import { partialMulti } from '#features/shared/copies/testing/partial-multi.ts';
import {
  connectTo,
  filesOf,
  prepareServers,
  type Release,
  readTree,
  recordOutage,
  replaceFiles,
} from '#features/shared/copies/testing/record-outage.ts';
import {
  type Files,
  flatten,
  loadRecording,
  type Recording,
  saveRecording,
  storedRecording,
  writeServers,
} from '#features/shared/copies/testing/recording.ts';
import { readServerDirectory } from '#zookeeper-files/tree/server-tree.ts';
import { latestRelease, releases } from '../outage-runs/releases.ts';
import { MusterHome } from './testing/muster-process.ts';

const home = new MusterHome({ program: join(repositoryRoot, 'dist/node/muster.js') });
const firstSeed = Number(process.env['TEST_SEED']);
afterAll(() => home.cleanUp());

/** Confirms the plan if that is required. */
async function recover(servers: readonly (Files | undefined)[], ...options: string[]) {
  const folder = mkdtempSync(join(home.folder, 'case-'));
  const args = [
    'recover',
    '--from',
    writeServers(join(folder, 'in'), servers),
    '--out',
    join(folder, 'out'),
    '--json',
  ];
  const run = async (...more: string[]) =>
    JSON.parse(String((await home.run([...args, ...options, ...more])).stdout));
  const first = await run();
  const result = first.written === null ? await run('--confirm', first.plan.id) : first;
  return { ...copiesComparison.parse(result), ...recoveredDirectory.parse(result.written) };
}

/** Runs the printed commands. */
function install({ folder, steps }: RecoveredDirectory, servers: readonly ApacheServer[]): void {
  for (const { dataFolder } of servers) {
    const variables = { RECOVERED: folder, DATA_DIR: dirname(dataFolder), DATA_LOG_DIR: dirname(dataFolder) };
    for (const { command } of steps)
      if (command !== null) execFileSync('sh', ['-ec', command], { env: { ...process.env, ...variables } });
  }
}

async function treeOn(server: ApacheServer) {
  const client = connectTo(server);
  return readTree(client).finally(() => client.close());
}

const startAll = (servers: readonly ApacheServer[]) => Promise.all(servers.map((server) => server.start()));
const killAll = (servers: readonly ApacheServer[]) => Promise.all(servers.map((server) => server.kill()));

/** Two servers get the result. The third returns with files that have transactions which the result lacks. */
async function checkOnServers(release: Release, recording: Recording, seed: number): Promise<void> {
  const { servers, close } = await prepareServers(release);
  onTestFinished(close);
  const [one, two, three] = servers as [ApacheServer, ApacheServer, ApacheServer];
  const damaged = damageCopies(recording, seed).map(({ files }) => files);
  for (const [index, server] of [one, two].entries()) replaceFiles(server, damaged[index]);
  replaceFiles(three, recording.stages.staleMajority[0]);
  const recovered = await recover(damaged);
  const expected = recovered.plan?.isComplete
    ? replayAll(
        transactionsOf(recording.stages.final[0]).filter(({ zxid }) => zxid <= Number(recovered.plan?.zxid)),
      )
    : flatten((await readServerDirectory({ place: recovered.folder, logs: null, upTo: null })).imported);
  install(recovered, [one, two]);
  await startAll(seed % 2 === 0 ? [one, three] : [one, two]);
  expect(await treeOn(one)).toEqual(expected);
  await (seed % 2 === 0 ? two : three).start();
  for (const server of servers) expect(await treeOn(server)).toEqual(expected);
  await three.kill();
  await three.start();
  expect(await treeOn(three)).toEqual(expected);
  await close();
}

async function fetchRelease({
  version,
  jars,
}: Pick<typeof latestRelease, 'version' | 'jars'>): Promise<Release> {
  const folder = jars && (await fetchJars(join(repositoryRoot, '.cache/applications'), jars));
  if (folder?.ok === false) throw new Error(`${folder.error.what} ${folder.error.meaning}`);
  return { isLegacy: version.startsWith('3.4'), ...(folder && { classPath: join(folder.value, '*') }) };
}

const hasFinalCopy = (recording: Recording) => (seed: number) =>
  damageCopies(recording, seed).some(
    ({ stage, held }) => stage === 'final' && (held.at(-1)?.zxid ?? 0) > 2 ** 33,
  );

describe.skipIf(!findApache().ok)('recovering Apache ZooKeeper from its files', () => {
  it('restores every znode, lets running clients continue, and overrides a server with old files', async () => {
    const { stages, tree } = storedRecording('3.9.3');
    const { servers, close } = await prepareServers({});
    onTestFinished(close);
    const [one, two, three] = servers as [ApacheServer, ApacheServer, ApacheServer];
    install(await recover([stages.final[0], undefined, stages.early[2]]), [one, two]);
    await startAll([one, two]);
    const client = connectTo(one, two);
    expect(await readTree(client)).toEqual(tree);
    expect(await expectSuccess(client.create({ path: '/first/box/s-', mode: 'ephemeralSequential' }))).toBe(
      '/first/box/s-0000000012',
    );
    const before = await readTree(client);
    await killAll(servers);
    install(await recover([one, two].map(filesOf)), [one]);
    replaceFiles(three, stages.staleMajority[0]);
    await startAll([one, three]);
    expect(await readTree(client)).toEqual(before);
    expect(await treeOn(three)).toEqual(before);
    await client.close();
  });

  it('undoes a deleteall on a live server with three commands', async () => {
    const { servers, connect, close } = await startApacheEnsemble({ members: 1, tickMs: 2_000 });
    onTestFinished(close);
    const client = connectTo(...servers);
    const paths = ['/app', ...Array.from({ length: 30 }, (_, index) => `/app/n${index}`)];
    for (const path of paths) await expectSuccess(client.create({ path, data: text(path) }));
    for (const path of paths.toReversed()) await expectSuccess(client.delete({ path }));
    const found = await home.run(['log', '--dir', servers[0]?.dataFolder ?? '', '--operation', 'delete']);
    const file = join(home.folder, 'deleted.jsonl');
    const [, command = ''] = /^ {2}muster (export .*)$/m.exec(String(found.stdout)) ?? [];
    await home.json(...command.replace('deleted.jsonl', file).split(' '));
    await home.json('import', file, '--connection', connect, '--allow-writes', connect);
    const tree = await readTree(client);
    expect(paths.map((path) => tree[path]?.data)).toEqual(paths);
    const options = command.split(' ').slice(3);
    expect(await home.json('diff', '/app', ...options, '--connection', connect)).toMatchObject({
      difference: { unchanged: 31 },
    });
    await client.close();
  });

  it('restores the part of a multi that ZooKeeper 3.4 loses when it starts', {
    tags: ['exhaustive'],
  }, async () => {
    const legacy = releases.find(({ name }) => name === '3.4.14');
    assert(legacy);
    const { servers, close } = await prepareServers(await fetchRelease(legacy));
    onTestFinished(close);
    const { files, path, zxid } = partialMulti();
    const modifiedAt = async () => {
      await startAll(servers);
      const tree = await treeOn(servers[0] as ApacheServer);
      await killAll(servers);
      return Number(tree[path]?.mzxid);
    };
    for (const server of servers) replaceFiles(server, files);
    expect(await modifiedAt()).toBeLessThan(zxid);
    install(await recover([files]), servers);
    expect(await modifiedAt()).toBe(zxid);
  });

  const tested = [
    ...releases.filter(({ name }) => ['3.4.14', '3.5.9', '3.8.0-debian', '3.9.3'].includes(name)),
    latestRelease,
  ];
  for (const [index, { version, jars }] of tested.entries())
    it(`recovers seeded damage on ${version}`, { tags: ['exhaustive'], timeout: 900_000 }, async ({
      annotate,
    }) => {
      const release = await fetchRelease({ version, jars });
      // A seed can be replayed only with the same recording.
      const file = join(repositoryRoot, `.cache/recordings/${version}.json.br`);
      if (!existsSync(file)) saveRecording(file, await recordOutage(release));
      const recording = loadRecording(file);
      expect(replayAll(transactionsOf(recording.stages.final[0]))).toEqual(recording.tree);
      const count = Number(process.env['RECOVERY_SEEDS'] ?? 400);
      const seeds = await checkSeeds(recording, firstSeed + index * count, count);
      await annotate(
        Object.entries(seeds)
          .map(([verdict, { length }]) => `${length} ${verdict}`)
          .join(', '),
      );
      for (const sample of [seeds.complete, seeds.lossReported])
        for (const seed of sample.filter(hasFinalCopy(recording)).slice(0, 1))
          await checkOnServers(release, recording, seed);
    });
});
