/** Measures write unavailability at startup and after a leader failure. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Benchmark, BenchmarkContext } from '../benchmark.ts';
import { type FaultKind, faultKinds } from '../engine.ts';
import { type Reading, subjects } from '../metrics.ts';
import { ensureZnode, openBenchClient, startWriteStream } from './write-stream.ts';

const warmUpMs = 200;
/** Writing continues this long after the failover to catch late disconnects. */
const cooldownMs = 200;
/** ZooKeeper takes 10 s to detect a paused leader, so it gets fewer runs. */
const slowPauseRunsMax = 3;
const idleMs = 6_000;

/** Time from launching a fresh ensemble to the first acknowledged write. */
export const coldStartBenchmark: Benchmark = {
  name: 'cold',
  text: subjects.cold,
  warmUp: false,
  runsMax: () => Number.POSITIVE_INFINITY,
  run: async ({ engine }) => {
    const prepared = await engine.prepare();
    try {
      const startedMs = performance.now();
      const ensemble = await prepared.launch();
      const client = openBenchClient(ensemble.connectionString(ensemble.members));
      await ensureZnode(client, '/first');
      const value = performance.now() - startedMs;
      await client.close();
      return { readings: [{ subject: subjects.cold, metric: 'duration', value }] };
    } finally {
      await prepared.close();
    }
  },
};

export const failoverBenchmarks: readonly Benchmark[] = faultKinds.map((fault) => ({
  name: fault,
  text: subjects[fault],
  warmUp: false,
  runsMax: (engine) => {
    if (engine !== 'zookeeper') return Number.POSITIVE_INFINITY;
    return { kill: Number.POSITIVE_INFINITY, pause: slowPauseRunsMax, partition: 0 }[fault];
  },
  run: async (context) => ({ readings: await failover(context, fault) }),
}));

/** Fails the leader while a client writes through a follower, then restores the ensemble. */
async function failover({ getEnsemble }: BenchmarkContext, fault: FaultKind): Promise<readonly Reading[]> {
  const ensemble = await getEnsemble();
  const leader = await ensemble.leader();
  const survivors = ensemble.members.filter((member) => member !== leader);
  const stream = await startWriteStream(ensemble.connectionString(survivors));
  await sleep(warmUpMs);
  const faultMs = performance.now();
  const injected = ensemble.inject(fault, leader);
  const pauseMs = (await stream.firstWriteSentAfter(faultMs)) - faultMs;
  await sleep(cooldownMs);
  const { disconnects, errors } = await stream.stop();
  await injected;
  await ensemble.heal(fault, leader);
  await ensemble.untilHealthy();
  const subject = subjects[fault];
  return [
    { subject, metric: 'duration', value: pauseMs },
    { subject, metric: 'seen', value: disconnects + errors },
  ];
}

/** The leader fails after members have entered idle mode; a connected client writes only afterwards. */
export const idleFailoverBenchmarks: readonly Benchmark[] = (['kill', 'pause'] as const).map((fault) => ({
  name: `idle-${fault}`,
  text: `idle ${subjects[fault]}`,
  warmUp: false,
  runsMax: (engine) => (engine === 'muster' ? Number.POSITIVE_INFINITY : slowPauseRunsMax),
  run: async ({ getEnsemble, run }) => {
    const ensemble = await getEnsemble();
    const leader = await ensemble.leader();
    const client = openBenchClient(
      ensemble.connectionString(ensemble.members.filter((member) => member !== leader)),
    );
    await ensureZnode(client, `/before-${fault}-${run}`);
    // Vary the phase relative to the heartbeat interval.
    await sleep(idleMs + 37 * run);
    const faultMs = performance.now();
    const injected = ensemble.inject(fault, leader);
    await ensureZnode(client, `/after-${fault}-${run}`);
    const value = performance.now() - faultMs;
    await Promise.all([client.close(), injected]);
    await ensemble.heal(fault, leader);
    await ensemble.untilHealthy();
    return { readings: [{ subject: `idle ${subjects[fault]}`, metric: 'duration', value }] };
  },
}));
