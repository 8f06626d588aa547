/** Schemas for backup, verification, restore, export and import. */

import { z } from 'zod';
import { apiMessages } from '#i18n/messages/api.en.ts';
import { decimalId } from '../bytes.ts';
import { displayText } from '../display-text.ts';
import { byImplementation } from '../engine/engines.ts';
import { unreadableZnodes } from '../tree/tree-unreadable.ts';
import { treeWarnings } from '../tree/tree-warnings.ts';
import { undoId, undoOption, writeImpact } from '../tree/write-impact.ts';
import { znodePath } from '../tree/znode.ts';
import { withMessage } from '../validation.ts';
import { lostWrites } from './lost-writes.ts';

/** A backup's file name, without a folder. */
export const backupName = z.string().regex(/^[\w][\w.-]{0,199}$/, withMessage(apiMessages.invalidBackupName));

export const absoluteFile = z
  .string()
  .max(4_096)
  .regex(/^(\/|[A-Za-z]:[\\/]|\\\\)/, withMessage(apiMessages.notAbsolutePath));

/** The name of one of the ensemble's backups, or the path of an external file. */
export const backupLocation = z.union([backupName, absoluteFile]);

/** Why a tree from a server's files lacks writes. `seenZxid` is a later transaction that was applied. */
const incompleteTree = z.discriminatedUnion('reason', [
  z.object({ reason: z.literal('older'), seenZxid: decimalId }),
  z.object({ reason: z.literal('digestDiffers') }),
  /** The servers could not confirm that it has every acknowledged write. */
  z.object({ reason: z.literal('unconfirmed') }),
]);

/** The metadata stored in a backup file. */
export const backupTitle = z.object({
  takenAtMs: z.number(),
  /** The last transaction included. */
  zxid: decimalId,
  /** The Raft log position; null if the backup has only a tree. */
  index: z.number().nullable(),
  term: z.number().nullable(),
  /** The source ensemble's name and hexadecimal id. The id is null for data from another system. */
  ensemble: z.string(),
  cluster: z.string().nullable(),
  /** The number of restorable znodes, which excludes ephemeral ones. */
  znodes: z.number(),
  ephemerals: z.number(),
  /** Hexadecimal. For a Muster backup, the digest that members compare at this log position. */
  digest: z.string(),
  /**
   * The log position of the previous backup. This file contains the entries since then, which allows
   * point-in-time restore after log compaction. Null if it contains no entries.
   */
  follows: z.object({ index: z.number(), term: z.number() }).nullable(),
  why: z.enum(['asked', 'scheduled', 'beforeRestore', 'beforeRecovery', 'imported']),
  /** A scheduled backup that was taken ahead of time, because the log was about to be compacted. */
  early: z.literal(true).optional(),
  /** Such a backup can be restored, but never counts as verified. */
  incomplete: incompleteTree.optional(),
});
export type BackupTitle = z.infer<typeof backupTitle>;

export const backupView = backupTitle.extend({
  name: backupName,
  sizeBytes: z.number(),
  /** The result of the last verification. */
  verified: z.object({ atMs: z.number(), problem: displayText.nullable() }).nullable(),
});
export type BackupView = z.infer<typeof backupView>;

export const backupSchedule = z.object({
  /** Null disables scheduled backups. */
  everyMs: z
    .number()
    .int()
    .min(10_000)
    .max(7 * 24 * 3_600_000)
    .nullable(),
  /** The number of scheduled backups to retain. */
  kept: z.number().int().min(1).max(10_000),
});
export type BackupSchedule = z.infer<typeof backupSchedule>;

export const backupList = z.object({
  /** Oldest first. */
  backups: z.array(backupView),
  /** Files in the backup folder that have no valid header. */
  unreadable: z.array(z.object({ name: z.string(), problem: displayText })),
  /** The current hexadecimal ensemble id. The log cannot be replayed onto a backup with another id. */
  cluster: z.string(),
  schedule: backupSchedule,
});
export type BackupList = z.infer<typeof backupList>;

export const backupCheck = z.object({
  title: backupTitle.nullable(),
  problem: displayText.nullable(),
  /** The backup is intact but too large for a full restore; subtrees can be restored. */
  partsOnly: z.boolean(),
});
export type BackupCheck = z.infer<typeof backupCheck>;

