/** Schemas for the status of a remote ensemble and its servers. */

import { z } from 'zod';
import { displayText } from '../display-text.ts';
import { unresponsive } from '../findings/health.ts';
import { impacts, pageNames } from '../runbook/runbook.ts';
import { sessionProblems } from './session-problem.ts';

/**
 * Why a server is unreachable.
 * - `silent`: the request timed out.
 * - `closed`: the server closed the connection; it may require TLS or not be ZooKeeper.
 * - `untrusted`, `otherHost`: its certificate failed CA or host name verification.
 * - `noCertificate`: the client certificate is missing or was rejected.
 */
export const unreachableReason = z.enum([
  'refused',
  'noHost',
  'silent',
  'closed',
  'noTls',
  'untrusted',
  'otherHost',
  'noCertificate',
  'other',
]);
export type UnreachableReason = z.infer<typeof unreachableReason>;

/** The parsed `srvr` response. */
const remoteServerStats = z.object({
  kind: z.literal('answered'),
  tookMs: z.number(),
  product: z.enum(['zookeeper', 'keeper']),
  version: z.string(),
  /** The server is a Raft or Paxos member of Muster, which reports the release that it implements. */
  isMuster: z.boolean().optional(),
  /** `leader`, `follower`, `observer`, `standalone` or `read-only`. */
  mode: z.string(),
  /** Hexadecimal. */
  zxid: z.string(),
  latencyMs: z.object({ min: z.number(), average: z.number(), max: z.number() }),
  connections: z.number(),
  outstanding: z.number(),
  /** The rate of received packets since the previous poll; null on the first poll. */
  perSecond: z.number().nullable(),
  znodes: z.number(),
  /** Statistics from `mntr`; null if that word is not allowed. */
  more: z.object({ watches: z.number(), dataBytes: z.number(), uptimeMs: z.number().nullable() }).nullable(),
});

/**
 * What the evidence says about an address.
 * - `confirmed`: a distinct member of the ensemble that accepts sessions.
 * - `unconfirmed`: the server is serving, but no session could be opened or its id is unknown.
 * - `duplicate`: another address of the connection is the same server, or has the same id.
 * - `foreign`: a standalone server, or a member of another ensemble.
 * - `nonVoter`: the server's role contradicts the ensemble's configuration, so it does not vote.
 * - `probableLeader`: the leader, which does not serve clients (`leaderServes=no`).
 */
const serverMembership = z.enum([
  'confirmed',
  'unconfirmed',
  'duplicate',
  'foreign',
  'nonVoter',
  'probableLeader',
]);
export type ServerMembership = z.infer<typeof serverMembership>;

export const remoteServerStatus = z.object({
  /** The 1-based position in the connection string. */
  number: z.number(),
  address: z.string(),
  /** The time of the last poll. */
  atMs: z.number().nullable(),
  /** When the current kind of state was first observed. */
  sinceMs: z.number().nullable(),
  /** From the ensemble's configuration or the server's last role. Observers do not vote. */
  isObserver: z.boolean(),
  /** Absent for a server that is not serving, unless more is known about it. */
  standing: serverMembership.optional(),
  /** The last statistics of a server that no longer reports any. */
  lastKnown: z.object({ atMs: z.number(), stats: remoteServerStats }).nullable(),
  state: z.discriminatedUnion('kind', [
    z.object({ kind: z.literal('unknown') }),
    remoteServerStats,
    /** The server is running but has no quorum. */
    z.object({ kind: z.literal('notServing') }),
    /** `srvr` is not in the server's whitelist. */
    z.object({ kind: z.literal('withheld') }),
    z.object({ kind: z.literal('unreachable'), problem: unreachableReason, words: displayText }),
  ]),
});
export type RemoteServerStatus = z.infer<typeof remoteServerStatus>;
export type RemoteServerStats = z.infer<typeof remoteServerStats>;

/** The state of the console's ZooKeeper session. */
const sessionState = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('connected'), server: z.string(), isReadOnly: z.boolean() }),
  /** `words` gives the last error of each server, and `cause` classifies it. */
  z.object({
    kind: z.literal('connecting'),
    words: displayText.nullable(),
    cause: z.enum(sessionProblems).optional(),
  }),
]);

/** The ensemble has come back with older data. `from` and `to` are hexadecimal zxids, or numbers of znodes. */
export const dataLoss = z.object({
  atMs: z.number(),
  /** `history`: the zxid has not gone back, but the znodes do not continue those that the ensemble had. */
  measure: z.enum(['zxid', 'znodes', 'history']),
  from: z.string(),
  to: z.string(),
  /** Muster has replaced the data itself, in the repair of an incident. */
  isRestore: z.boolean(),
  /** The last observation before the loss. */
  before: z.object({ atMs: z.number(), znodes: z.number() }),
});
export type DataLoss = z.infer<typeof dataLoss>;

export const remoteHealth = z.object({
  /**
   * - `unverified`: a server is serving, but some voters cannot be observed or confirmed.
   * - `noLeader`: a majority is running, but no server is serving.
   * - `unreachable`: no server responds, so the state of the ensemble is not known.
   * - `unknown`: no server has reported its state, or this computer cannot observe it.
   */
  level: z.enum(['healthy', 'degraded', 'unverified', 'noLeader', 'noQuorum', 'unreachable', 'unknown']),
  /** Voters known to be in the quorum. Without quorum, voters that are running. */
  working: z.number(),
  unresponsive,
  /** The number of voters. */
  total: z.number(),
  /** How many more voters can fail before writes stop; null if unknown. */
  tolerance: z.number().nullable(),
  /** When the level was first observed. All levels of one outage have the time of its first failed probe. */
  sinceMs: z.number(),
  /** The last observed change of the health, of a role or of a process. Absent if there has been none. */
  changedAtMs: z.number().optional(),
  /** The start of the present stop of the writes, as the account gives it. */
  stoppedAtMs: z.number().optional(),
  /** Present until a person accepts the loss. Until then, the level is not `healthy`. */
  dataLoss: dataLoss.optional(),
  /** `outdated`: no recent poll has ended, as after system sleep. `offline`: the network or the SSH tunnel is down. */
  unknownReason: z.enum(['outdated', 'offline']).optional(),
});
export type RemoteHealth = z.infer<typeof remoteHealth>;

const remoteFinding = z.object({
  kind: z.string(),
  /** The number of the affected server; null for the whole ensemble. */
  member: z.number().nullable(),
  impact: z.enum(impacts),
  what: displayText,
  todo: displayText,
  page: z.enum(pageNames).nullable(),
  sinceMs: z.number(),
});
export type RemoteFinding = z.infer<typeof remoteFinding>;

export const remoteStatus = z.object({
  session: sessionState,
  /** Whether the chroot path exists; null until checked. */
  hasRoot: z.boolean().nullable(),
  servers: z.array(remoteServerStatus),
  health: remoteHealth,
  /** Most severe first. */
  findings: z.array(remoteFinding),
});
export type RemoteStatus = z.infer<typeof remoteStatus>;

export const remoteStatusCommands = {
  'remote.dismissLoss': {
    description: 'Accepts that the data of a remote ensemble has gone back, also for its incidents.',
    access: 'read',
    input: z.object({}),
    output: z.null(),
  },
  'remote.read': {
    description: 'Polls the servers of a remote ensemble and returns their status, with health findings.',
    access: 'read',
    drill: { isScriptable: true },
    timeoutMinutes: 1,
    input: z.object({}),
    output: remoteStatus,
  },
} as const;
