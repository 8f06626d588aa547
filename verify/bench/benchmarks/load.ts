/** Throughput and latency benchmarks. The reference load is 12 sessions with 32 requests in flight each. */

import type { Benchmark, BenchmarkContext, RunReadings } from '../benchmark.ts';
import {
  cClientOperations,
  type LoadOperation,
  type LoadPlan,
  loadOperations,
  type RequestLoad,
} from '../generators/load-plan.ts';
import { type Metric, pacedSubject, type Reading, subjects } from '../metrics.ts';
import { minimalEnsemblePorts } from '../minimal-ensemble.ts';
import { measureUsage } from '../usage.ts';
import { createLoadTree } from './load-tree.ts';

const valueBytes = 100;
const referenceLoad = { kind: 'requests', sessions: 12, inFlightPerSession: 32, valueBytes } as const;

interface Load {
  readonly text: string;
  /** Sized to take ZooKeeper about four seconds on two cores. */
  readonly requests: number;
  /** Number of znodes created in advance. */
  readonly keys: number;
}

const loads: Readonly<Record<LoadOperation, Load>> = {
  create: { text: 'create', requests: 20_000, keys: 0 },
  set: { text: 'set', requests: 40_000, keys: 1_000 },
  get: { text: 'get', requests: 100_000, keys: 1_000 },
  exists: { text: 'exists', requests: 100_000, keys: 1_000 },
  mix: { text: subjects.mix, requests: 60_000, keys: 1_000 },
  multi: { text: 'multi of a check and two sets', requests: 20_000, keys: 1_000 },
  list: { text: 'list of 10,000 children', requests: 2_000, keys: 10_000 },
};

/** Below this scale factor, the number of znodes is scaled down too. */
const keysScaleThreshold = 0.1;

export const loadBenchmarks: readonly Benchmark[] = loadOperations.map((operation) => ({
  name: operation,
  text: loads[operation].text,
  warmUp: true,
  runsMax: () => Number.POSITIVE_INFINITY,
  run: async (context) =>
    measurePlan(context, loads[operation].text, await referencePlan(context, operation)),
}));

const pacedSeconds = 5;

/**
 * At saturation, latency is determined by throughput. These benchmarks therefore offer both engines the same
 * rate: half of the baseline's throughput in the reference load, which must have run before. Minimal servers get
 * the same load, to show how much of the latency is due to the machine.
 */
export const pacedBenchmarks: readonly Benchmark[] = cClientOperations.map((operation) => {
  const text = pacedSubject(loads[operation].text);
  return {
    name: `paced-${operation}`,
    text,
    warmUp: true,
    runsMax: () => Number.POSITIVE_INFINITY,
    run: async (context) => {
      const perSecond = Math.ceil(context.baselineThroughput(operation) / 2);
      const requests = Math.ceil(perSecond * pacedSeconds * context.scale);
      const pace = { perSecond, requests };
      // Measure the minimal servers first, because `referencePlan` resumes the paused ensemble.
      const minimal =
        context.engine.name === 'muster' ? [await measureMinimal(context, operation, pace)] : [];
      const measured = await measurePlan(context, text, {
        ...(await referencePlan(context, operation)),
        ...pace,
      });
      return { ...measured, readings: [...measured.readings, ...minimal] };
    },
  };
});

async function measureMinimal(
  { scope, generator }: BenchmarkContext,
  operation: LoadOperation,
  pace: { readonly perSecond: number; readonly requests: number },
): Promise<Reading> {
  const ports = await minimalEnsemblePorts(scope);
  const { text, keys } = loads[operation];
  const plan = { ...referenceLoad, ...pace, operation, keys, folder: '/load', ports };
  return { subject: pacedSubject(text), metric: 'minimalP99', value: (await generator.run(plan)).p99Ms };
}

async function referencePlan(context: BenchmarkContext, operation: LoadOperation): Promise<RequestLoad> {
  const ensemble = await context.getEnsemble();
  const { requests, keys: defaultKeys } = loads[operation];
  const keys = Math.ceil(defaultKeys * Math.min(1, context.scale / keysScaleThreshold));
  return {
    ...referenceLoad,
    ports: ensemble.members.map((member) => ensemble.port(member)),
    operation,
    requests: Math.ceil(requests * context.scale),
    folder: await createLoadTree(ensemble, keys),
    keys,
  };
}

const singleRequests = 2_000;

/** Latency of sequential requests. Runs rotate through the members to cover both leader and followers. */
export const latencyBenchmark: Benchmark = {
  name: 'single',
  text: 'one request at a time',
  warmUp: true,
  runsMax: () => Number.POSITIVE_INFINITY,
  run: async (context) => {
    const ensemble = await context.getEnsemble();
    const { members } = ensemble;
    const folder = await createLoadTree(ensemble, 1);
    const plan = (operation: LoadOperation): LoadPlan => ({
      kind: 'requests',
      ports: [ensemble.port(members[context.run % members.length] ?? 1)],
      sessions: 1,
      inFlightPerSession: 1,
      valueBytes,
      operation,
      requests: Math.ceil(singleRequests * context.scale),
      folder,
      keys: 1,
    });
    const set = await context.generator.run(plan('set'));
    const get = await context.generator.run(plan('get'));
    return {
      readings: [
        { subject: subjects.singleSet, metric: 'p50', value: set.p50Ms },
        { subject: subjects.singleGet, metric: 'p50', value: get.p50Ms },
      ],
    };
  },
};

const churnedSessions = 4_000;

export const sessionBenchmark: Benchmark = {
  name: 'sessions',
  text: 'session opened and closed',
  warmUp: true,
  runsMax: () => Number.POSITIVE_INFINITY,
  run: async (context) => {
    const ensemble = await context.getEnsemble();
    return measurePlan(context, 'session opened and closed', {
      kind: 'sessions',
      ports: ensemble.members.map((member) => ensemble.port(member)),
      sessions: Math.ceil(churnedSessions * context.scale),
      parallel: 64,
    });
  },
};

const watchers = 10_000;

export const watchBenchmark: Benchmark = {
  name: 'watches',
  text: 'event to 10,000 watchers',
  warmUp: false,
  runsMax: () => 3,
  run: async (context) => {
    const ensemble = await context.getEnsemble();
    const sessions = Math.ceil(watchers * context.scale);
    return measurePlan(context, `event to ${sessions.toLocaleString('en')} watchers`, {
      kind: 'watches',
      ports: ensemble.members.map((member) => ensemble.port(member)),
      sessions,
      folder: await createLoadTree(ensemble, 1),
      keys: 1,
      rounds: 5,
    });
  },
};

async function measurePlan(
  { generator, getEnsemble }: BenchmarkContext,
  text: string,
  plan: LoadPlan,
): Promise<RunReadings> {
  const ensemble = await getEnsemble();
  const measured = await measureUsage(ensemble.pids(), () => generator.run(plan));
  const { value: result, memberSeconds, usage } = measured;
  const reading = (metric: Metric, value: number) => ({ subject: text, metric, value });
  const readings = [
    reading('throughput', (result.count / result.elapsedMs) * 1e3),
    reading('p50', result.p50Ms),
    reading('p99', result.p99Ms),
    reading('p999', result.p999Ms),
    reading('processor', (memberSeconds / result.count) * 1e6),
  ];
  return { readings, usage };
}
