/** Member-level probes. */
import { z } from 'zod';
import { memberOf, works } from '../members.ts';
import type { Observation } from '../observation.ts';
import { eventsSince, injectionWallMs } from './moments.ts';
import { probe } from './probe.ts';

const member = z.strictObject({ member: z.number().int().describe('The member id.') });
/** A lagging member is stalled if it applies nothing for this long. */
const standstillMs = 5_000;

export const ofMembers = {
  process: probe({
    words: 'process state; `gone` if the member does not exist',
    value: ['stopped', 'starting', 'up', 'paused', 'stopping', 'crashed', 'gone'],
    arguments: member,
    read: ({ ensemble }, { member: id }) => memberOf(ensemble, id)?.process.kind ?? 'gone',
  }),
  works: probe({
    words: 'whether the member is running, follows the leader, serves clients and is caught up',
    value: 'boolean',
    arguments: member,
    read: ({ ensemble }, { member: id }) => works(ensemble, id),
  }),
  standing: probe({
    words: 'membership status',
    value: ['making', 'joining', 'learner', 'voter', 'lost', 'gone'],
    arguments: member,
    read: ({ ensemble }, { member: id }) => memberOf(ensemble, id)?.standing ?? 'gone',
  }),
  role: probe({
    words: 'the Raft role that the member reports; null without a status report',
    value: ['follower', 'preCandidate', 'candidate', 'leader'],
    arguments: member,
    read: ({ ensemble }, { member: id }) => memberOf(ensemble, id)?.report?.role ?? null,
  }),
  incarnation: probe({
    words: 'whether the member has the same data directory as before the injection',
    value: ['kept', 'new', 'unknown'],
    arguments: member,
    read: ({ ensemble, before }, { member: id }) => {
      const now = memberOf(ensemble, id)?.report?.incarnation;
      if (now === undefined || before === null) return 'unknown';
      return memberOf(before, id)?.report?.incarnation === now ? 'kept' : 'new';
    },
  }),
  restarted: probe({
    words: 'whether the process has been started since the injection',
    value: 'boolean',
    arguments: member,
    read: (observation, { member: id }) =>
      eventsSince(observation, injectionWallMs(observation)).some(
        (event) => event.kind === 'memberStarted' && event.member === id,
      ),
  }),
  lag: probe({
    words: 'committed entries not yet applied; null without a status report',
    value: 'number',
    unit: 'entries',
    arguments: member,
    read: ({ ensemble }, { member: id }) => lagOf(ensemble, id),
  }),
  applies: probe({
    words: 'whether the member is applying committed entries; false without a status report',
    value: 'boolean',
    arguments: member,
    read: applies,
  }),
  disk: probe({
    words: 'disk state; null without a status report',
    value: ['ok', 'full', 'failing'],
    arguments: member,
    read: ({ ensemble }, { member: id }) => memberOf(ensemble, id)?.report?.disk.kind ?? null,
  }),
  fsync: probe({
    words: 'p99 fsync latency; null without a status report',
    value: 'number',
    unit: 'ms',
    arguments: member,
    read: ({ ensemble }, { member: id }) => memberOf(ensemble, id)?.report?.fsyncP99Ms ?? null,
  }),
  sessions: probe({
    words: 'number of client connections',
    value: 'number',
    arguments: member,
    read: ({ ensemble }, { member: id }) => memberOf(ensemble, id)?.report?.connections ?? 0,
  }),
} as const;

function lagOf(ensemble: Observation['ensemble'], id: number): number | null {
  const applied = memberOf(ensemble, id)?.report?.applied;
  if (applied === undefined) return null;
  return Math.max(0, ...ensemble.members.map(({ report }) => (report?.commit ?? 0) - applied));
}

function applies(
  { ensemble, looks, nowMs }: Observation,
  { member: id }: { readonly member: number },
): boolean {
  const lag = lagOf(ensemble, id);
  if (lag === null || memberOf(ensemble, id)?.process.kind !== 'up') return false;
  const earlier = looks.findLast(({ atMs }) => nowMs - atMs >= standstillMs)?.ensemble;
  const appliedNow = memberOf(ensemble, id)?.report?.applied ?? 0;
  const appliedThen = earlier === undefined ? null : memberOf(earlier, id)?.report?.applied;
  return lag === 0 || appliedThen === null || appliedThen === undefined || appliedNow > appliedThen;
}
