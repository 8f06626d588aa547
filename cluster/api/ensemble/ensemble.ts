/**
 * Schemas for the ensemble's status. 64-bit ids are decimal strings. Reports are timestamped so that clients
 * can mark stale data.
 */

import { z } from 'zod';
import { displayText } from '../display-text.ts';
import { engineName } from '../engine/engine-schemas.ts';
import { busyClient, health } from '../findings/health.ts';
import { autopilotView } from './autopilot.ts';
import { ensembleChange } from './changes.ts';
import { membershipStatus, membershipView } from './membership.ts';
import { redactedSettings } from './settings.ts';

export const memberRole = z.enum(['follower', 'preCandidate', 'candidate', 'leader']);
export type MemberRole = z.infer<typeof memberRole>;

/** The state of a member's OS process. A member that is `up` is not necessarily healthy. */
export const processState = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('stopped') }),
  z.object({ kind: z.literal('starting'), pid: z.number(), sinceMs: z.number().optional() }),
  z.object({ kind: z.literal('up'), pid: z.number() }),
  /** Suspended with SIGSTOP. */
  z.object({ kind: z.literal('paused'), pid: z.number() }),
  z.object({ kind: z.literal('stopping'), pid: z.number() }),
  z.object({
    kind: z.literal('crashed'),
    exitCode: z.number().nullable(),
    signal: z.string().nullable(),
    /** The fatal error that the member reported, if any. */
    reason: displayText.nullable(),
    /** The code of that error, such as `corrupt`. */
    code: z.string().nullable(),
    /** The process was killed on request. */
    killed: z.boolean(),
  }),
]);
export type ProcessState = z.infer<typeof processState>;

/** Whether a member can write. `sinceMs` is wall-clock time. */
export const diskState = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('ok') }),
  z.object({ kind: z.literal('withheld') }),
  z.object({ kind: z.literal('full'), sinceMs: z.number() }),
  z.object({ kind: z.literal('failing'), sinceMs: z.number() }),
]);

export const snapshotView = z.object({
  index: z.number(),
  term: z.number(),
  sizeBytes: z.number(),
  /** Digest of the tree at `index`, hexadecimal. */
  digest: z.string(),
  /** Decimal. */
  zxid: z.string(),
});

/** Latency percentiles of recent requests. */
const requestTimes = z.object({ p50Ms: z.number(), p99Ms: z.number(), p999Ms: z.number() });
export type RequestTimes = z.infer<typeof requestTimes>;

