// `npm run bench-console`: compares a jump into the history, and a step within it, with the start of a member.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it, onTestFinished, vi } from 'vitest';
import { createPart, createZkClient } from '#client/client.ts';
import { connectConsole } from '#control/console-server/console-client.ts';
import { buildFolder } from '#renderer/testing/chromium.ts';
import { LiveConsole } from '#renderer/testing/live-console.ts';
import { startGenerator } from '#verify/bench/generators/generator.ts';
import { median } from '#verify/bench/samples.ts';
import type { Send } from '#verify/e2e/testing/tree-moments.ts';

const engine = process.env['MUSTER_BENCH_ENGINE'] ?? 'raft';
const rounds = 5;
const stepsPerRound = 10;
const listing = {
  offset: 0,
  limit: 200,
  order: 'name',
  filter: '',
  filterAt: 'anywhere',
  around: null,
} as const;

async function openWritten(keys: number, requests: number) {
  const live = await LiveConsole.open(['--engine', engine]);
  const generator = startGenerator(join(buildFolder, 'node/bench-load.js'));
  const [url = '', token = ''] = live.address.split('#token=');
  const connected = await connectConsole({ url, token, connectTimeoutMs: 20_000 });
  if (!connected.ok) throw new Error(connected.error.why);
  onTestFinished(() => {
    connected.value.close();
    generator.stop();
    return live.close();
  });
  const send: Send = async (name, input) => {
    const result = await connected.value.command(name, input);
    if (!result.ok) throw new Error(`${name} failed: ${result.error.what}`);
    return result.value;
  };
  const client = createZkClient({ servers: live.connectString });
  await client.create({ path: '/load' });
  for (let first = 0; first < keys; first += 1_000) {
    const paths = Array.from({ length: 1_000 }, (_, index) => `/load/key-${first + index}`);
    expect((await client.multi(paths.map((path) => createPart({ path })))).ok).toBe(true);
  }
  await client.close();
  const ports = live.connectString.split(',').map((server) => Number(server.split(':').at(-1)));
  const fromMs = Date.now();
  const plan = {
    ports,
    sessions: 12,
    inFlightPerSession: 32,
    valueBytes: 100,
    folder: '/load',
    keys,
    requests,
  };
  await generator.run({ ...plan, kind: 'requests', operation: 'set' });
  const toMs = Date.now();
  await vi.waitFor(async () => expect(await send('work.list', {})).toEqual([]), { timeout: 120_000 });
  return {
    send,
    fromMs,
    toMs,
    dataFolder: join((await send('ensemble.read', {})).members[0]?.dataFolder ?? '', '../../..'),
  };
}

async function timed(task: () => Promise<unknown>): Promise<number> {
  const startMs = performance.now();
  await task();
  return performance.now() - startMs;
}

/** Ends the process that reads the history, so that nothing is in memory. */
async function forgetHistory(dataFolder: string): Promise<void> {
  for (const pid of historyPids(dataFolder)) process.kill(pid, 'SIGKILL');
  await sleep(1_000);
}

function historyPids(dataFolder: string): readonly number[] {
  const folder = join(dataFolder, 'jobs');
  const records = existsSync(folder)
    ? readdirSync(folder).filter((name) => /^history-.*json$/.test(name))
    : [];
  return records.map((name) => JSON.parse(readFileSync(join(folder, name), 'utf8')).pid);
}

function residentMiB(dataFolder: string): number {
  const status = readFileSync(`/proc/${historyPids(dataFolder)[0]}/status`, 'utf8');
  return Number(/VmRSS:\s+(\d+)/.exec(status)?.[1]) / 1024;
}

async function timeMemberStart(send: Send): Promise<number> {
  const { members, leader } = await send('ensemble.read', {});
  const member = members.findLast(({ id }) => id !== leader)?.id ?? 1;
  await send('member.stop', { member });
  const isServing = async () =>
    (await send('ensemble.read', {})).members.every(({ report }) => report?.serving);
  return timed(() =>
    send('member.start', { member }).then(() => vi.waitUntil(isServing, { interval: 20, timeout: 60_000 })),
  );
}

const sizes = [
  [10_000, 100_000],
  [100_000, 1_000_000],
] as const;

it.for(sizes)(
  'jumps and steps in %i znodes with %i changes',
  { timeout: 1_800_000 },
  async ([keys, requests]) => {
    const { send, fromMs, toMs, dataFolder } = await openWritten(keys, requests);
    const names = ['start', 'command', 'strip', 'jump', 'step', 'jumpMiB'] as const;
    const samples = new Map(names.map((name) => [name, [] as number[]]));
    const measure = async (name: (typeof names)[number], task: () => Promise<unknown>) =>
      samples.get(name)?.push(await timed(task));
    /** What the Znodes screen asks for with `/load` expanded and one of its children selected. */
    const show = (at: string) =>
      Promise.all([
        send('history.children', { ...listing, path: '/', at, against: 'now' }),
        send('history.children', { ...listing, path: '/load', at, against: 'now' }),
        send('history.znode', { path: '/load/key-7', at }),
      ]);
    for (let round = 0; round < rounds; round += 1) {
      await forgetHistory(dataFolder);
      samples.get('start')?.push(await timeMemberStart(send));
      const timeMs = fromMs + ((toMs - fromMs) * (round + 0.5)) / rounds;
      const locate = async () =>
        (await send('history.locate', { at: { kind: 'time', timeMs }, isInclusive: true })).zxid;
      await sleep(1_000);
      await measure('command', async () =>
        send('history.znode', { path: '/load/key-7', at: await locate() }),
      );
      await forgetHistory(dataFolder);
      // The screen asks for the strip when it opens. The jump follows at once, while older files are being read.
      await measure('strip', () => send('history.read', { spanMs: null }));
      await measure('jump', async () => show(await locate()));
      samples.get('jumpMiB')?.push(residentMiB(dataFolder));
      const at = Number(await locate());
      for (let step = 1; step <= stepsPerRound; step += 1)
        await measure('step', () => show(String(at + (step % 2 === 0 ? 100 : -100) * step)));
    }
    const isRead = async () => !(await send('history.read', { spanMs: null })).isReading;
    await forgetHistory(dataFolder);
    const readAll = await timed(() => vi.waitUntil(isRead, { interval: 250, timeout: 600_000 }));
    const medians = Object.fromEntries([...samples].map(([name, values]) => [name, median(values)]));
    const figures = {
      engine,
      keys,
      ...medians,
      readAll,
      readAllMiB: residentMiB(dataFolder),
      jumps: samples.get('jump'),
    };
    console.log(
      JSON.stringify(figures, (_, value) => (typeof value === 'number' ? Math.round(value) : value)),
    );
    expect(await send('history.read', { spanMs: null })).toMatchObject({ isComplete: true, marks: [] });
    const { start = 0, jump = 0, step = 0 } = medians;
    expect.soft(jump / start, 'the first jump').toBeLessThanOrEqual(1);
    expect.soft(step / start, 'a step').toBeLessThanOrEqual(0.1);
  },
);
