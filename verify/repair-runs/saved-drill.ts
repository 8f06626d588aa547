/** Saves a generated failure and its repair as a drill, imports the file into an empty home, and plays it there. */

import { execFile } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { join, posix } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { textIn } from '#api/drills/drills.ts';
import type { DrillTest, SavedDrill } from '#api/drills/saved-drills.ts';
import type { EngineName } from '#api/engine/engines.ts';
import { restoreRequest } from '#api/recovery/backups.ts';
import { workloadRequest } from '#api/workload/workload.ts';
import { createSeededRandom, type SeededRandom } from '#base/seeded-random.ts';
import { createZkClient, type ZkClient } from '#client/client.ts';
import { type ConsoleClient, connectConsole } from '#control/console-server/console-client.ts';
import { readInstances } from '#control/console-server/instance-file.ts';
import { DrillHistory } from '#drills/service/history.ts';
import { breakEnsemble } from './break-ensemble.ts';
import { loseDisks } from './disasters.ts';
import { createTrees, type Run, type RunOptions, send, withEnsemble } from './ensemble.ts';
import { repair, stableMs } from './operator.ts';
import { type Breakage, deletableTree, drawBreakage, generateScenario, type Scenario } from './scenario.ts';

export const failureKinds = ['single', 'pair', 'lostDisks', 'deletion'] as const;
type FailureKind = (typeof failureKinds)[number];

/** These need a client, an earlier change or a later crash to be a failure. */
const unsuitable = ['client', 'startRemovedMember', 'ignoreFsync', 'load', 'crashAt'];
const noticeMs = 12_000;
const idleMs = 20_000;
const busyPaths = ['/ledger', `${deletableTree.path}/0`];

/** Throws unless the reference scores 100, also beside a bystander, and an idle player fails where a repair was needed. */
export async function runSavedDrill(seed: number, engine: EngineName, options: RunOptions): Promise<void> {
  const kind = failureKinds[seed % failureKinds.length] ?? 'single';
  const generated = generateScenario(String(seed), engine);
  const scenario: Scenario = { ...generated, members: kind === 'pair' ? 5 : 3, settings: [], breakages: [] };
  const { id, wasRepaired } = await withEnsemble(scenario, options, (run) => author(run, kind));
  const file = join(options.folder, 'drill.yaml');
  await muster(options, ['drill', 'export', file, id]);
  const player = { ...options, folder: join(options.folder, 'player') };
  mkdirSync(player.folder);
  await muster(player, ['drill', 'import', file]);
  const problems: string[] = [];
  for (const way of ['reference', 'idle', 'bystander'] as const) {
    const { run, result, score, hasBusyClient } = await play(player, { id, way, seed: `${seed}-${way}` });
    const { verdict } = new DrillHistory(join(player.folder, 'drills', 'history')).report(run) ?? {};
    const shared = verdict?.changedByOthers?.count ?? 0;
    options.log(`${way}: ${result}, score ${score}, ${shared} znodes of the workload not checked`);
    if (shared > 0 !== (way === 'bystander')) problems.push(`${way}: ${shared} znodes were not checked`);
    if (way === 'idle' ? wasRepaired && result !== 'failed' : score !== 100)
      problems.push(`${way}: ${result} with ${score}`);
    if (way === 'bystander' && !hasBusyClient)
      problems.push('the bystander has written nothing after the fault');
  }
  if (problems.length > 0) throw new Error(problems.join('; '));
}

/** The exit code of a failed drill is 1, so only the printed result counts. */
async function muster<Output>({ program, folder }: RunOptions, args: readonly string[]): Promise<Output> {
  const env = { ...process.env, MUSTER_HOME: folder };
  const output = await new Promise<string>((resolve) =>
    execFile(process.execPath, [program, ...args, '--json'], { env }, (_, stdout, stderr) =>
      resolve(stdout || stderr),
    ),
  );
  if (!output.startsWith('{"ok":true')) throw new Error(`${args.join(' ')} failed: ${output}`);
  return JSON.parse(output);
}

