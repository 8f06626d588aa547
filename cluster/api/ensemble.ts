/**
 * The ensemble as the console and the CLI see it. JSON-safe: 64-bit ids are decimal strings, bytes
 * are base64. Every fact carries when it was probed, so that a stale one can look stale.
 */
import { z } from 'zod';
import { autopilotView } from './autopilot.ts';
import { ensembleChange } from './changes.ts';
import { displayText } from './display-text.ts';
import { busyClient, health } from './health.ts';
import { membershipView, standing } from './membership.ts';
import { shownSettings } from './settings.ts';

export const memberRole = z.enum(['follower', 'preCandidate', 'candidate', 'leader']);
export type MemberRole = z.infer<typeof memberRole>;

/** The operating-system process behind a member, as its parent knows it. "Up" is not "working". */
export const processState = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('stopped') }),
  z.object({ kind: z.literal('starting'), pid: z.number() }),
  z.object({ kind: z.literal('up'), pid: z.number() }),
  /** SIGSTOP: alive but silent. */
  z.object({ kind: z.literal('paused'), pid: z.number() }),
  z.object({ kind: z.literal('stopping'), pid: z.number() }),
  z.object({
    kind: z.literal('crashed'),
    exitCode: z.number().nullable(),
    signal: z.string().nullable(),
    /** What the member said before it died, or null: killed without a word. */
    reason: displayText.nullable(),
    /** The same as a word of the program, such as `corrupt`; null: none. */
    code: z.string().nullable(),
    /** Somebody asked for it. */
    killed: z.boolean(),
  }),
]);
export type ProcessState = z.infer<typeof processState>;

/** Whether a member can write. Wall milliseconds: since when it cannot. */
export const diskState = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('ok') }),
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

/** How long requests took that were answered lately. */
const requestTimes = z.object({ p50Ms: z.number(), p99Ms: z.number(), p999Ms: z.number() });
export type RequestTimes = z.infer<typeof requestTimes>;

/** A member's own report. */
export const memberReport = z.object({
  role: memberRole,
  term: z.number(),
  leader: z.number().nullable(),
  votedFor: z.number().nullable(),
  first: z.number(),
  last: z.number(),
  persisted: z.number(),
  commit: z.number(),
  applied: z.number(),
  /** Last applied transaction, decimal. */
  zxid: z.string(),
  /** Digest of the tree at `applied`, hexadecimal. */
  digest: z.string(),
  /** Whether clients are served now. */
  serving: z.boolean(),
  /** Leader only: what it knows of each follower. */
  followers: z.array(
    z.object({
      id: z.number(),
      match: z.number(),
      next: z.number(),
      silentMs: z.number(),
      /** `snapshot`: it needs what the log no longer has. */
      mode: z.enum(['probe', 'replicate', 'snapshot']),
    }),
  ),
  /** Members this one hears from: link state from this side. */
  links: z.array(
    z.object({
      id: z.number(),
      heardMsAgo: z.number().nullable(),
      roundTripMs: z.number().nullable(),
      /** How often within ten seconds echoes were lost on the way there or back. */
      losses: z.number(),
    }),
  ),
  connections: z.number(),
  /** It was asked to leave clients to other members. */
  clientsAway: z.boolean(),
  sessions: z.number(),
  znodes: z.number(),
  /** Of these, those that end with a session. */
  ephemerals: z.number(),
  /** Of these, persistent ones that have or had others below them. */
  parents: z.number(),
  watches: z.number(),
  outstanding: z.number(),
  /** Requests of its clients that are not answered yet. */
  unanswered: z.number(),
  received: z.number(),
  sent: z.number(),
  /** Of clients, and to them, since its start. */
  receivedBytes: z.number(),
  sentBytes: z.number(),
  /** Group commits of the last ten seconds, one write and one fsync each; null: there was none. */
  fsyncP99Ms: z.number().nullable(),
  /** The median of the newest of them. */
  fsyncTypicalMs: z.number().nullable(),
  fsyncs: z.number(),
  latencyMs: z.object({ min: z.number(), average: z.number(), max: z.number() }),
  /** Of the last requests; null: there was none. */
  latencyP99Ms: z.number().nullable(),
  /** Of the last second or two; null: there was none. */
  readTimes: requestTimes.nullable(),
  writeTimes: requestTimes.nullable(),
  /** Requests of the last second, and who asked most. */
  requestsPerSecond: z.number(),
  busiest: z.array(busyClient),
  /** Sessions that it let expire while it led, since its start. */
  sessionsExpired: z.number(),
  /** Members that were given up, and spoke to it lately. */
  knocks: z.array(z.object({ id: z.number(), heardMsAgo: z.number() })),
  /** Its wall clock when it reported. */
  wallMs: z.number(),
  /** Longest delay of the member's event loop since its report before this one. */
  loopLagMs: z.number(),
  memoryBytes: z.number(),
  /** Processor time since its start. */
  cpuMs: z.number(),
  /** Where clients with TLS connect; null: nowhere. */
  tlsPort: z.number().nullable(),
  /** Where it answers over HTTP; null: something else has its port. */
  adminPort: z.number().nullable(),
  uptimeMs: z.number(),
  incarnation: z.string(),
  life: z.number(),
  /** The newest membership in this member's log, committed or not, and the index of its entry. */
  membership: membershipView,
  membershipIndex: z.number(),
  /** Leader only: who it is handing leadership to. */
  transferTo: z.number().nullable(),
  /** Its disk lost something that a leader has yet to replace: it does not campaign. */
  repairing: z.boolean(),
  /** Why it keeps out of everything for good, or null. */
  fenced: displayText.nullable(),
  disk: diskState,
  /** Newest first. */
  snapshots: z.array(snapshotView),
  logBytes: z.number(),
  /** Where the members compare digests: the newest such point. */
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
  logFile: z.string(),
  standing,
  process: processState,
  /** Members whose frames are cut by an injected partition, per direction. */
  blocked: z.object({ to: z.array(z.number()), from: z.array(z.number()) }),
  /** The last report and when it came (wall milliseconds); null before the first. */
  report: memberReport.nullable(),
  reportedAtMs: z.number().nullable(),
});
export type MemberView = z.infer<typeof memberView>;

export const ensembleView = z.object({
  name: z.string(),
  engine: z.literal('raft'),
  /** ZooKeeper connection string of all members. */
  connect: z.string(),
  leader: z.number().nullable(),
  term: z.number(),
  health,
  settings: shownSettings,
  /** All but those that were removed. */
  members: z.array(memberView),
  /** The change of members under way, or the last one. */
  change: ensembleChange.nullable(),
  autopilot: autopilotView,
});
export type EnsembleView = z.infer<typeof ensembleView>;
