/** Probes of the service as measured by the workload clients. */
import { z } from 'zod';
import type { WorkloadSecond } from '#api/workload/workload.ts';
import { duration, durationMs } from '../duration.ts';
import type { Observation } from '../observation.ts';
import { defineProbe } from './probe.ts';
import { injectionWallMs, secondsWithin } from './time-ranges.ts';

const noArguments = z.strictObject({});
const over = duration.default('10s').describe('Length of the measurement window, which ends now.');
const operations = z.enum(['writes', 'reads']).default('writes').describe('The operation type.');
const windowArguments = z.strictObject({ over });
const latencyArguments = z.strictObject({ of: operations, over });
/** The service counts as down if the newest workload sample is older than this. */
const staleAfterMs = 5_000;

export const serviceProbes = {
  service: defineProbe({
    description: 'consecutive seconds, up to now, with a quorum-confirmed write and read',
    value: 'number',
    unit: 's',
    arguments: noArguments,
    read: ({ workload, wallMs }) => {
      const newest = workload.seconds.at(-1);
      if (workload.state !== 'running' || newest === undefined || wallMs - newest.atMs > staleAfterMs)
        return 0;
      return (
        workload.seconds.length - 1 - workload.seconds.findLastIndex(({ probe: result }) => result === 'bad')
      );
    },
  }),
  availability: defineProbe({
    description: 'share of successful seconds or requests since the injection',
    value: 'number',
    unit: '%',
    arguments: z.strictObject({
      of: z.enum(['seconds', 'requests']).default('seconds').describe('The unit to count.'),
    }),
    read: (observation, { of }) => {
      const seconds = secondsWithin(observation, {
        fromMs: injectionWallMs(observation),
        toMs: observation.wallMs,
      });
      const good = seconds.filter(({ probe: result }) => result === 'good').length;
      if (of === 'requests') return 100 - failedPercent(seconds);
      return seconds.length === 0 ? 100 : (100 * good) / seconds.length;
    },
  }),
  writeGap: defineProbe({
    description: 'the longest time without an acknowledged write since the injection',
    value: 'number',
    unit: 'ms',
    arguments: noArguments,
    read: (observation) => {
      const sinceMs = injectionWallMs(observation);
      const gaps = observation.workload.seconds.map(({ gap }) => gap.toMs - Math.max(gap.fromMs, sinceMs));
      return Math.max(0, ...gaps);
    },
  }),
  latency: defineProbe({
    description: 'median of the per-second p99 latencies; null without operations',
    value: 'number',
    unit: 'ms',
    arguments: latencyArguments,
    read: (observation, { of, over: period }) => medianP99Ms(recentSeconds(observation, period), of),
  }),
  slowdown: defineProbe({
    description: '`latency` divided by its value before the injection; null if either is missing',
    value: 'number',
    arguments: latencyArguments,
    read: (observation, { of, over: period }) => {
      const before = secondsWithin(observation, { fromMs: 0, toMs: injectionWallMs(observation) });
      const current = medianP99Ms(recentSeconds(observation, period), of);
      const baseline = medianP99Ms(before, of);
      // Clamp to 1 ms: ratios of smaller latencies are noise.
      return current === null || baseline === null ? null : Math.max(1, current) / Math.max(1, baseline);
    },
  }),
  errors: defineProbe({
    description: 'failed requests, including those with an unknown outcome',
    value: 'number',
    unit: '%',
    arguments: windowArguments,
    read: (observation, { over: period }) => failedPercent(recentSeconds(observation, period)),
  }),
  requests: defineProbe({
    description: 'rate of successful requests',
    value: 'number',
    unit: '/s',
    arguments: windowArguments,
    read: (observation, { over: period }) => {
      const seconds = recentSeconds(observation, period);
      const succeeded = seconds.reduce((sum, { writes, reads }) => sum + writes.ok + reads.ok, 0);
      return seconds.length === 0 ? 0 : succeeded / seconds.length;
    },
  }),
  expiredSessions: defineProbe({
    description: 'sessions that expired since the injection',
    value: 'number',
    arguments: noArguments,
    read: (observation) => {
      const range = { fromMs: injectionWallMs(observation), toMs: observation.wallMs };
      return secondsWithin(observation, range).reduce((sum, { expiredSessions }) => sum + expiredSessions, 0);
    },
  }),
  serverList: defineProbe({
    description: 'whether the clients have the current server list; `none` without clients',
    value: ['current', 'stale', 'none'],
    arguments: noArguments,
    read: ({ workload: { servers }, ensemble }) => {
      if (servers === null) return 'none';
      return normalizeServers(servers) === normalizeServers(ensemble.connect) ? 'current' : 'stale';
    },
  }),
  clients: defineProbe({
    description: 'client connections relative to just before the injection',
    value: 'number',
    unit: '%',
    arguments: noArguments,
    read: ({ ensemble, before }) => {
      const baseline = connectionsOf(before);
      return baseline === 0 ? 100 : (100 * connectionsOf(ensemble)) / baseline;
    },
  }),
} as const;

function recentSeconds(observation: Observation, period: string): readonly WorkloadSecond[] {
  const { wallMs } = observation;
  return secondsWithin(observation, { fromMs: wallMs - durationMs(period), toMs: wallMs });
}

/** The median ignores a single bad second, which the `service` probe detects. */
function medianP99Ms(seconds: readonly WorkloadSecond[], of: 'writes' | 'reads'): number | null {
  const latencies = seconds.flatMap((second) => second[of].p99Ms ?? []).sort((a, b) => a - b);
  return latencies[Math.floor(latencies.length / 2)] ?? null;
}

function failedPercent(seconds: readonly WorkloadSecond[]): number {
  const tallies = seconds.flatMap(({ writes, reads }) => [writes, reads]);
  const bad = tallies.reduce((sum, { failed, unknown }) => sum + failed + unknown, 0);
  const all = bad + tallies.reduce((sum, { ok }) => sum + ok, 0);
  return all === 0 ? 0 : (100 * bad) / all;
}

function connectionsOf(ensemble: Observation['before']): number {
  return (ensemble?.members ?? []).reduce((sum, { process, report }) => {
    return process.kind === 'up' ? sum + (report?.connections ?? 0) : sum;
  }, 0);
}

function normalizeServers(servers: string): string {
  return servers.split(',').sort().join();
}