/** Selects a version of the tree. If both fields are null, it is the current tree. */
export const treeSource = z.object({
  backup: backupLocation.nullable().default(null),
  /**
   * The last zxid to replay, from the members' files or, for older history, from backups. If `backup` is set,
   * replay starts from that backup.
   */
  upTo: decimalId.nullable().default(null),
});
export type TreeSource = z.infer<typeof treeSource>;

/** How to treat existing znodes. `replace` also deletes those that the source lacks. */
export const existingRule = z.enum(['keep', 'overwrite', 'replace']);
export type ExistingRule = z.infer<typeof existingRule>;

/** `unchanged` applies the export of another history to the znodes that have not changed since it was written. */
export const importRule = z.enum([...existingRule.options, 'unchanged']);
export type ImportRule = z.infer<typeof importRule>;

/**
 * The ACL of a new znode for which the source has none. If the rule is absent, the znode gets its parent's
 * ACL, and the write fails before it starts if that would lock the session out.
 */
export const newAclRule = z.enum(['open', 'parent']);
export type NewAclRule = z.infer<typeof newAclRule>;

export const compareRequest = z.object({
  from: treeSource,
  to: treeSource,
  path: znodePath.default('/'),
});
export type CompareRequest = z.infer<typeof compareRequest>;

/**
 * Whether a full restore stops the members and replaces their data files, which needs no quorum. Otherwise it is
 * one transaction.
 */
export const restoreReplacesFiles = byImplementation<boolean>({ embedded: false, zookeeper: true });

/** Also creates the znodes that a client has deleted since an earlier import or restore of the same source. */
export const recreate = z.boolean().optional();

export const restoreRequest = treeSource.extend({
  recreate,
  /**
   * `/` with `replace` swaps the entire tree atomically and closes all sessions. Any other combination
   * restores the subtree with ordinary writes.
   */
  path: znodePath.default('/'),
  existing: existingRule.default('replace'),
  /** The id of the reviewed plan. Required if existing data would be overwritten or deleted. */
  confirm: z.string().nullable().default(null),
});
export type RestoreRequest = z.infer<typeof restoreRequest>;

/** Limits the list only; the counts include all differences. */
export const differencesListedMax = 1_000;

/** How two trees differ, or what an import or a restore would do. */
export const treeDifference = z.object({
  added: z.number(),
  /** Znodes whose data or ACL differs. */
  changed: z.number(),
  removed: z.number(),
  unchanged: z.number(),
  /** Znodes that differ but are preserved by the `existing` rule. */
  kept: z.number(),
  /** Ephemeral znodes, which are never restored. */
  skipped: z.number(),
  listed: z
    .array(z.object({ path: z.string(), what: z.enum(['added', 'changed', 'removed', 'kept', 'skipped']) }))
    .max(differencesListedMax),
  /** Znodes whose sequence counter is too high to restore, and the first of their paths. Absent: none. */
  lostCounters: z.object({ count: z.number(), paths: z.array(z.string()) }).optional(),
  /** Znodes that could not be read on either side, and are therefore left unchanged. Absent: none. */
  unreadable: unreadableZnodes.optional(),
  warnings: treeWarnings,
});
export type TreeDifference = z.infer<typeof treeDifference>;

export const restorePlan = z.object({
  /**
   * Changes when the source or the conflicting znodes change. Because clients keep writing, the id of a full
   * restore stays valid until the number of znodes to be lost more than doubles.
   */
  id: z.string(),
  difference: treeDifference,
  /** Confirmation is required, because data would be overwritten or deleted, or a warning needs a decision. */
  destroys: z.boolean(),
  /** Why the current tree cannot be read. It is compared as if empty, and no safety backup is taken. */
  unreadable: displayText.optional(),
  /** For a file whose root was at `root`: its subtree `from` goes to `to`, which is relative to any chroot. */
  placement: z.object({ root: z.string(), from: z.string(), to: z.string() }).optional(),
  /** Absent for a comparison and for a restore of the whole tree. */
  impact: writeImpact.optional(),
  /** Only for a restore of the local ensemble that overwrites or deletes data. */
  lostWrites: lostWrites.optional(),
});
export type RestorePlan = z.infer<typeof restorePlan>;

