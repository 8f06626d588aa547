/**
 * Schemas and the command for the lanes of a timeline: the states of the writes, of each member and of the clients
 * during a range of time. The spans of a lane are in order and do not overlap. A lane has no span while its member
 * or its client does not exist, and an `unknown` span while Muster did not observe it.
 */
import { z } from 'zod';
import { displayText } from '../display-text.ts';
import { engineNames } from '../engine/engines.ts';
import { observedClient } from './observed-sessions.ts';

export const spansPerLaneMax = 200;
export const laneMarksMax = 200;
/** A client that opens a new session within this time of an expiry counts as having returned from it. */
export const returnMsMax = 60_000;
const clientLanesMax = 50;

const timeRange = z.object({ fromMs: z.number(), toMs: z.number() });
export type TimeRange = z.infer<typeof timeRange>;

/** `isMerged`: a limit has joined short spans, so the state may have lasted for only a part of this one. */
const span = timeRange.extend({ isMerged: z.literal(true).optional() });

/** `available`: a leader had a quorum, but no acknowledged write was observed, as in an idle ensemble. */
const writeSpan = span.extend({ state: z.enum(['acknowledged', 'available', 'stopped', 'unknown']) });
export type WriteSpan = z.infer<typeof writeSpan>;

const memberSpan = span.extend({
  /** A member is `electing` while it runs without a leader. A remote server that does not answer is `unreachable`. */
  state: z.enum([
    'leader',
    'follower',
    'learner',
    'electing',
    'starting',
    'paused',
    'down',
    'unreachable',
    'unknown',
  ]),
  /** The term, ballot or epoch of a leader, a follower or a learner. */
  term: z.number().nullable(),
  /** `cutOff`: its links reach no quorum. `impaired`: another health finding names it, such as a slow disk. */
  condition: z.enum(['cutOff', 'catchingUp', 'impaired']).nullable(),
});
export type MemberSpan = z.infer<typeof memberSpan>;

const clientSpan = span.extend({
  /** A `waiting` client is disconnected, cut off, or has a request that is overdue. */
  state: z.enum(['served', 'waiting', 'expired', 'unknown']),
  /** A waiting client has kept its connection, and only a response was late. */
  isSlow: z.literal(true).optional(),
  /** A waiting client has kept its connection, but has sent nothing until its session expired. */
  isSilent: z.literal(true).optional(),
  /** The number of the lane's clients that are in this state. A group shows the worst state of its live clients. */
  count: z.number(),
  /** The member of a served client. Null in a group. */
  member: z.number().nullable(),
  /** The lock that the client holds, or else one for which it is queued. Null in a group. */
  lock: z.object({ path: z.string(), isHeld: z.boolean() }).nullable(),
});
export type ClientSpan = z.infer<typeof clientSpan>;

const clientLane = z.object({
  /** `others` groups the applications without a lane of their own, and `muster` the workload and the loads. */
  kind: z.enum(['client', 'others', 'muster']),
  /** The decimal id of its first session. Null for a group. */
  session: observedClient.shape.session.nullable(),
  /** The sessions with which the client has continued. Without a common name, that is only presumed. */
  laterSessions: z
    .array(z.object({ session: z.string(), atMs: z.number(), isPresumed: z.boolean() }))
    .readonly()
    .optional(),
  name: displayText,
  count: z.number(),
  spans: z.array(clientSpan).readonly(),
});
export type ClientLane = z.infer<typeof clientLane>;

/** `timer` is the end of a fault's duration, and `outside` a signal that Muster did not send. */
export const repairActor = z.enum(['operator', 'autopilot', 'timer', 'outside']);
export type RepairActor = z.infer<typeof repairActor>;

const laneMark = z.object({
  /** A `truncation` is the removal of uncommitted entries from a member's log. */
  kind: z.enum(['fault', 'repair', 'election', 'expiry', 'truncation']),
  atMs: z.number(),
  members: z.array(z.number()).readonly(),
  /** A few words, for the picture. */
  label: displayText,
  text: displayText,
  /** Null unless the mark is a repair whose actor is known. */
  by: repairActor.nullable(),
  /** The decimal ids of the first sessions of an expiry. */
  sessions: z.array(z.string()).readonly().optional(),
  /** The indexes that a truncation has removed, both inclusive. */
  entries: z.object({ from: z.number(), to: z.number() }).optional(),
});
export type LaneMark = z.infer<typeof laneMark>;

/** The kinds of consequences, the worst first: data lost or diverged, a lock or a session lost, writes stopped, and any other. */
export const severities = ['data', 'session', 'writes', 'degraded'] as const;

/** The first lines of the account of a failure. */
export const accountOpening = z.object({
  severity: z.enum(severities),
  /** The worst consequence that was observed. */
  headline: displayText,
  reason: displayText,
  /** Whether the failure is over, and all the work that remains. */
  state: displayText,
  /** No work remains. */
  isResolved: z.boolean(),
  /** The losses of data, locks and sessions that the headline does not state. */
  otherLosses: z.array(displayText).readonly(),
  /** The start of the present stop of the writes, or null. */
  stoppedAtMs: z.number().nullable(),
});
export type AccountOpening = z.infer<typeof accountOpening>;

export const lanes = timeRange.extend({
  /** The range of time for which lanes are kept. It ends at the present. */
  recorded: timeRange,
  engine: z.enum(engineNames),
  /** The latest failure that the states alone show, in a drill or on a connection. `toMs` is null while it lasts. */
  observed: z
    .object({
      fromMs: z.number(),
      toMs: z.number().nullable(),
      /** What has happened to the members. */
      headline: displayText,
      /** It is absent if the headline is all that may be said, as while it would answer a drill's question. */
      opening: accountOpening.optional(),
    })
    .optional(),
  writes: z.array(writeSpan).readonly(),
  members: z.array(z.object({ member: z.number(), spans: z.array(memberSpan).readonly() })).readonly(),
  /** The worst affected client comes first, and the groups come last. A remote ensemble has none. */
  clients: z.array(clientLane).readonly(),
  marks: z.array(laneMark).readonly(),
  /** A limit has merged short spans into their worst state, or has left out marks. A shorter range shows them. */
  isCoarse: z.boolean(),
});
export type Lanes = z.infer<typeof lanes>;

export const laneCommands = {
  'lanes.read': {
    description: 'Returns the states of the writes, the members and the clients over time.',
    access: 'read',
    input: z.object({
      /** The range fits this failure. Without one, it is the last minute. `fromMs` and `toMs` override its ends. */
      failure: z.number().int().nullable().default(null),
      fromMs: z.number().nullable().default(null),
      toMs: z.number().nullable().default(null),
      /** In a drill or on a connection, the range fits the latest failure that the lanes show. */
      isFitted: z.boolean().optional(),
      /** The number of applications that get a lane of their own. */
      clients: z.number().int().min(0).max(clientLanesMax).default(4),
    }),
    output: lanes,
  },
} as const;