async function author(
  run: Run,
  kind: FailureKind,
): Promise<{ readonly id: string; readonly wasRepaired: boolean }> {
  const random = createSeededRandom(run.scenario.seed).fork('saved drill');
  await repair({ ...run, log: () => undefined }, { holdMs: 0 });
  await createTrees((await send(run, 'ensemble.read', {})).connect);
  await send(run, 'workload.start', workloadRequest.parse({ clients: 3, operationsPerSecond: 30 }));
  if (random.chance(0.5)) await send(run, 'backup.take', { to: null });
  await sleep(2_000);
  if (kind === 'deletion') await deleteAndRestore(run, random);
  else if (kind === 'lostDisks') await destroyDisks(run, random);
  else
    await injectFaults(
      run,
      random,
      kind === 'pair' ? ['follower', 'leader'] : [random.pick(['follower', 'leader'])],
    );
  const steps = await repair(run, { holdMs: stableMs });
  const isStopped = random.chance(2 / 3);
  run.log(`the workload ${isStopped ? 'stops before' : 'runs while'} the drill is saved`);
  if (isStopped) await send(run, 'workload.stop', { permittedLosses: [] });
  const saved = await muster<SavedDrill & DrillTest>(run, [
    'drill',
    'save',
    '--title',
    `Failure ${run.scenario.seed}`,
    '--alert',
    'Requests fail.',
  ]);
  run.log(`saved with score ${saved.score}; not captured: ${JSON.stringify(saved.notCaptured)}`);
  if (!saved.isReady)
    throw new Error(`the drill is not ready: ${saved.problems.map((it) => textIn(it, 'en')).join(' ')}`);
  return { id: saved.id, wasRepaired: steps.length > 0 || kind === 'deletion' };
}

async function injectFaults(run: Run, random: SeededRandom, targets: readonly string[]): Promise<void> {
  for (const target of targets) {
    for (let isApplied = false; !isApplied; ) {
      const breakage: Breakage = { ...drawBreakage(random, run.scenario.engine), target };
      if (
        breakage.kind === 'files' ||
        (breakage.kind === 'fault' && unsuitable.includes(breakage.fault.kind))
      )
        continue;
      const outcome = await breakEnsemble(run.client, {
        breakage,
        random,
        witnesses: { freeze: async () => undefined },
      });
      run.log(outcome.what);
      isApplied = outcome.isApplied;
    }
    await sleep(1_500);
  }
  await sleep(noticeMs);
}

async function destroyDisks(run: Run, random: SeededRandom): Promise<void> {
  const { members } = await send(run, 'ensemble.read', {});
  const count = random.pick(['one', 'majority', 'majority'] as const);
  const first = random.below(members.length);
  const lag = random.pick(['stop', 'kill', null] as const);
  run.log(`lost disks: ${count}, lag ${lag}`);
  const site = {
    send: ((name, input) => send(run, name, input)) satisfies Parameters<typeof loseDisks>[2]['send'],
  };
  const disaster = {
    kind: 'loseDisks',
    count: 'majority',
    lag,
    hasNewerBackup: false,
    isByHand: false,
    choice: 0,
  } as const;
  await loseDisks(
    disaster,
    count === 'one' ? [random.pick(members)] : [...members.slice(first), ...members.slice(0, first)],
    site,
  );
  await sleep(noticeMs);
}

/** A client deletes the whole subtree, or some of its children. */
async function deleteAndRestore(run: Run, random: SeededRandom): Promise<void> {
  const { path, children } = deletableTree;
  const count = random.pick([3, 25, children]);
  run.log(`a client deletes ${count} children of ${path}`);
  const client = createZkClient({ servers: (await send(run, 'ensemble.read', {})).connect });
  const paths = [
    ...Array.from({ length: count }, (_, child) => `${path}/${child}`),
    ...(count === children ? [path] : []),
  ];
  for (const deleted of paths)
    if (!(await client.delete({ path: deleted })).ok) throw new Error(`${deleted} was not deleted`);
  await client.close();
  await sleep(4_000);
  const { changes } = await send(run, 'history.changes', { path, isRecursive: true, count: paths.length });
  const request = restoreRequest.parse({ path, upTo: String(BigInt(changes.at(-1)?.zxid ?? 0) - 1n) });
  await send(run, 'backup.restore', { ...request, confirm: (await send(run, 'backup.plan', request)).id });
}