export const restoreOutcome = restorePlan.extend({
  /** The transaction that swapped the tree; null after ordinary writes or if nothing changed. */
  zxid: decimalId.nullable(),
  /** The safety backup taken before the restore. */
  before: backupName.nullable(),
  /** The last transaction in the safety backup. Clients may have written more during the restore. */
  beforeZxid: decimalId.nullable(),
  /** The folders, relative to the data folder, that hold the replaced data files. */
  archived: z.array(z.string()).optional(),
  /** The undo file of a write to a remote ensemble. */
  undo: undoId.optional(),
});
export type RestoreOutcome = z.infer<typeof restoreOutcome>;

/** The data files of an Apache ZooKeeper server. */
export const serverFiles = z.object({
  /** The `dataDir`, its `version-2` folder, or a single snapshot. */
  place: absoluteFile,
  /** The `dataLogDir`, if it is separate. */
  logs: absoluteFile.nullable().default(null),
  /** Null imports all transactions. */
  upTo: decimalId.nullable().default(null),
});
export type ServerFiles = z.infer<typeof serverFiles>;

/** The result of converting Apache ZooKeeper files to a backup. */
export const serverImport = z.object({
  backup: backupView,
  snapshot: z.string(),
  /** The number of transactions replayed onto the snapshot. */
  transactions: z.number(),
  /** Whether the tree matches the digest that the server recorded. */
  digest: z.enum(['matches', 'differs', 'absent']),
  /** The snapshots and log tails that were skipped, with reasons. */
  passedOver: z.array(displayText),
});
export type ServerImport = z.infer<typeof serverImport>;

/** A backup of a cluster that Muster does not run. */
export const remoteBackup = backupView.extend({ file: z.string() });
export type RemoteBackup = z.infer<typeof remoteBackup>;

export const remoteBackupList = backupList
  .pick({ unreadable: true })
  .extend({ backups: z.array(remoteBackup) });
export type RemoteBackupList = z.infer<typeof remoteBackupList>;

export const takenRemoteBackup = serverImport.omit({ passedOver: true }).extend({
  backup: remoteBackup,
  /** The server whose files were read, and its mode. */
  server: z.string(),
  mode: z.string().nullable(),
  /** The older backups that were deleted. */
  removed: z.array(z.string()),
  notes: z.array(displayText),
});
export type TakenRemoteBackup = z.infer<typeof takenRemoteBackup>;

/** Without it, an output file that exists is an error. */
export const replaceOption = z.boolean().optional();

export const exportRequest = z.object({
  from: treeSource,
  path: znodePath,
  file: absoluteFile,
  replace: replaceOption,
});
export type ExportRequest = z.infer<typeof exportRequest>;

export const exportOutcome = z.object({
  znodes: z.number(),
  /** Ephemeral znodes, which are not exported. */
  skipped: z.number(),
  /** The first of their paths. Only for a remote ensemble. */
  skippedPaths: z.array(z.string()).optional(),
  sizeBytes: z.number(),
  /** The last transaction included. An export from a remote ensemble may also include later ones. */
  zxid: decimalId,
  incomplete: incompleteTree.optional(),
  warnings: treeWarnings,
  /** Only for a remote ensemble. */
  unreadable: unreadableZnodes.optional(),
});
export type ExportOutcome = z.infer<typeof exportOutcome>;

/**
 * Whether a remote ensemble restores data versions by repeating writes, as a local ensemble always does. If the field is
 * absent, it does so for an undo, a move, and znodes that return to their own paths.
 */
export const keepVersions = z.boolean().optional();

export const importRequest = z.object({
  ...undoOption,
  keepVersions,
  recreate,
  file: backupLocation,
  /** The destination; null uses the original path. */
  path: znodePath.nullable().default(null),
  /** Instead of `path`: returns only this subtree to its original place. It is relative to any chroot. */
  subtree: znodePath.optional(),
  newAcl: newAclRule.optional(),
  existing: importRule.default('overwrite'),
  /** The id of the reviewed plan, as in `restoreRequest`. */
  confirm: z.string().nullable().default(null),
  /** For a preview: only lists the differences, even if the import would be refused. */
  compare: z.boolean().optional(),
});
export type ImportRequest = z.infer<typeof importRequest>;
