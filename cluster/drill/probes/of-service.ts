/** Probes of the service as measured by the workload clients. */
import { z } from 'zod';
import type { WorkloadSecond } from '../../api/workload.ts';
import { duration, durationMs } from '../duration.ts';
import type { Observation } from '../observation.ts';
import { injectionWallMs, secondsWithin } from './moments.ts';
import { probe } from './probe.ts';

const nothing = z.strictObject({});
const over = duration.default('10s').describe('Length of the measurement window, which ends now.');
const operations = z.enum(['writes', 'reads']).default('writes').describe('The operation type.');
const spell = z.strictObject({ over });
const spellOf = z.strictObject({ of: operations, over });
/** The service counts as down if the newest workload sample is older than this. */
const silenceMs = 5_000;

export const ofService = {
  service: probe({
    words: 'consecutive seconds, up to now, with a quorum-confirmed write and read',
    value: 'number',
    unit: 's',
    arguments: nothing,
    read: ({ workload, wallMs }) => {
      const newest = workload.seconds.at(-1);
      if (workload.state !== 'running' || newest === undefined || wallMs - newest.atMs > silenceMs) return 0;
      return (
        workload.seconds.length - 1 - workload.seconds.findLastIndex(({ probe: found }) => found === 'bad')
      );
    },
  }),
  availability: probe({
    words: 'share of successful seconds or requests since the injection',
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
      const good = seconds.filter(({ probe: found }) => found === 'good').length;
      if (of === 'requests') return 100 - failedPercent(seconds);
      return seconds.length === 0 ? 100 : (100 * good) / seconds.length;
    },
  }),
  writeGap: probe({
    words: 'the longest time without an acknowledged write since the injection',
    value: 'number',
    unit: 'ms',
    arguments: nothing,
    read: (observation) => {
      const sinceMs = injectionWallMs(observation);
      const gaps = observation.workload.seconds.map(({ gap }) => gap.toMs - Math.max(gap.fromMs, sinceMs));
      return Math.max(0, ...gaps);
    },
  }),
  latency: probe({
    words: 'median of the per-second p99 latencies; null without operations',
    value: 'number',
    unit: 'ms',
    arguments: spellOf,
    read: (observation, { of, over: long }) => usualP99Ms(lately(observation, long), of),
  }),
  slowdown: probe({
    words: '`latency` divided by its value before the injection; null if either is missing',
    value: 'number',
    arguments: spellOf,
    read: (observation, { of, over: long }) => {
      const before = secondsWithin(observation, { fromMs: 0, toMs: injectionWallMs(observation) });
      const [now, then] = [usualP99Ms(lately(observation, long), of), usualP99Ms(before, of)];
      // Clamp to 1 ms: ratios of smaller latencies are noise.
      return now === null || then === null ? null : Math.max(1, now) / Math.max(1, then);
    },
  }),
  errors: probe({
    words: 'failed requests, including those with an unknown outcome',
    value: 'number',
    unit: '%',
    arguments: spell,
    read: (observation, { over: long }) => failedPercent(lately(observation, long)),
  }),
  requests: probe({
    words: 'rate of successful requests',
    value: 'number',
    unit: '/s',
    arguments: spell,
    read: (observation, { over: long }) => {
      const seconds = lately(observation, long);
      const answered = seconds.reduce((sum, { writes, reads }) => sum + writes.ok + reads.ok, 0);
      return seconds.length === 0 ? 0 : answered / seconds.length;
    },
  }),
  expiredSessions: probe({
    words: 'sessions that expired since the injection',
    value: 'number',
    arguments: nothing,
    read: (observation) => {
      const span = { fromMs: injectionWallMs(observation), toMs: observation.wallMs };
      return secondsWithin(observation, span).reduce((sum, { expiredSessions }) => sum + expiredSessions, 0);
    },
  }),
  serverList: probe({
    words: 'whether the clients have the current server list; `none` without clients',
    value: ['present', 'stale', 'none'],
    arguments: nothing,
    read: ({ workload: { servers }, ensemble }) => {
      if (servers === null) return 'none';
      return sorted(servers) === sorted(ensemble.connect) ? 'present' : 'stale';
    },
  }),
  clients: probe({
    words: 'client connections relative to just before the injection',
    value: 'number',
    unit: '%',
    arguments: nothing,
    read: ({ ensemble, before }) => {
      const then = connectionsOf(before);
      return then === 0 ? 100 : (100 * connectionsOf(ensemble)) / then;
    },
  }),
} as const;

function lately(observation: Observation, long: string): readonly WorkloadSecond[] {
  const { wallMs } = observation;
  return secondsWithin(observation, { fromMs: wallMs - durationMs(long), toMs: wallMs });
}

/** The median ignores a single bad second, which the `service` probe detects. */
function usualP99Ms(seconds: readonly WorkloadSecond[], of: 'writes' | 'reads'): number | null {
  const known = seconds.flatMap((second) => second[of].p99Ms ?? []).sort((a, b) => a - b);
  return known[Math.floor(known.length / 2)] ?? null;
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

function sorted(servers: string): string {
  return servers.split(',').sort().join();
}
