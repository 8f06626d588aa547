/** Scale benchmarks: measure resource use under extreme loads and check that every member survives. */

import type { Benchmark, BenchmarkContext } from '../benchmark.ts';
import type { Ensemble } from '../engine.ts';
import { type LoadPlan, type LoadResult, znodesPerFill } from '../generators/load-plan.ts';
import type { Metric, Reading } from '../metrics.ts';
import { createLoadTree } from './load-tree.ts';
import { longestPause } from './pause-probe.ts';
import { growthDuring } from './resident-memory.ts';
import { ensureZnode, openBenchClient } from './write-stream.ts';

/** Leaves space for the path within the 1 MiB limit of `jute.maxbuffer`. */
const valueBytesMax = 1_048_000;

interface Scenario {
  readonly name: string;
  /** Default number of connections, watches, znodes or requests. */
  readonly count: number;
  readonly text: (count: number) => string;
  readonly run: (context: ScenarioContext) => Promise<readonly MetricValue[]>;
}

interface ScenarioContext {
  readonly ensemble: Ensemble;
  readonly ports: readonly number[];
  /** The scenario's `count` after scaling. */
  readonly count: number;
  /** Runs a load and measures the peak memory growth of a member. */
  readonly load: (plan: LoadPlan) => Promise<{ readonly value: LoadResult; readonly grownBytes: number }>;
}

type MetricValue = readonly [Metric, number];

const scenarios: readonly Scenario[] = [
  {
    name: 'connections',
    count: 10_000,
    text: (count) => `${count} connections, one watched znode`,
    run: async ({ ensemble, ports, count, load }) => {
      const folder = await createLoadTree(ensemble, 1);
      const result = await load({ kind: 'watches', ports, sessions: count, folder, keys: 1, rounds: 2 });
      const bytesEach = (result.grownBytes * ensemble.members.length) / count;
      return [['p99', result.value.p99Ms], ...memoryGrowth(result), ['bytesEach', bytesEach]];
    },
  },
  {
    name: 'many-watches',
    count: 100_000,
    text: (count) => `${count} watches`,
    run: async ({ ensemble, ports, count, load }) => {
      const keys = 100;
      const folder = await createLoadTree(ensemble, keys);
      const sessions = Math.ceil(count / keys);
      const result = await load({ kind: 'watches', ports, sessions, folder, keys, rounds: 2 });
      return [['throughput', rateOf(result.value)], ...memoryGrowth(result)];
    },
  },
  {
    name: 'values',
    count: 600,
    text: (count) => `${count} values of 1 MiB written`,
    run: async ({ ensemble, ports, count, load }) => {
      const folder = await createLoadTree(ensemble, 12);
      const result = await load({
        kind: 'requests',
        operation: 'set',
        ports,
        sessions: 12,
        inFlightPerSession: 2,
        valueBytes: valueBytesMax,
        requests: count,
        folder,
        keys: 12,
      });
      return [['throughput', rateOf(result.value)], ['p99', result.value.p99Ms], ...memoryGrowth(result)];
    },
  },
  {
    name: 'directory',
    count: 100_000,
    text: (count) => `list of ${count} children`,
    run: async ({ ensemble, ports, count, load }) => {
      const folder = await createLoadTree(ensemble, count);
      const plan = {
        kind: 'requests',
        operation: 'list',
        ports,
        sessions: 3,
        inFlightPerSession: 1,
      } as const;
      const result = await load({ ...plan, valueBytes: 0, requests: 60, folder, keys: 1 });
      return [['throughput', rateOf(result.value)], ['p50', result.value.p50Ms], ...memoryGrowth(result)];
    },
  },
  {
    name: 'deaf',
    count: 100,
    text: (count) => `one client alongside ${count} stalled clients`,
    run: async ({ ensemble, ports, count, load }) => {
      const folder = await createLoadTree(ensemble, 1);
      const client = openBenchClient(ensemble.connectionString(ensemble.members));
      const written = await client.setData({ path: `${folder}/key-0`, data: new Uint8Array(valueBytesMax) });
      await client.close();
      if (!written.ok) throw new Error(String(written.error.what));
      const result = await load({
        kind: 'deaf',
        port: ports[0] ?? 0,
        sessions: count,
        requestsEach: 200,
        folder,
        neighbourRequests: 3_000,
      });
      return [['p50', result.value.p50Ms], ['p99', result.value.p99Ms], ...memoryGrowth(result)];
    },
  },
  {
    name: 'znodes',
    count: 1_000_000,
    text: (count) => `${count} znodes`,
    run: async ({ ensemble, ports, count, load }) => {
      const folder = await createLoadTree(ensemble, 0);
      const result = await load({
        kind: 'requests',
        operation: 'fill',
        ports,
        sessions: 12,
        inFlightPerSession: 4,
        valueBytes: 100,
        requests: Math.ceil(count / znodesPerFill),
        folder,
        keys: 0,
      });
      const leader = await ensemble.leader();
      const follower = ensemble.members.find((member) => member !== leader) ?? leader;
      const port = ensemble.port(follower);
      const pid = ensemble.pid(follower);
      const pauseMs = await longestPause({ port, pid }, ensemble.snapshot(follower));
      return [
        ['throughput', rateOf(result.value) * znodesPerFill],
        ['bytesEach', result.grownBytes / count],
        ['pause', pauseMs],
      ];
    },
  },
];

