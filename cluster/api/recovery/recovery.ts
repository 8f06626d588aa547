/** Schemas for recovering from permanent quorum loss: scans, plans and results. */

import { z } from 'zod';
import { decimalId } from '../bytes.ts';
import { displayText } from '../display-text.ts';
import { snapshotView } from '../ensemble/ensemble.ts';
import { membershipStatus, membershipView } from '../ensemble/membership.ts';
import { logEntryView } from '../history/log.ts';
import { member } from '../member-id.ts';
import { backupLocation } from './backups.ts';
import { lostWrites } from './lost-writes.ts';

const logPoint = z.object({ index: z.number(), term: z.number() });

/** A summary of a data directory. */
export const directoryContent = z.object({
  /** `cluster` and `incarnation` are hexadecimal. */
  identity: z.object({ cluster: z.string(), member: z.number(), incarnation: z.string() }),
  /** The boot count. */
  lives: z.number(),
  term: z.number(),
  votedFor: z.number().nullable(),
  /** The first retained log index. */
  first: z.number(),
  last: logPoint,
  /** The latest membership, committed or not. `cause` is null if it comes from a snapshot. */
  membership: membershipView.extend({
    index: z.number(),
    cause: z.enum(['founded', 'changed', 'recovered']).nullable(),
  }),
  /** Newest first. */
  snapshots: z.array(snapshotView.extend({ path: z.string() })),
  /** Set if the member lost acknowledged entries: the last position that it may have held. */
  votingBound: z
    .discriminatedUnion('kind', [
      logPoint.extend({ kind: z.literal('point') }),
      z.object({ kind: z.literal('unknown') }),
    ])
    .nullable(),
  /** Why the member is permanently fenced, if it is. */
  fenced: displayText.nullable(),
  /** An incomplete, unacknowledged final write that the next start truncates. */
  torn: z.object({ file: z.string(), offset: z.number(), bytes: z.number() }).nullable(),
  damage: z.array(
    z.object({
      file: z.string(),
      offset: z.number().nullable(),
      what: displayText,
      cure: z.enum(['secondCopy', 'olderSnapshot', 'snapshotCovers', 'peers']),
    }),
  ),
});
export type DirectoryContent = z.infer<typeof directoryContent>;

const storeSummary = z.object({
  zxid: decimalId,
  digest: z.string(),
  znodes: z.number(),
  sessions: z.number(),
});

/** A summary of an Apache ZooKeeper server's files. File names have no folder. */
const namedSize = z.object({ name: z.string(), bytes: z.number() });

const serverDirectory = z.object({
  kind: z.literal('server'),
  /** Each is null if its file is missing or invalid. */
  myid: z.number().nullable(),
  currentEpoch: z.number().nullable(),
  acceptedEpoch: z.number().nullable(),
  /** The highest zxid of a readable transaction or snapshot; null if there is none. */
  lastZxid: decimalId.nullable(),
  /** Oldest first. */
  snapshots: z.array(z.object({ file: z.string(), zxid: decimalId, sizeBytes: z.number() })),
  /** Oldest first. `torn` is the offset of an incomplete final record, which ZooKeeper ignores. */
  logs: z.array(
    z.object({
      file: z.string(),
      transactions: z.number(),
      lastZxid: decimalId.nullable(),
      torn: z.number().nullable(),
    }),
  ),
  /** The tree after the last transaction, committed or not. Null if it cannot be loaded. */
  state: storeSummary.nullable(),
  /** In bytes: all paths and values of that tree, its largest child list, and the most ephemeral paths of a session. */
  sizes: z.object({ dataBytes: z.number(), childList: namedSize, session: namedSize }).optional(),
  /** Empty if the directory is intact. */
  damage: z.array(
    z.object({
      file: z.string(),
      offset: z.number().nullable(),
      what: displayText,
      /** The file is not corrupt, but the server's settings do not fit it. */
      isConfiguration: z.literal(true).optional(),
    }),
  ),
  /** The files end before a transaction that the server is known to have applied. */
  isOutdated: z.boolean().optional(),
  warnings: z.array(displayText).optional(),
  /** What the next start will do. */
  start: z
    .object({
      /** The releases that exit instead of starting. */
      refusedBy: z.enum(['none', 'since3.5', 'before3.9.3', 'since3.9.4', 'except3.9.3', 'all']),
      /** The last transaction that the other releases load. */
      zxid: decimalId,
      /** They load exactly the tree as of that transaction. */
      isConsistent: z.boolean(),
      /** The largest valid record, if it exceeds the default `jute.maxbuffer` and the server's own limit is unknown. */
      oversized: z.object({ file: z.string(), bytes: z.number() }).optional(),
    })
    .optional(),
});
export type ServerDirectory = z.infer<typeof serverDirectory>;
export type ServerDamage = ServerDirectory['damage'][number];