async function play(
  player: RunOptions,
  {
    id,
    way,
    seed,
  }: { readonly id: string; readonly way: 'reference' | 'idle' | 'bystander'; readonly seed: string },
) {
  const operator = way === 'idle' ? 'none' : 'reference';
  let isOver = false;
  const played = muster<{ runs: [{ run: string; result: string; score: number }] }>(player, [
    'drill',
    'run',
    id,
    '--operator',
    operator,
    '--seed',
    seed,
    '--hold',
    '3s',
  ]).finally(() => {
    isOver = true;
  });
  const beside = async () => {
    const client = way === 'reference' ? null : await connectToDrill(player.folder, () => isOver);
    const done =
      client && (way === 'idle' ? giveUp(client, () => isOver) : keepWriting(client, () => isOver));
    return done?.finally(() => client?.close());
  };
  const [{ runs }, writes] = await Promise.all([played, beside()]);
  return { ...runs[0], hasBusyClient: Boolean(writes) };
}

async function connectToDrill(home: string, isOver: () => boolean): Promise<ConsoleClient | null> {
  for (; !isOver(); await sleep(200)) {
    const [instance] = readInstances(join(home, 'instances'));
    const connected = instance && (await connectConsole({ ...instance, connectTimeoutMs: 20_000 }));
    if (connected?.ok) return connected.value;
  }
  return null;
}

async function elapsedMsOf(client: ConsoleClient): Promise<number | null> {
  const read = await client.command('drill.read', {});
  return read.ok ? (read.value?.elapsedMs ?? null) : null;
}

async function giveUp(client: ConsoleClient, isOver: () => boolean): Promise<void> {
  while (!isOver() && ((await elapsedMsOf(client)) ?? 0) < idleMs) await sleep(500);
  await client.command('drill.finish', {});
}

/** Overwrites and deletes a znode in each folder of the workload. Returns the number of these writes. */
async function disturbWorkload(writer: ZkClient): Promise<number> {
  const childrenOf = async (path: string) => {
    const listed = await writer.getChildren(path);
    return listed.ok ? listed.value.map((name) => posix.join(path, name)) : [];
  };
  const roots = (await childrenOf('/')).filter((path) => /^\/shop(-\d+)?$/.test(path));
  const folders = (await Promise.all(roots.map(childrenOf))).flat();
  const results = await Promise.all(
    folders.map(async (folder) => {
      const paths = await childrenOf(folder);
      const [changed, deleted] = [paths.at(0), paths.at(-1)];
      if (changed === undefined || deleted === undefined) return [];
      return [
        await writer.setData({ path: changed, data: Buffer.from('foreign') }),
        await writer.delete({ path: deleted }),
      ];
    }),
  );
  return results.flat().filter(({ ok }) => ok).length;
}

/**
 * Another program changes the drill's own znodes, also in a deleted subtree, and those of the workload. Returns how often
 * it did both after the fault.
 */
async function keepWriting(client: ConsoleClient, isOver: () => boolean): Promise<number> {
  let written = 0;
  while (!isOver()) {
    const view = await client.command('ensemble.read', {});
    if (!view.ok) return written;
    // A new session also connects after a forced recovery has taken the zxid back.
    const writer = createZkClient({ servers: view.value.connect, requestTimeoutMs: 2_000 });
    const isAfterFault = (await elapsedMsOf(client)) !== null;
    for (let round = 0, isServed = true; round < 20 && isServed && !isOver(); round += 1) {
      const data = Buffer.from(String(Math.random()));
      const [result] = await Promise.all(busyPaths.map((path) => writer.setData({ path, data })));
      await (round % 2 === 0
        ? writer.create({ path: '/witness/busy', data })
        : writer.delete({ path: '/witness/busy' }));
      isServed = result?.ok === true;
      if (isServed && round % 10 === 0 && (await disturbWorkload(writer)) > 0 && isAfterFault) written += 1;
      await sleep(isServed ? 50 : 300);
    }
    await writer.close();
  }
  return written;
}
