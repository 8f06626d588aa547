/**
 * The workload: ZooKeeper clients in a process of their own that write under unique serials, at a set rate, each
 * operation with a deadline. What they see, second by second, is how an ensemble's service is measured.
 */
import { z } from 'zod';
import { displayText } from './display-text.ts';

/**
 * `mixed`: registers, conditional writes, locks, watches. `cloud`: service discovery and leader election. `iot`:
 * crowds of devices that register themselves. `finance`: transfers whose sum must never change.
 */
export const workloadProfile = z.enum(['mixed', 'cloud', 'iot', 'finance']);
export type WorkloadProfile = z.infer<typeof workloadProfile>;

export const workloadRequest = z.object({
  profile: workloadProfile.default('mixed'),
  clients: z.number().int().min(1).max(500).default(8),
  /** Begun whether the ensemble keeps up or not (open loop). */
  operationsPerSecond: z.number().int().min(1).max(20_000).default(50),
  /** An operation without an answer by then failed; whether it happened is unknown. */
  deadlineMs: z.number().int().min(100).max(60_000).default(1_000),
  sessionTimeoutMs: z.number().int().min(1_000).max(600_000).default(6_000),
  /**
   * `members`: clients know who belongs to the ensemble. `first`: they keep the list of servers that they began
   * with, as one in a configuration file, until `workload.refresh`.
   */
  serverList: z.enum(['members', 'first']).default('members'),
  /** Null: one is drawn. */
  seed: z.string().max(100).nullable().default(null),
});
export type WorkloadRequest = z.infer<typeof workloadRequest>;

/** Operations of one kind that ended within a second. */
const tally = z.object({
  /** Answered; "no such znode" and "another version" are answers. */
  ok: z.number(),
  /** Certainly not done, for want of service. */
  failed: z.number(),
  /** No answer within the deadline, or the connection broke. */
  unknown: z.number(),
  /** From when each was due. One without an answer counts with its deadline at least; null: there was none. */
  p50Ms: z.number().nullable(),
  p99Ms: z.number().nullable(),
  p999Ms: z.number().nullable().default(null),
});

export const workloadSecond = z.object({
  /** Wall milliseconds of its beginning. */
  atMs: z.number(),
  writes: tally,
  reads: tally,
  /** The probe: one write that a quorum must confirm and one linearizable read, each within a second. */
  probe: z.enum(['good', 'bad']),
  expiredSessions: z.number(),
  /** Operations that were due and not begun, since the clients' own process stood still. */
  skipped: z.number().default(0),
  /** The longest time without an acknowledged write that ended in this second, or goes on; wall milliseconds. */
  gap: z.object({ fromMs: z.number(), toMs: z.number() }),
});
export type WorkloadSecond = z.infer<typeof workloadSecond>;

/** Seconds that are kept for the console. */
export const workloadSecondsKept = 600;

export const workloadView = z.object({
  state: z.enum(['off', 'starting', 'running', 'stopping', 'failed']),
  /** Why it failed. */
  problem: displayText.nullable(),
  request: workloadRequest.nullable(),
  /** Oldest first, at most `workloadSecondsKept`. */
  seconds: z.array(workloadSecond),
  totals: z.object({
    acknowledged: z.number(),
    unknown: z.number(),
    refused: z.number(),
    /** Of the refused writes, those that were not served; the rest are conflicts. Absent in older recordings. */
    failed: z.number().optional(),
    reads: z.number(),
  }),
  /** What its clients take for the ensemble: a connection string. */
  servers: z.string().nullable(),
  /** The history, in the checker's format. */
  historyFile: z.string().nullable(),
});
export type WorkloadView = z.infer<typeof workloadView>;

/**
 * What an ensemble was allowed to forget: a forced recovery, or a restore, took it back to `zxid` (decimal, the
 * last transaction that was kept) between these wall times. Writes after it are lost and no defect.
 */
export const permittedCut = z.object({
  zxid: z.string().regex(/^\d{1,16}$/),
  /** The last kept zxid of each of the latest terms: a diverged log also lacks transactions below `zxid`. */
  termEnds: z.array(z.string()).optional(),
  fromMs: z.number(),
  toMs: z.number(),
});
export type PermittedCut = z.infer<typeof permittedCut>;

/** A write that was acknowledged and is gone. */
const lostWrite = z.object({
  path: z.string(),
  /** Its unique value or name. */
  serial: z.string(),
  /** The transaction that made it, decimal. */
  zxid: z.string(),
  acknowledgedAtMs: z.number(),
});

/** Losses that are listed; all are counted. */
export const lostWritesListedMax = 1_000;

/** What a history and the final state of the ensemble say together, after the clients have stopped. */
export const workloadVerdict = z.object({
  acknowledged: z.number(),
  unknown: z.number(),
  refused: z.number(),
  /** As in the totals of a running workload. */
  failed: z.number().optional(),
  /** Acknowledged, and neither there nor validly overwritten or deleted. The lowest zxids first. */
  lost: z.array(lostWrite).max(lostWritesListedMax),
  lostCount: z.number(),
  /** Of these, allowed to be. */
  lostByCut: z.number(),
  /** From the newest write before them that was kept to the last of them, as they were acknowledged; 0: none is lost. */
  lostSpanMs: z.number(),
  /**
   * Acknowledged, and nobody knows whether they are there: no member could be read, or they came when the history
   * was full.
   */
  unjudged: z.number(),
  /** Outcome unknown, and there: allowed. */
  resurrected: z.number(),
  /** There, and never attempted. */
  phantom: z.number(),
  /** There more than once. */
  duplicate: z.number(),
  /** `unknown` is never shown as `ok`. */
  linearizability: z.object({
    verdict: z.enum(['ok', 'illegal', 'unknown']),
    summary: displayText,
    /** The smallest history that shows it, as SVG. */
    counterExample: z.string().nullable(),
  }),
  /** Promises of sessions, watches, ephemerals, locks and sums that were broken, each a sentence. */
  broken: z.array(displayText).max(100),
  /** Members that were read at the end. */
  read: z.number(),
  /** Running members that could not be, with the reason; or that none runs. */
  unread: z.array(displayText),
});
export type WorkloadVerdict = z.infer<typeof workloadVerdict>;