/** The status that a member periodically sends to the supervisor. */
export const memberReport = z.object({
  role: memberRole,
  term: z.number(),
  leader: z.number().nullable(),
  votedFor: z.number().nullable(),
  first: z.number(),
  last: z.number(),
  /** The latest runs of entries with the same term, oldest first. Both indexes are inclusive. */
  logTerms: z.array(z.object({ term: z.number(), from: z.number(), to: z.number() })).optional(),
  persisted: z.number(),
  commit: z.number(),
  applied: z.number(),
  /** Last applied transaction, decimal. */
  zxid: z.string(),
  /** Digest of the tree at `applied`, hexadecimal. */
  digest: z.string(),
  serving: z.boolean(),
  /** A ZooKeeper server that runs outside its ensemble. It does not count as serving. */
  isStandalone: z.literal(true).optional(),
  /** Why a serving ZooKeeper server refuses sessions. */
  refusal: displayText.optional(),
  /** Replication progress; reported by the leader only. */
  followers: z.array(
    z.object({
      id: z.number(),
      match: z.number(),
      next: z.number(),
      silentMs: z.number(),
      /** `snapshot` means that the follower needs compacted entries. */
      mode: z.enum(['probe', 'replicate', 'snapshot']),
    }),
  ),
  /** The state of each peer link as measured by this member. */
  links: z.array(
    z.object({
      id: z.number(),
      heardMsAgo: z.number().nullable(),
      roundTripMs: z.number().nullable(),
      /** Echo losses in either direction during the last ten seconds. */
      losses: z.number(),
    }),
  ),
  connections: z.number(),
  /** The member is draining its clients to other members. */
  clientsAway: z.boolean(),
  sessions: z.number(),
  znodes: z.number(),
  ephemerals: z.number(),
  /** Persistent znodes that have or had children. */
  parents: z.number(),
  watches: z.number(),
  outstanding: z.number(),
  /** Client requests that await a response. */
  unanswered: z.number(),
  received: z.number(),
  sent: z.number(),
  /** Client traffic since the process started. */
  receivedBytes: z.number(),
  sentBytes: z.number(),
  /** Covers the group commits (one write and one fsync each) of the last ten seconds; null if none. */
  fsyncP99Ms: z.number().nullable(),
  /** The median duration of the most recent group commits. */
  fsyncTypicalMs: z.number().nullable(),
  fsyncs: z.number(),
  latencyMs: z.object({ min: z.number(), average: z.number(), max: z.number() }),
  /** Covers recent requests; null if none. */
  latencyP99Ms: z.number().nullable(),
  /** Covers the last one to two seconds; null without requests. */
  readTimes: requestTimes.nullable(),
  writeTimes: requestTimes.nullable(),
  /** Measured over the last second, as is `busiest`. */
  requestsPerSecond: z.number(),
  busiest: z.array(busyClient),
  /** Sessions that this process expired as leader. */
  sessionsExpired: z.number(),
  /** Removed members that recently contacted this one. */
  knocks: z.array(z.object({ id: z.number(), heardMsAgo: z.number() })),
  /** The member's wall-clock time. */
  wallMs: z.number(),
  /** The longest event loop delay since the previous report. */
  loopLagMs: z.number(),
  memoryBytes: z.number(),
  /** CPU time since the process started. */
  cpuMs: z.number(),
  tlsPort: z.number().nullable(),
  /** The HTTP admin port; null if it could not be opened. */
  adminPort: z.number().nullable(),
  uptimeMs: z.number(),
  incarnation: z.string(),
  /** The boot count of the data directory. */
  life: z.number(),
  /** The newest membership in this member's log, committed or not, and the index of its entry. */
  membership: membershipView,
  membershipIndex: z.number(),
  /** The target of a leadership transfer in progress. */
  transferTo: z.number().nullable(),
  /** The member lost data and does not campaign until a leader has replaced it. */
  repairing: z.boolean(),
  /** Why the member is permanently fenced, if it is. */
  fenced: displayText.nullable(),
  disk: diskState,
  /** Newest first. */
  snapshots: z.array(snapshotView),
  logBytes: z.number(),
  /** The latest log position at which members compare digests. */
  checkpoint: z.object({ index: z.number(), digest: z.string() }).nullable(),
});
export type MemberReport = z.infer<typeof memberReport>;

export const memberView = z.object({
  id: z.number(),
  clientPort: z.number(),
  peerPort: z.number(),
  /** HTTP: `/commands` and `/metrics`. */
  adminPort: z.number(),
  dataFolder: z.string(),
  /** For a ZooKeeper server with a health finding: its `version-2` folders, relative to its directory. */
  versionFolders: z.array(z.string()).optional(),
  logFile: z.string(),
  /** The member's status in the membership. */
  membership: membershipStatus,
  process: processState,
  /** Members whose frames are cut by an injected partition, per direction. */
  blocked: z.object({ to: z.array(z.number()), from: z.array(z.number()) }),
  /** Null until the first report arrives. `reportedAtMs` is the wall-clock time of arrival. */
  report: memberReport.nullable(),
  reportedAtMs: z.number().nullable(),
});
export type MemberView = z.infer<typeof memberView>;

export const ensembleView = z.object({
  name: z.string(),
  engine: engineName,
  /** The release of the server software; absent for an embedded engine. */
  engineVersion: z.string().optional(),
  /** ZooKeeper connection string of all members. */
  connect: z.string(),
  leader: z.number().nullable(),
  term: z.number(),
  health,
  settings: redactedSettings,
  /** Excludes removed members. */
  members: z.array(memberView),
  /** The current or most recent membership change. */
  change: ensembleChange.nullable(),
  autopilot: autopilotView,
  /** An unassisted drill withholds findings, link states and exit reasons (`unassisted.ts`). */
  unassisted: z.literal(true).optional(),
});
export type EnsembleView = z.infer<typeof ensembleView>;
