/**
 * Schemas for the workload: ZooKeeper clients in a separate process that write unique values at a fixed rate.
 * Their per-second results measure the ensemble's availability.
 */

import { z } from 'zod';
import { displayText } from '../display-text.ts';
import { gameDayMeasurements, leftoverReason } from '../remote/game-day.ts';
import { applicationName, applicationVerdict, applicationView } from './applications.ts';

/**
 * `mixed`: registers, conditional writes, locks, watches. `cloud`: service discovery and leader election. `iot`:
 * crowds of devices that register themselves. `finance`: transfers whose sum must never change.
 */
export const clientProfile = z.enum(['mixed', 'cloud', 'iot', 'finance']);

/** An application runs together with the `mixed` clients. */
export const workloadProfile = z.enum([...clientProfile.options, ...applicationName.options]);
export type WorkloadProfile = z.infer<typeof workloadProfile>;

export const workloadRequest = z.object({
  profile: workloadProfile.default('mixed'),
  clients: z.number().int().min(1).max(500).default(8),
  /** The rate is maintained even if the ensemble falls behind (open loop). */
  operationsPerSecond: z.number().int().min(1).max(20_000).default(50),
  /** An operation that exceeds this deadline has an unknown outcome. */
  deadlineMs: z.number().int().min(100).max(60_000).default(1_000),
  sessionTimeoutMs: z.number().int().min(1_000).max(600_000).default(6_000),
  /**
   * `members` follows membership changes. `first` keeps the initial list until `workload.refresh`, like a
   * static configuration file.
   */
  serverList: z.enum(['dynamic', 'static']).default('dynamic'),
  /** Null picks a random seed. */
  seed: z.string().max(100).nullable().default(null),
});
export type WorkloadRequest = z.infer<typeof workloadRequest>;

/** Statistics for the reads or writes that finished in one second. */
const operationStats = z.object({
  /** Includes `noNode` and `badVersion` responses. */
  ok: z.number(),
  /** Definitely not applied, because the service was unavailable. */
  failed: z.number(),
  /** Timed out or lost the connection. */
  unknown: z.number(),
  /** Measured from the scheduled start. Unanswered operations count as at least the deadline. */
  p50Ms: z.number().nullable(),
  p99Ms: z.number().nullable(),
  p999Ms: z.number().nullable().default(null),
});

export const workloadSecond = z.object({
  /** The wall-clock start of the second. */
  atMs: z.number(),
  writes: operationStats,
  reads: operationStats,
  /** `good` if a quorum write and a linearizable read each completed within one second. */
  probe: z.enum(['good', 'bad']),
  expiredSessions: z.number(),
  /** Operations that were not started because the workload process stalled. */
  skipped: z.number().default(0),
  /** The reads of all accounts at one zxid, and those of them with a wrong total. Absent if there was none. */
  audits: z.object({ count: z.number(), wrong: z.number() }).optional(),
  /** The longest interval without an acknowledged write that ended in this second or is ongoing. */
  gap: z.object({ fromMs: z.number(), toMs: z.number() }),
});
export type WorkloadSecond = z.infer<typeof workloadSecond>;

export const workloadSecondsKept = 600;

/**
 * Permitted data loss: between these wall-clock times, a forced recovery or a restore rolled the ensemble
 * back to `zxid`. Losing later writes is not a violation.
 */
export const permittedRollback = z.object({
  zxid: z.string().regex(/^\d{1,16}$/),
  /** The last kept zxid of each of the latest terms: a diverged log also lacks transactions below `zxid`. */
  termEnds: z.array(z.string()).optional(),
  fromMs: z.number(),
  toMs: z.number(),
});
export type PermittedRollback = z.infer<typeof permittedRollback>;

const lostWrite = z.object({
  path: z.string(),
  /** The unique value or name that was written. */
  serial: z.string(),
  /** Decimal. */
  zxid: z.string(),
  acknowledgedAtMs: z.number(),
});

/** A znode that a client other than the workload has created, changed or deleted. The session is decimal. */
export const otherWrite = z.object({ path: z.string(), session: z.string() });
export type OtherWrite = z.infer<typeof otherWrite>;

