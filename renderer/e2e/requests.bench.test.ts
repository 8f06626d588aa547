// `npm run bench-console`: measures what the record of requests and its list cost.
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import type { Page } from 'playwright-core';
import { expect, it, onTestFinished } from 'vitest';
import { createPart, createZkClient } from '#client/client.ts';
import { buildFolder } from '#renderer/testing/chromium.ts';
import { goTo, LiveConsole } from '#renderer/testing/live-console.ts';
import { startGenerator } from '#verify/bench/generators/generator.ts';
import { median } from '#verify/bench/samples.ts';

const beside = process.env['MUSTER_BENCH_BESIDE'];
const minutes = Number(process.env['MUSTER_BENCH_MINUTES']);
const rounds = 9;
const keys = 1_000;
const requestsPerRun = { get: 400_000, set: 60_000, mix: 120_000 } as const;
const listHash = '#/clients/requests';
const ratioMin = { unwatched: 0.95, watched: 0.9 };
const frameMsMax = 50;
const growthMax = 1.1;

async function openLoaded(build: string) {
  const live = await LiveConsole.open(['--max-client-cnxns', '0'], build);
  const generator = startGenerator(join(buildFolder, 'node/bench-load.js'));
  onTestFinished(() => {
    generator.stop();
    return live.close();
  });
  const client = createZkClient({ servers: live.connectString });
  const paths = ['/load', ...Array.from({ length: keys }, (_, index) => `/load/key-${index}`)];
  expect((await client.multi(paths.map((path) => createPart({ path })))).ok).toBe(true);
  await client.close();
  const ports = live.connectString.split(',').map((server) => Number(server.split(':').at(-1)));
  const perSecond = async (
    operation: keyof typeof requestsPerRun,
    { sessions = 12, inFlightPerSession = 32 } = {},
  ) => {
    const plan = { ports, sessions, inFlightPerSession, valueBytes: 100, folder: '/load', keys, operation };
    const { count, elapsedMs } = await generator.run({
      ...plan,
      kind: 'requests',
      requests: requestsPerRun[operation],
    });
    return (1_000 * count) / elapsedMs;
  };
  return { live, perSecond };
}

/** Returns a function that gives the durations of the page's long tasks since its last call. */
async function observeTasks(page: Page): Promise<() => Promise<readonly number[]>> {
  const durations = await page.evaluateHandle(() => {
    const seen: number[] = [];
    new PerformanceObserver((list) =>
      seen.push(...list.getEntries().map(({ duration }) => duration)),
    ).observe({ type: 'longtask' });
    return seen;
  });
  return () => durations.evaluate((seen) => seen.splice(0));
}

it('keeps its throughput while it records the requests and lists them', { timeout: 3_600_000 }, async () => {
  const own = await openLoaded(buildFolder);
  const baseline = beside === undefined ? own : await openLoaded(join(beside, 'dist'));
  const page = await own.live.page(listHash);
  const takeTasks = await observeTasks(page);
  const tasks: number[] = [];
  const browser = await page.context().newCDPSession(page);
  const setOpen = async (isOpen: boolean) => {
    await browser.send('Page.setWebLifecycleState', { state: isOpen ? 'active' : 'frozen' });
    if (isOpen) await goTo(page, listHash);
    await sleep(1_000);
  };
  const table: Record<string, Record<string, number>> = {};
  for (const operation of ['get', 'set', 'mix'] as const) {
    const ratios = { unwatched: [] as number[], watched: [] as number[] };
    const rates: number[] = [];
    // The first round warms up both ensembles.
    for (let round = 0; round <= rounds; round += 1) {
      await setOpen(false);
      const [first, second] = round % 2 === 0 ? [baseline, own] : [own, baseline];
      const pair = [await first.perSecond(operation), await second.perSecond(operation)];
      const [base = 0, unwatched = 0] = round % 2 === 0 ? pair : pair.toReversed();
      await setOpen(true);
      await takeTasks();
      const watched = await own.perSecond(operation);
      if (round === 0) continue;
      tasks.push(...(await takeTasks()));
      rates.push(base);
      ratios.unwatched.push(unwatched / base);
      ratios.watched.push(watched / base);
    }
    table[operation] = {
      baseline: Math.round(median(rates)),
      unwatched: median(ratios.unwatched),
      lowest: Math.min(...ratios.unwatched),
      highest: Math.max(...ratios.unwatched),
      watched: median(ratios.watched),
    };
  }
  console.table(table);
  console.table({ 'tasks over 50 ms': tasks.length, longest: Math.max(0, ...tasks) });
  for (const [operation, { unwatched, watched }] of Object.entries(table)) {
    if (beside !== undefined) expect.soft(unwatched, operation).toBeGreaterThanOrEqual(ratioMin.unwatched);
    expect.soft(watched, `${operation} with the list`).toBeGreaterThanOrEqual(ratioMin.watched);
  }
  expect(Math.max(0, ...tasks)).toBeLessThanOrEqual(frameMsMax);
});

it('keeps its memory flat with 1,000 sessions', { timeout: (minutes + 10) * 60_000 }, async () => {
  const { live, perSecond } = await openLoaded(buildFolder);
  const samples: number[] = [];
  for (const untilMs = performance.now() + minutes * 60_000; performance.now() < untilMs; ) {
    await perSecond('mix', { sessions: 1_000, inFlightPerSession: 1 });
    const { stdout } = await promisify(execFile)('ps', ['-o', 'rss=', '-p', String(live.pid)]);
    samples.push(Math.round(Number(stdout) / 1_024));
  }
  const third = Math.ceil(samples.length / 3);
  const [middle, last] = [median(samples.slice(third, 2 * third)), median(samples.slice(-third))];
  console.table({ 'MiB of the supervisor': samples.join(' '), 'middle third': middle, 'last third': last });
  expect(last / middle).toBeLessThanOrEqual(growthMax);
});
