/** Member-level probes. */
import { z } from 'zod';
import { isMemberHealthy, memberOf } from '../members.ts';
import type { Observation } from '../observation.ts';
import { defineProbe } from './probe.ts';
import { eventsSince, injectionWallMs } from './time-ranges.ts';

const memberArgument = z.strictObject({ member: z.number().int().describe('The member id.') });
/** A lagging member is stalled if it applies nothing for this long. */
const stallTimeoutMs = 5_000;

export const memberProbes = {
  process: defineProbe({
    description: 'process state; `absent` if the member does not exist',
    value: ['stopped', 'starting', 'up', 'paused', 'stopping', 'crashed', 'absent'],
    arguments: memberArgument,
    read: ({ ensemble }, { member: id }) => memberOf(ensemble, id)?.process.kind ?? 'absent',
  }),
  memberHealthy: defineProbe({
    description: 'whether the member is running, follows the leader, serves clients and is caught up',
    value: 'boolean',
    arguments: memberArgument,
    read: ({ ensemble }, { member: id }) => isMemberHealthy(ensemble, id),
  }),
  membership: defineProbe({
    description: 'membership status',
    value: ['creating', 'joining', 'learner', 'voter', 'lost', 'absent'],
    arguments: memberArgument,
    read: ({ ensemble }, { member: id }) => memberOf(ensemble, id)?.membership ?? 'absent',
  }),
  role: defineProbe({
    description: 'the Raft role that the member reports; null without a status report',
    value: ['follower', 'preCandidate', 'candidate', 'leader'],
    arguments: memberArgument,
    read: ({ ensemble }, { member: id }) => memberOf(ensemble, id)?.report?.role ?? null,
  }),
  incarnation: defineProbe({
    description: 'whether the member has the same data directory as before the injection',
    value: ['kept', 'new', 'unknown'],
    arguments: memberArgument,
    read: ({ ensemble, before }, { member: id }) => {
      const current = memberOf(ensemble, id)?.report?.incarnation;
      if (current === undefined || before === null) return 'unknown';
      return memberOf(before, id)?.report?.incarnation === current ? 'kept' : 'new';
    },
  }),
  restarted: defineProbe({
    description: 'whether the process has been started since the injection',
    value: 'boolean',
    arguments: memberArgument,
    read: (observation, { member: id }) =>
      eventsSince(observation, injectionWallMs(observation)).some(
        (event) => event.kind === 'memberStarted' && event.member === id,
      ),
  }),
  lag: defineProbe({
    description: 'committed entries not yet applied; null without a status report',
    value: 'number',
    unit: 'entries',
    arguments: memberArgument,
    read: ({ ensemble }, { member: id }) => lagOf(ensemble, id),
  }),
  applying: defineProbe({
    description: 'whether the member is applying committed entries; false without a status report',
    value: 'boolean',
    arguments: memberArgument,
    read: isApplying,
  }),
  disk: defineProbe({
    description: 'disk state; null without a status report',
    value: ['ok', 'full', 'failing'],
    arguments: memberArgument,
    read: ({ ensemble }, { member: id }) => memberOf(ensemble, id)?.report?.disk.kind ?? null,
  }),
  fsync: defineProbe({
    description: 'p99 fsync latency; null without a status report',
    value: 'number',
    unit: 'ms',
    arguments: memberArgument,
    read: ({ ensemble }, { member: id }) => memberOf(ensemble, id)?.report?.fsyncP99Ms ?? null,
  }),
  transactionLogs: defineProbe({
    description: 'number of transaction log files of a ZooKeeper server',
    value: 'number',
    arguments: memberArgument,
    read: ({ logCounts }, { member: id }) => logCounts?.get(id),
  }),
  clockOffset: defineProbe({
    description: 'how far the clock of the member is ahead; null without a status report',
    value: 'number',
    unit: 's',
    arguments: memberArgument,
    read: ({ ensemble }, { member: id }) => {
      const { report, reportedAtMs } = memberOf(ensemble, id) ?? {};
      return report && reportedAtMs ? (report.wallMs - reportedAtMs) / 1_000 : null;
    },
  }),
  sessions: defineProbe({
    description: 'number of client connections',
    value: 'number',
    arguments: memberArgument,
    read: ({ ensemble }, { member: id }) => memberOf(ensemble, id)?.report?.connections ?? 0,
  }),
} as const;

function lagOf(ensemble: Observation['ensemble'], id: number): number | null {
  const applied = memberOf(ensemble, id)?.report?.applied;
  if (applied === undefined) return null;
  return Math.max(0, ...ensemble.members.map(({ report }) => (report?.commit ?? 0) - applied));
}

function isApplying(
  { ensemble, samples, nowMs }: Observation,
  { member: id }: { readonly member: number },
): boolean {
  const lag = lagOf(ensemble, id);
  if (lag === null || memberOf(ensemble, id)?.process.kind !== 'up') return false;
  const earlier = samples.findLast(({ atMs }) => nowMs - atMs >= stallTimeoutMs)?.ensemble;
  const appliedNow = memberOf(ensemble, id)?.report?.applied ?? 0;
  const appliedThen = earlier === undefined ? null : memberOf(earlier, id)?.report?.applied;
  return lag === 0 || appliedThen === null || appliedThen === undefined || appliedNow > appliedThen;
}