export const scannedDirectory = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('absent') }),
  z.object({ kind: z.literal('empty') }),
  z.object({
    kind: z.literal('unreadable'),
    error: z.object({
      code: z.string(),
      file: z.string(),
      offset: z.number().nullable(),
      what: displayText,
      meaning: displayText,
      todo: displayText,
    }),
  }),
  /** The directory's identity differs from the recorded one. */
  directoryContent.extend({ kind: z.literal('foreign') }),
  directoryContent.extend({
    kind: z.literal('readable'),
    /** The store after the last entry, committed or not. Null if replay failed; see `problem`. */
    state: storeSummary.nullable(),
    /** The last zxid of each of the latest terms in its log, oldest first. */
    termEnds: z.array(decimalId).optional(),
    problem: displayText.nullable(),
  }),
  serverDirectory,
]);
export type ScannedDirectory = z.infer<typeof scannedDirectory>;

export function directoryState(directory: ScannedDirectory): 'intact' | 'damaged' | 'missing' {
  if (directory.kind === 'absent' || directory.kind === 'empty') return 'missing';
  const isOwn = directory.kind === 'readable' || directory.kind === 'server';
  return isOwn && directory.damage.length === 0 ? 'intact' : 'damaged';
}

const scannedMember = z.object({
  member,
  /** The path of the data directory. */
  folder: z.string(),
  membership: membershipStatus,
  recordedIncarnation: z.string(),
  /** The process is running, so the log tail may appear incomplete. */
  runs: z.boolean(),
  /** The directory's boot count is lower than the member last reported. */
  olderCopy: z.boolean(),
  /** File statistics, which do not indicate how current the log is; null without files. */
  files: z.object({ sizeBytes: z.number(), changedAtMs: z.number() }).nullable(),
  directory: scannedDirectory,
});

export type ScannedMember = z.infer<typeof scannedMember>;

export const recoveryScan = z.object({
  /** The member with the most up-to-date log; null if no directory is readable. */
  recommended: member.nullable(),
  /** Startable members that form a quorum, which makes recovery unnecessary; otherwise null. */
  majority: z.array(member).nullable(),
  members: z.array(scannedMember),
  /** An unassisted drill withholds `recommended` and `majority`. */
  unassisted: z.literal(true).optional(),
});
export type RecoveryScan = z.infer<typeof recoveryScan>;

/** The maximum number of entries listed per range. */
export const recoveryEntriesMax = 1_000;

/** An inclusive index range with its last entries in log order. */
const entryRange = z.object({ from: z.number(), to: z.number(), entries: z.array(logEntryView) });

/** A condition that must hold before data is discarded. */
const precondition = z.object({
  kind: z.enum(['permanence', 'fence', 'backup']),
  /** `holds`: already met. `planned`: the recovery ensures it. `yours`: the operator must confirm it. */
  state: z.enum(['holds', 'planned', 'yours']),
  what: displayText,
});
export type RecoveryPrecondition = z.infer<typeof precondition>;