/** These run only on Muster. */
export const scaleBenchmarks: readonly Benchmark[] = scenarios.map(({ name, count, text, run }) => ({
  name,
  text: text(count),
  warmUp: false,
  runsMax: (engine) => (engine === 'muster' ? 1 : 0),
  run: async (context) => {
    const ensemble = await context.getEnsemble();
    const pids = ensemble.pids();
    const scaledCount = Math.ceil(count * context.scale);
    const values = await run({
      ensemble,
      ports: ensemble.members.map((member) => ensemble.port(member)),
      count: scaledCount,
      load: (plan) => growthDuring(pids, () => context.generator.run(plan)),
    });
    const lost = await membersLost(ensemble, pids);
    const label = text(scaledCount).replace(/\d{4,}/, (digits) => Number(digits).toLocaleString('en'));
    const readings = [...values, ['lost', lost] as const];
    return { readings: readings.map(([metric, value]): Reading => ({ subject: label, metric, value })) };
  },
}));

/** Restart time with all the data from the preceding benchmarks. */
export const restartBenchmark: Benchmark = {
  name: 'restart',
  text: 'member restart with all data',
  warmUp: false,
  runsMax: (engine) => (engine === 'muster' ? 1 : 0),
  run: async ({ getEnsemble }: BenchmarkContext) => {
    const ensemble = await getEnsemble();
    const member = ensemble.members.at(-1) ?? 1;
    await ensemble.inject('kill', member);
    const startedMs = performance.now();
    await ensemble.heal('kill', member);
    await ensemble.untilHealthy();
    const value = performance.now() - startedMs;
    return { readings: [{ subject: restartBenchmark.text, metric: 'duration', value }] };
  },
};

/** Counts members whose process has exited. Throws if a member does not accept writes. */
async function membersLost(ensemble: Ensemble, pids: readonly number[]): Promise<number> {
  await ensemble.untilHealthy();
  const now = ensemble.pids();
  for (const member of ensemble.members) {
    const client = openBenchClient(ensemble.connectionString([member]));
    await ensureZnode(client, '/still-here');
    await client.close();
  }
  return pids.filter((pid) => !now.includes(pid)).length;
}

function rateOf({ count, elapsedMs }: LoadResult): number {
  return (count / elapsedMs) * 1e3;
}

function memoryGrowth({ grownBytes }: { readonly grownBytes: number }): readonly MetricValue[] {
  return [['growth', grownBytes / 1e6]];
}
