/** Measures write unavailability at startup and after a leader failure. */
import { setTimeout as sleep } from 'node:timers/promises';
import { type FaultKind, faultKinds } from '../engine.ts';
import type { Measure, Subject } from '../measure.ts';
import { type Reading, subjects } from '../rows.ts';
import { createFirst, openBenchClient, startWriteStream } from './write-stream.ts';

const warmUpMs = 200;
/** Writing continues this long after the failover to catch late disconnects. */
const aftermathMs = 200;
/** ZooKeeper takes 10 s to detect a paused leader, so it gets fewer runs. */
const slowPauseRunsMax = 3;
const idleMs = 6_000;

/** Time from launching a fresh ensemble to the first acknowledged write. */
export const coldStartMeasure: Measure = {
  name: 'cold',
  text: subjects.cold,
  warmUp: false,
  runsMax: () => Number.POSITIVE_INFINITY,
  once: async ({ engine }) => {
    const prepared = await engine.prepare();
    try {
      const startedMs = performance.now();
      const ensemble = await prepared.launch();
      const client = openBenchClient(ensemble.connect(ensemble.members));
      await createFirst(client, '/first');
      const value = performance.now() - startedMs;
      await client.close();
      return { readings: [{ subject: subjects.cold, metric: 'duration', value }] };
    } finally {
      await prepared.close();
    }
  },
};

export const faultMeasures: readonly Measure[] = faultKinds.map((fault) => ({
  name: fault,
  text: subjects[fault],
  warmUp: false,
  runsMax: (engine) => {
    if (engine === 'muster') return Number.POSITIVE_INFINITY;
    return { kill: Number.POSITIVE_INFINITY, pause: slowPauseRunsMax, partition: 0 }[fault];
  },
  once: async (subject) => ({ readings: await failover(subject, fault) }),
}));

/** Fails the leader while a client writes through a follower, then restores the ensemble. */
async function failover({ running }: Subject, fault: FaultKind): Promise<readonly Reading[]> {
  const ensemble = await running();
  const leader = await ensemble.leader();
  const survivors = ensemble.members.filter((member) => member !== leader);
  const stream = await startWriteStream(ensemble.connect(survivors));
  await sleep(warmUpMs);
  const faultMs = performance.now();
  const injected = ensemble.inject(fault, leader);
  const pauseMs = (await stream.firstWriteSentAfter(faultMs)) - faultMs;
  await sleep(aftermathMs);
  const { disconnects, errors } = await stream.stop();
  await injected;
  await ensemble.repair(fault, leader);
  await ensemble.untilHealthy();
  const subject = subjects[fault];
  return [
    { subject, metric: 'duration', value: pauseMs },
    { subject, metric: 'seen', value: disconnects + errors },
  ];
}

/** The leader fails after members have entered idle mode; a connected client writes only afterwards. */
export const idleFaultMeasures: readonly Measure[] = (['kill', 'pause'] as const).map((fault) => ({
  name: `idle-${fault}`,
  text: `idle ${subjects[fault]}`,
  warmUp: false,
  runsMax: (engine) => (engine === 'muster' ? Number.POSITIVE_INFINITY : slowPauseRunsMax),
  once: async ({ running, run }) => {
    const ensemble = await running();
    const leader = await ensemble.leader();
    const client = openBenchClient(ensemble.connect(ensemble.members.filter((member) => member !== leader)));
    await createFirst(client, `/before-${fault}-${run}`);
    // Vary the phase relative to the heartbeat interval.
    await sleep(idleMs + 37 * run);
    const faultMs = performance.now();
    const injected = ensemble.inject(fault, leader);
    await createFirst(client, `/after-${fault}-${run}`);
    const value = performance.now() - faultMs;
    await Promise.all([client.close(), injected]);
    await ensemble.repair(fault, leader);
    await ensemble.untilHealthy();
    return { readings: [{ subject: `idle ${subjects[fault]}`, metric: 'duration', value }] };
  },
}));
