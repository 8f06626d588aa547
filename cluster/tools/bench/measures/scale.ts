/** Scale benchmarks: measure resource use under extreme loads and check that every member survives. */
import type { Ensemble } from '../engine.ts';
import { type LoadPlan, type LoadResult, znodesPerFill } from '../load/load-plan.ts';
import type { Measure, Subject } from '../measure.ts';
import type { Metric, Reading } from '../rows.ts';
import { freshFolder } from './fresh-folder.ts';
import { longestPause } from './pause-probe.ts';
import { growthDuring } from './resident-memory.ts';
import { createFirst, openBenchClient } from './write-stream.ts';

/** Leaves space for the path within the 1 MiB limit of `jute.maxbuffer`. */
const valueBytesMax = 1_048_000;

interface Crowd {
  readonly name: string;
  /** Default number of connections, watches, znodes or requests. */
  readonly count: number;
  readonly text: (count: number) => string;
  readonly once: (given: Given) => Promise<readonly Value[]>;
}

interface Given {
  readonly ensemble: Ensemble;
  readonly ports: readonly number[];
  /** The scenario's `count` after scaling. */
  readonly count: number;
  /** Runs a load and measures the peak memory growth of a member. */
  readonly load: (plan: LoadPlan) => Promise<{ readonly value: LoadResult; readonly grownBytes: number }>;
}

type Value = readonly [Metric, number];

const crowds: readonly Crowd[] = [
  {
    name: 'connections',
    count: 10_000,
    text: (count) => `${count} connections, one watched znode`,
    once: async ({ ensemble, ports, count, load }) => {
      const folder = await freshFolder(ensemble, 1);
      const done = await load({ kind: 'watches', ports, sessions: count, folder, keys: 1, rounds: 2 });
      const each = (done.grownBytes * ensemble.members.length) / count;
      return [['p99', done.value.p99Ms], ...grown(done), ['bytesEach', each]];
    },
  },
  {
    name: 'many-watches',
    count: 100_000,
    text: (count) => `${count} watches`,
    once: async ({ ensemble, ports, count, load }) => {
      const keys = 100;
      const folder = await freshFolder(ensemble, keys);
      const sessions = Math.ceil(count / keys);
      const done = await load({ kind: 'watches', ports, sessions, folder, keys, rounds: 2 });
      return [['throughput', rateOf(done.value)], ...grown(done)];
    },
  },
  {
    name: 'values',
    count: 600,
    text: (count) => `${count} values of 1 MiB written`,
    once: async ({ ensemble, ports, count, load }) => {
      const folder = await freshFolder(ensemble, 12);
      const done = await load({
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
      return [['throughput', rateOf(done.value)], ['p99', done.value.p99Ms], ...grown(done)];
    },
  },
  {
    name: 'directory',
    count: 100_000,
    text: (count) => `list of ${count} children`,
    once: async ({ ensemble, ports, count, load }) => {
      const folder = await freshFolder(ensemble, count);
      const plan = {
        kind: 'requests',
        operation: 'list',
        ports,
        sessions: 3,
        inFlightPerSession: 1,
      } as const;
      const done = await load({ ...plan, valueBytes: 0, requests: 60, folder, keys: 1 });
      return [['throughput', rateOf(done.value)], ['p50', done.value.p50Ms], ...grown(done)];
    },
  },
  {
    name: 'deaf',
    count: 100,
    text: (count) => `one client alongside ${count} stalled clients`,
    once: async ({ ensemble, ports, count, load }) => {
      const folder = await freshFolder(ensemble, 1);
      const client = openBenchClient(ensemble.connect(ensemble.members));
      const written = await client.setData({ path: `${folder}/key-0`, data: new Uint8Array(valueBytesMax) });
      await client.close();
      if (!written.ok) throw new Error(String(written.error.what));
      const done = await load({
        kind: 'deaf',
        port: ports[0] ?? 0,
        sessions: count,
        requestsEach: 200,
        folder,
        neighbourRequests: 3_000,
      });
      return [['p50', done.value.p50Ms], ['p99', done.value.p99Ms], ...grown(done)];
    },
  },
  {
    name: 'znodes',
    count: 1_000_000,
    text: (count) => `${count} znodes`,
    once: async ({ ensemble, ports, count, load }) => {
      const folder = await freshFolder(ensemble, 0);
      const done = await load({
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
        ['throughput', rateOf(done.value) * znodesPerFill],
        ['bytesEach', done.grownBytes / count],
        ['pause', pauseMs],
      ];
    },
  },
];

/** These run only on Muster. */
export const scaleMeasures: readonly Measure[] = crowds.map(({ name, count, text, once }) => ({
  name,
  text: text(count),
  warmUp: false,
  runsMax: (engine) => (engine === 'muster' ? 1 : 0),
  once: async (subject) => {
    const ensemble = await subject.running();
    const pids = ensemble.pids();
    const wanted = Math.ceil(count * subject.share);
    const values = await once({
      ensemble,
      ports: ensemble.members.map((member) => ensemble.port(member)),
      count: wanted,
      load: (plan) => growthDuring(pids, () => subject.generator.run(plan)),
    });
    const lost = await membersLost(ensemble, pids);
    const named = text(wanted).replace(/\d{4,}/, (digits) => Number(digits).toLocaleString('en'));
    const readings = [...values, ['lost', lost] as const];
    return { readings: readings.map(([metric, value]): Reading => ({ subject: named, metric, value })) };
  },
}));

/** Restart time with all the data from the preceding benchmarks. */
export const restartMeasure: Measure = {
  name: 'restart',
  text: 'member restart with all data',
  warmUp: false,
  runsMax: (engine) => (engine === 'muster' ? 1 : 0),
  once: async ({ running }: Subject) => {
    const ensemble = await running();
    const member = ensemble.members.at(-1) ?? 1;
    await ensemble.inject('kill', member);
    const begunMs = performance.now();
    await ensemble.repair('kill', member);
    await ensemble.untilHealthy();
    const value = performance.now() - begunMs;
    return { readings: [{ subject: restartMeasure.text, metric: 'duration', value }] };
  },
};

/** Counts members whose process has exited. Throws if a member does not accept writes. */
async function membersLost(ensemble: Ensemble, pids: readonly number[]): Promise<number> {
  await ensemble.untilHealthy();
  const now = ensemble.pids();
  for (const member of ensemble.members) {
    const client = openBenchClient(ensemble.connect([member]));
    await createFirst(client, '/still-here');
    await client.close();
  }
  return pids.filter((pid) => !now.includes(pid)).length;
}

function rateOf({ count, elapsedMs }: LoadResult): number {
  return (count / elapsedMs) * 1e3;
}

function grown({ grownBytes }: { readonly grownBytes: number }): readonly Value[] {
  return [['growth', grownBytes / 1e6]];
}
