/** Throughput and latency benchmarks. The reference load is 12 sessions with 32 requests in flight each. */
import { type LoadOperation, type LoadPlan, loadOperations } from '../load/load-plan.ts';
import type { Measure, RunReadings, Subject } from '../measure.ts';
import { type Metric, subjects } from '../rows.ts';
import { measureUsage } from '../usage.ts';
import { freshFolder } from './fresh-folder.ts';

const valueBytes = 100;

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
const keysShareMin = 0.1;

export const loadMeasures: readonly Measure[] = loadOperations.map((operation) => ({
  name: operation,
  text: loads[operation].text,
  warmUp: true,
  runsMax: () => Number.POSITIVE_INFINITY,
  once: (subject) => underLoad(subject, operation),
}));

async function underLoad(subject: Subject, operation: LoadOperation): Promise<RunReadings> {
  const ensemble = await subject.running();
  const { text, requests, keys: usualKeys } = loads[operation];
  const keys = Math.ceil(usualKeys * Math.min(1, subject.share / keysShareMin));
  return drive(subject, text, {
    kind: 'requests',
    ports: ensemble.members.map((member) => ensemble.port(member)),
    sessions: 12,
    inFlightPerSession: 32,
    valueBytes,
    operation,
    requests: Math.ceil(requests * subject.share),
    folder: await freshFolder(ensemble, keys),
    keys,
  });
}

const singleRequests = 2_000;

/** Latency of sequential requests. Runs rotate through the members to cover both leader and followers. */
export const singleMeasure: Measure = {
  name: 'single',
  text: 'one request at a time',
  warmUp: true,
  runsMax: () => Number.POSITIVE_INFINITY,
  once: async (subject) => {
    const ensemble = await subject.running();
    const { members } = ensemble;
    const folder = await freshFolder(ensemble, 1);
    const plan = (operation: LoadOperation): LoadPlan => ({
      kind: 'requests',
      ports: [ensemble.port(members[subject.run % members.length] ?? 1)],
      sessions: 1,
      inFlightPerSession: 1,
      valueBytes,
      operation,
      requests: Math.ceil(singleRequests * subject.share),
      folder,
      keys: 1,
    });
    const set = await subject.generator.run(plan('set'));
    const get = await subject.generator.run(plan('get'));
    return {
      readings: [
        { subject: subjects.singleSet, metric: 'p50', value: set.p50Ms },
        { subject: subjects.singleGet, metric: 'p50', value: get.p50Ms },
      ],
    };
  },
};

const churnedSessions = 4_000;

export const sessionMeasure: Measure = {
  name: 'sessions',
  text: 'session opened and closed',
  warmUp: true,
  runsMax: () => Number.POSITIVE_INFINITY,
  once: async (subject) => {
    const ensemble = await subject.running();
    return drive(subject, 'session opened and closed', {
      kind: 'sessions',
      ports: ensemble.members.map((member) => ensemble.port(member)),
      sessions: Math.ceil(churnedSessions * subject.share),
      parallel: 64,
    });
  },
};

const watchers = 10_000;

export const watchMeasure: Measure = {
  name: 'watches',
  text: 'event to 10,000 watchers',
  warmUp: false,
  runsMax: () => 3,
  once: async (subject) => {
    const ensemble = await subject.running();
    const sessions = Math.ceil(watchers * subject.share);
    return drive(subject, `event to ${sessions.toLocaleString('en')} watchers`, {
      kind: 'watches',
      ports: ensemble.members.map((member) => ensemble.port(member)),
      sessions,
      folder: await freshFolder(ensemble, 1),
      keys: 1,
      rounds: 5,
    });
  },
};

async function drive({ generator, running }: Subject, text: string, plan: LoadPlan): Promise<RunReadings> {
  const ensemble = await running();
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