/** A forced recovery: one survivor's log becomes the ensemble's. */
export const recoveryPlan = z.object({
  /** A fingerprint that changes with the state of the ensemble. */
  id: z.string(),
  survivor: member,
  preconditions: z.array(precondition),
  kept: z.object({ first: z.number(), last: logPoint, committedAtLeast: z.number() }),
  /** Entries that are not known to be on a majority but become committed. */
  committed: entryRange.nullable(),
  /** Committed entries that the survivor lacks, by the members' last reports. */
  lostAtLeast: z.number().default(0),
  /** Absent while Muster is not running, because the record of the writes is in its memory. */
  lostWrites: lostWrites.optional(),
  /** Entries that only other members hold. */
  lost: z.array(entryRange.extend({ holder: z.string() })),
  /** Members with unreadable directories. Entries that only they held are lost. */
  unseen: z.array(member),
  /** The entry that makes the survivor the only voter. */
  appended: logPoint,
  /** The members that the recovery removes. */
  givenUp: z.array(member),
  /** The number of permanently fenced incarnations, including earlier ones. */
  removedIncarnations: z.number(),
  /** A summary of the scan, `unseen` and `contradictions` for the CLI. */
  warnings: z.array(displayText),
  /** Members whose entries differ at the same index and term, which indicates corruption. */
  contradictions: z.array(z.object({ members: z.array(member), index: z.number() })),
});
export type RecoveryPlan = z.infer<typeof recoveryPlan>;

/**
 * A manual check that the operator confirmed, for example that no copy of a directory remains. It is shared
 * by all consoles until the instance stops.
 */
export const manualConfirmation = z.object({
  /** A key chosen by the client, such as `gone 2 5f1c` (member and incarnation). */
  about: z.string().regex(/^[\w .:-]{1,100}$/),
  atMs: z.number(),
});
export type ManualConfirmation = z.infer<typeof manualConfirmation>;

/** Beyond this limit, the oldest confirmations are dropped. */
export const manualConfirmationsMax = 100;

const recoveryRefusal = z.object({
  code: z.string(),
  what: displayText,
  meaning: displayText,
  todo: displayText,
});
export type RecoveryRefusal = z.infer<typeof recoveryRefusal>;

export const recoveryPreview = z.object({
  scan: recoveryScan,
  /** Null if no survivor was chosen or the choice was rejected. */
  plan: recoveryPlan.nullable(),
  refusals: z.array(recoveryRefusal),
});
export type RecoveryPreview = z.infer<typeof recoveryPreview>;

export const recoveryOutcome = z.object({
  survivor: member,
  /** The copy of the survivor's original directory, relative to the data folder. */
  archive: z.string(),
  /** The removed members, which `member replace` adds back. */
  lost: z.array(member),
  /** New zxids use a later term. */
  term: z.number(),
  lostWrites: lostWrites.optional(),
});
export type RecoveryOutcome = z.infer<typeof recoveryOutcome>;

/** The input for planning a rebuild from a backup after the quorum is lost for good. */
export const rebuildSource = z.object({
  backup: backupLocation,
  /**
   * `new` starts zxids above any that clients can have seen. `kept` reuses the backup's epoch, so clients
   * that saw later zxids are rejected; it requires a drill that disables `epochBump`.
   */
  epoch: z.enum(['new', 'kept']).default('new'),
  /** Rebuilds although a data directory is readable. It is refused in any case while a quorum can start. */
  discardSurvivor: z.boolean().optional(),
});
export type RebuildSource = z.infer<typeof rebuildSource>;

/** `plan` is the id of the confirmed plan. */
export const rebuildRequest = rebuildSource.extend({ plan: z.string() });
export type RebuildRequest = z.infer<typeof rebuildRequest>;

/** The plan or the result of a rebuild. */
export const rebuildSummary = z.object({
  /** A fingerprint that changes with the backup and the state of the ensemble. */
  plan: z.string(),
  /** The last restored transaction. */
  zxid: decimalId,
  znodes: z.number(),
  /** New zxids use a later term. */
  term: z.number(),
  preconditions: z.array(precondition),
  members: z.array(member),
  /** Members whose old data directories are archived. */
  archived: z.array(member),
  /** Members that exited after the rebuild or did not join the new leader. Absent in a plan. */
  unavailable: z.array(member).optional(),
  lostWrites: lostWrites.optional(),
});
export type RebuildSummary = z.infer<typeof rebuildSummary>;
