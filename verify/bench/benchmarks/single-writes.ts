/**
 * One session that sends a write and waits for its reply, at the leader and at a follower. The same run measures
 * what a commit cannot avoid: one synced write, and its round trips on loopback.
 */
import { closeSync, fdatasyncSync, mkdtempSync, openSync, rmSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Benchmark, BenchmarkContext } from '../benchmark.ts';
import type { LoadGenerator } from '../generators/generator.ts';
import { type Reading, subjects } from '../metrics.ts';
import { minimalEnsemblePorts } from '../minimal-ensemble.ts';
import { cpuSeconds } from '../usage.ts';
import { createLoadTree } from './load-tree.ts';

const warmUpMs = 25_000;
const roundMs = 4_000;
const limitRoundMs = 1_000;
const batchRequests = 2_000;
/** About the size of the log's frame for a value of 100 bytes. */
const frameBytes = 200;

/** A commit at the leader needs a round trip from the client, and one to a follower. A follower adds one to the leader. */
const places = [
  { subject: subjects.leaderSet, isLeader: true, roundTrips: 2 },
  { subject: subjects.followerSet, isLeader: false, roundTrips: 3 },
] as const;

export const singleWriteBenchmark: Benchmark = {
  name: 'single-set',
  text: 'one set at a time',
  warmUp: true,
  runsMax: () => Number.POSITIVE_INFINITY,
  run: async (context) => {
    // The limits come first, because `getEnsemble` resumes the paused ensemble.
    const limits = context.engine.name === 'muster' ? await measureLimits(context) : [];
    return { readings: [...(await measureEnsemble(context)), ...limits] };
  },
};

async function measureEnsemble(context: BenchmarkContext): Promise<readonly Reading[]> {
  const { engine, generator, run, scale } = context;
  const ensemble = await context.getEnsemble();
  const folder = await createLoadTree(ensemble, 1);
  const leader = await ensemble.leader();
  const follower = ensemble.members.find((member) => member !== leader) ?? leader;
  // Muster's supervisor runs in this process.
  const pids = engine.name === 'zookeeper' ? ensemble.pids() : [...ensemble.pids(), process.pid];
  const durationMs = (run === 0 ? warmUpMs / places.length : roundMs) * scale;
  const readings: Reading[] = [];
  for (const { subject, isLeader } of places) {
    const port = ensemble.port(isLeader ? leader : follower);
    const beforeSeconds = cpuSeconds(pids);
    const { count, perSecond } = await sendInTurn(generator, { port, folder, durationMs, operation: 'set' });
    readings.push(
      { subject, metric: 'throughput', value: perSecond },
      { subject, metric: 'processor', value: ((cpuSeconds(pids) - beforeSeconds) / count) * 1e6 },
    );
  }
  return readings;
}

async function measureLimits({
  scope,
  generator,
  run,
  scale,
}: BenchmarkContext): Promise<readonly Reading[]> {
  const [leaderPort = 0, followerPort = 0] = await minimalEnsemblePorts(scope);
  const load = { folder: '/load', durationMs: (run === 0 ? roundMs : limitRoundMs) * scale };
  const syncMs = syncedWriteMs(Math.ceil(batchRequests * Math.min(1, scale)));
  // A minimal server answers a read at once.
  const reads = await sendInTurn(generator, { ...load, port: leaderPort, operation: 'get' });
  const roundTripMs = 1e3 / reads.perSecond;
  const readings: Reading[] = [
    { subject: subjects.syncedWrite, metric: 'duration', value: syncMs },
    { subject: subjects.roundTrip, metric: 'duration', value: roundTripMs },
  ];
  for (const { subject, isLeader, roundTrips } of places) {
    const port = isLeader ? leaderPort : followerPort;
    const { perSecond } = await sendInTurn(generator, { ...load, port, operation: 'set' });
    readings.push(
      { subject, metric: 'throughputLimit', value: 1e3 / (syncMs + roundTrips * roundTripMs) },
      { subject, metric: 'minimalThroughput', value: perSecond },
    );
  }
  return readings;
}

interface SequentialLoad {
  readonly port: number;
  readonly folder: string;
  readonly operation: 'set' | 'get';
  readonly durationMs: number;
}

/** Sends batches of requests, one request at a time, until the duration has passed. */
async function sendInTurn(generator: LoadGenerator, { port, durationMs, ...load }: SequentialLoad) {
  const requests = Math.ceil(Math.min(batchRequests, durationMs));
  const session = { sessions: 1, inFlightPerSession: 1, valueBytes: 100, keys: 1, ports: [port] };
  let count = 0;
  let elapsedMs = 0;
  while (elapsedMs < durationMs) {
    const batch = await generator.run({ kind: 'requests', ...load, ...session, requests });
    count += batch.count;
    elapsedMs += batch.elapsedMs;
  }
  return { count, perSecond: (count / elapsedMs) * 1e3 };
}

/** The mean time of a write within a file's allocated blocks, which leaves no metadata to sync. */
function syncedWriteMs(count: number): number {
  const folder = mkdtempSync(join(tmpdir(), 'muster-bench-sync-'));
  const file = openSync(join(folder, 'log'), 'w');
  try {
    for (let at = 0; at < count; at += 1) writeSync(file, Buffer.alloc(frameBytes));
    fdatasyncSync(file);
    const frame = Buffer.alloc(frameBytes, 1);
    const startedMs = performance.now();
    for (let at = 0; at < count; at += 1) {
      writeSync(file, frame, 0, frameBytes, at * frameBytes);
      fdatasyncSync(file);
    }
    return (performance.now() - startedMs) / count;
  } finally {
    closeSync(file);
    rmSync(folder, { recursive: true });
  }
}