/** Limits the list only; `lostCount` includes all losses. */
export const lostWritesListedMax = 1_000;

/** The result of checking the workload's history against the ensemble's final state. */
export const workloadVerdict = z.object({
  acknowledged: z.number(),
  unknown: z.number(),
  refused: z.number(),
  /** As in the totals of a running workload. */
  failed: z.number(),
  /** Acknowledged writes that the quorum lacks and that were not overwritten or deleted, lowest zxid first. */
  lost: z.array(lostWrite).max(lostWritesListedMax),
  lostCount: z.number(),
  /**
   * The workload's lost writes in the accounts of a local ensemble. They include those that leave no trace in the final
   * tree, such as the writes to locks.
   */
  lostInAccounts: z.number().optional(),
  /** The lost writes that a permitted rollback explains. */
  lostByCut: z.number(),
  /** The time between the acknowledgements of the last surviving write and the last lost write. */
  lostSpanMs: z.number(),
  /** Acknowledged writes that were not checked because of unreadable members, a full history or another client. */
  unjudged: z.number(),
  /** The number of workload znodes that other clients modified during a drill, with one example. They are not checked. */
  changedByOthers: otherWrite.extend({ count: z.number() }).optional(),
  /** Writes with an unknown outcome that were applied, which is allowed. */
  resurrected: z.number(),
  /** Values that exist but were never written. */
  phantom: z.number(),
  /** Those among them whose path no client wrote. */
  foreignZnodes: z.number(),
  /** Writes that were applied more than once. */
  duplicate: z.number(),
  /** `unknown` is never shown as `ok`. */
  linearizability: z.object({
    verdict: z.enum(['ok', 'illegal', 'unknown']),
    summary: displayText,
    /** The smallest violating history, as SVG. */
    counterExample: z.string().nullable(),
  }),
  /** Violated guarantees for sessions, watches, ephemeral znodes, locks and account totals. */
  broken: z.array(displayText).max(100),
  /** The members whose znodes differ from those on which most members agree. `broken` then has an example. */
  diverged: z.array(z.string()).optional(),
  /** The number of members whose final state was read. */
  read: z.number(),
  /** Why other members could not be read. */
  unread: z.array(displayText),
  /** The result for Kafka or HDFS. All other fields describe the ZooKeeper clients. */
  application: applicationVerdict.optional(),
  /** Present if the workload's znodes remain on a remote cluster. */
  leftover: leftoverReason.optional(),
});
export type WorkloadVerdict = z.infer<typeof workloadVerdict>;

/** The number of lost writes that every screen and command gives. */
export const lostTotal = ({ lostCount, lostInAccounts = 0 }: WorkloadVerdict): number =>
  Math.max(lostCount, lostInAccounts);

/** "0 lost" may be said only if every acknowledged write was verified. */
export const isLossKnown = (verdict: WorkloadVerdict): boolean =>
  lostTotal(verdict) > 0 || verdict.unjudged === 0;

/** The last four fields are null while the game day runs. */
const gameDayReport = gameDayMeasurements.extend({
  /** Null if the check failed. */
  verdict: workloadVerdict.nullable(),
  problem: displayText.nullable(),
  /** Explains why the workload's znodes remain; null if they were deleted. */
  leftover: displayText.nullable(),
  reportFile: z.string().nullable(),
});
export type GameDayReport = z.infer<typeof gameDayReport>;

export const workloadView = z.object({
  state: z.enum(['off', 'starting', 'running', 'stopping', 'failed']),
  problem: displayText.nullable(),
  request: workloadRequest.nullable(),
  /** Oldest first, at most `workloadSecondsKept`. */
  seconds: z.array(workloadSecond),
  totals: z.object({
    acknowledged: z.number(),
    unknown: z.number(),
    refused: z.number(),
    /** Of the refused writes, those that were not served; the rest are conflicts. */
    failed: z.number(),
    reads: z.number(),
  }),
  /** The connection string that the clients use. */
  servers: z.string().nullable(),
  /** The history, in the checker's format. */
  historyFile: z.string().nullable(),
  application: applicationView.optional(),
  /** Only on a remote cluster. */
  gameDay: gameDayReport.optional(),
});
export type WorkloadView = z.infer<typeof workloadView>;
