// `npm run bench-console`: compares a jump into the history, and a step within it, with the start of a member.
import { readFileSync } from 'node:fs';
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

it.for([
  [10_000, 100_000],
  [100_000, 1_000_000],
] as const)(
  'jumps and steps in %i znodes with %i changes',
  { timeout: 1_800_000 },
  async ([keys, requests]) => {
    const { send, fromMs, toMs, dataFolder } = await openWritten(keys, requests);
    const figures = {
      start: [] as number[],
      jump: [] as number[],
      marks: [] as number[],
      step: [] as number[],
    };
    /** What the Znodes screen asks for with `/load` expanded and one of its children selected. */
    const show = (at: string, against: 'now' | null) =>
      Promise.all([
        send('history.children', { ...listing, path: '/', at, against }),
        send('history.children', { ...listing, path: '/load', at, against }),
        send('history.znode', { path: '/load/key-7', at }),
      ]);
    let pid = 0;
    for (let round = 0; round < rounds; round += 1) {
      const { members, leader } = await send('ensemble.read', {});
      const member = members.findLast(({ id }) => id !== leader)?.id ?? 1;
      await send('member.stop', { member });
      // Each first jump also starts the process that reads the history.
      if (pid !== 0) process.kill(pid, 'SIGKILL');
      await sleep(1_000);
      const isServing = async () =>
        (await send('ensemble.read', {})).members.every(({ report }) => report?.serving);
      figures.start.push(
        await timed(() =>
          send('member.start', { member }).then(() =>
            vi.waitUntil(isServing, { interval: 20, timeout: 60_000 }),
          ),
        ),
      );
      await sleep(1_000);
      const timeMs = fromMs + ((toMs - fromMs) * (round + 0.5)) / rounds;
      let at = '';
      figures.jump.push(
        await timed(async () => {
          at = (await send('history.locate', { at: { kind: 'time', timeMs }, isInclusive: true })).zxid;
          await show(at, null);
        }),
      );
      figures.marks.push(await timed(() => show(at, 'now')));
      for (let step = 0; step < stepsPerRound; step += 1) {
        at = String(Number(at) - 100);
        figures.step.push(await timed(() => show(at, 'now')));
      }
      pid = JSON.parse(readFileSync(join(dataFolder, 'jobs', `history-${round % 4}-1.json`), 'utf8')).pid;
    }
    const residentMiB = () =>
      Number(/VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]) / 1024;
    const memory = [residentMiB()];
    const isRead = async () => !(await send('history.read', { spanMs: null })).isReading;
    const readMs = await timed(() => vi.waitUntil(isRead, { interval: 250, timeout: 600_000 }));
    memory.push(residentMiB());
    const overview = await send('history.read', { spanMs: null });
    const [start = 0, jump = 0, marks = 0, step = 0] = Object.values(figures).map(median);
    console.log(
      JSON.stringify({ engine, keys, start, jump, marks, step, readMs, memory, figures }, (_, value) =>
        typeof value === 'number' ? Math.round(value) : value,
      ),
    );
    expect(overview).toMatchObject({ isComplete: true, marks: [] });
    expect.soft(jump / start, 'the first jump').toBeLessThanOrEqual(1);
    expect.soft(step / start, 'a step').toBeLessThanOrEqual(0.1);
  },
);
