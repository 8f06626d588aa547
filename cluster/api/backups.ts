/** Backups of the whole tree, what they are checked for, and how they come back. */
import { z } from 'zod';
import { apiMessages } from '../base/i18n/messages/api.en.ts';
import { decimalId } from './bytes.ts';
import { displayText } from './display-text.ts';
import { znodePath } from './znode.ts';

/** The name of a backup's file, without its folder. */
export const backupName = z.string().regex(/^[\w][\w.-]{0,199}$/, apiMessages.notNameBackup.english);

/** A file anywhere on this machine. */
export const absoluteFile = z
  .string()
  .max(4_096)
  .regex(/^(\/|[A-Za-z]:[\\/]|\\\\)/, apiMessages.notAbsolutePath.english);

/** One of the ensemble's own backups by its name, or a file from elsewhere. */
export const backupPlace = z.union([backupName, absoluteFile]);

/** What a backup says of itself. */
export const backupTitle = z.object({
  takenAtMs: z.number(),
  /** Everything up to this transaction, and nothing after it. */
  zxid: decimalId,
  /** Place in the ensemble's log; null: it has none, there is only a tree. */
  index: z.number().nullable(),
  term: z.number().nullable(),
  /** Which ensemble it was taken of: its name, and its id, hexadecimal. Null: another system. */
  ensemble: z.string(),
  cluster: z.string().nullable(),
  /** That come back: all but the ephemeral ones, which go with their sessions. */
  znodes: z.number(),
  ephemerals: z.number(),
  /** Hexadecimal. Of an ensemble's own: the one that its members compare at this place of their log. */
  digest: z.string(),
  /**
   * Where the one before it stood in the log. The entries between are in this file: any transaction there can be
   * gone back to, also when the members' logs have forgotten it. Null: it has none.
   */
  follows: z.object({ index: z.number(), term: z.number() }).nullable(),
  why: z.enum(['asked', 'scheduled', 'beforeRestore', 'beforeRecovery', 'imported']),
  /** A scheduled backup that was taken ahead of time, because the log was about to be compacted. */
  early: z.literal(true).optional(),
});
export type BackupTitle = z.infer<typeof backupTitle>;

export const backupView = backupTitle.extend({
  name: backupName,
  sizeBytes: z.number(),
  /** When it was last verified, and what came of it. */
  verified: z.object({ atMs: z.number(), problem: displayText.nullable() }).nullable(),
});
export type BackupView = z.infer<typeof backupView>;

export const backupSchedule = z.object({
  /** Null: none are taken by themselves. */
  everyMs: z
    .number()
    .int()
    .min(10_000)
    .max(7 * 24 * 3_600_000)
    .nullable(),
  /** Scheduled ones that are kept; older ones go. */
  kept: z.number().int().min(1).max(10_000),
});
export type BackupSchedule = z.infer<typeof backupSchedule>;

export const backupList = z.object({
  /** Oldest first. */
  backups: z.array(backupView),
  /** Files in the folder that are none, or are damaged at their very beginning. */
  unreadable: z.array(z.object({ name: z.string(), problem: displayText })),
  /** The id of the ensemble as it is now, hexadecimal: backups of another one lead nowhere from here. */
  cluster: z.string(),
  schedule: backupSchedule,
});
export type BackupList = z.infer<typeof backupList>;

/** What a look into every byte came to. */
export const backupCheck = z.object({
  title: backupTitle.nullable(),
  problem: displayText.nullable(),
  /** Whole, but too large to come back at once: parts of it do. */
  partsOnly: z.boolean(),
});
export type BackupCheck = z.infer<typeof backupCheck>;

/** A tree of this ensemble's, now or earlier, or the one in a file. With neither field: as it is now. */
export const treeSource = z.object({
  backup: backupPlace.nullable().default(null),
  /**
   * As it was right after this transaction: replayed from the members' files, and from backups where they
   * do not reach back so far. With `backup`: going on from that one, and from no other.
   */
  upTo: decimalId.nullable().default(null),
});
export type TreeSource = z.infer<typeof treeSource>;

/** What happens to znodes that are there. `replace` also deletes those that the source lacks. */
export const existingRule = z.enum(['keep', 'overwrite', 'replace']);
export type ExistingRule = z.infer<typeof existingRule>;

export const compareRequest = z.object({
  from: treeSource,
  to: treeSource,
  /** This znode, and all below it. */
  path: znodePath.default('/'),
});
export type CompareRequest = z.infer<typeof compareRequest>;

/** What is brought back. */
export const restoreRequest = treeSource.extend({
  /**
   * `/` with `replace`: the whole tree, put in place at one moment; all sessions end. Anything else: this znode
   * and all below it, by ordinary writes.
   */
  path: znodePath.default('/'),
  existing: existingRule.default('replace'),
  /** The id of the plan that was looked at. Needed where something that is there would go. */
  confirm: z.string().nullable().default(null),
});
export type RestoreRequest = z.infer<typeof restoreRequest>;

/** Differences that are listed; all are counted. */
export const differencesListedMax = 1_000;

/** How two trees differ, or what an import or a restore would do. */
export const treeDifference = z.object({
  added: z.number(),
  /** In data or ACL. */
  changed: z.number(),
  removed: z.number(),
  unchanged: z.number(),
  /** Differ, and stay as they are: the rule says so. */
  kept: z.number(),
  /** Ephemeral znodes, which belong to sessions and do not come along. */
  skipped: z.number(),
  listed: z
    .array(z.object({ path: z.string(), what: z.enum(['added', 'changed', 'removed', 'kept', 'skipped']) }))
    .max(differencesListedMax),
  /** Znodes whose sequence counter is too high to restore, and the first of their paths. Absent: none. */
  lostCounters: z.object({ count: z.number(), paths: z.array(z.string()) }).optional(),
});
export type TreeDifference = z.infer<typeof treeDifference>;

/** What a restore or an import would do. */
export const restorePlan = z.object({
  /**
   * Names exactly this: another source, or other znodes in its way, make another one. That of a whole tree is good
   * as long as no more than twice as many znodes would go: clients write on.
   */
  id: z.string(),
  difference: treeDifference,
  /** Something that is there would be overwritten or deleted: it has to be confirmed. */
  destroys: z.boolean(),
});
export type RestorePlan = z.infer<typeof restorePlan>;

export const restoreOutcome = restorePlan.extend({
  /** When the whole tree was put in place; null: by ordinary writes, or nothing had to be done. */
  zxid: decimalId.nullable(),
  /** The backup of what was there before: the way back. */
  before: backupName.nullable(),
  /** The last transaction in it: clients went on while the tree came. */
  beforeZxid: decimalId.nullable(),
});
export type RestoreOutcome = z.infer<typeof restoreOutcome>;

/** Files of a real ZooKeeper server. */
export const serverFiles = z.object({
  /** Its `dataDir`, or the folder `version-2` in it, or one snapshot. */
  place: absoluteFile,
  /** Its `dataLogDir`, when that is another folder. */
  logs: absoluteFile.nullable().default(null),
  /** Null: up to its last transaction. */
  upTo: decimalId.nullable().default(null),
});
export type ServerFiles = z.infer<typeof serverFiles>;

/** What was found in them, now a backup like any other. */
export const serverImport = z.object({
  backup: backupView,
  snapshot: z.string(),
  /** Replayed on top of the snapshot. */
  transactions: z.number(),
  /** Whether the tree is the one that the server itself added up; `absent`: it did not. */
  digest: z.enum(['matches', 'differs', 'absent']),
  /** Snapshots, and ends of logs, that were of no use, and why. */
  passedOver: z.array(displayText),
});
export type ServerImport = z.infer<typeof serverImport>;

export const exportRequest = z.object({
  from: treeSource,
  /** This znode, and all below it. */
  path: znodePath,
  /** Where the bundle is written to; a file that is there is replaced. */
  file: absoluteFile,
});
export type ExportRequest = z.infer<typeof exportRequest>;

export const exportOutcome = z.object({
  znodes: z.number(),
  /** Ephemeral znodes, which do not come along. */
  skipped: z.number(),
  sizeBytes: z.number(),
  zxid: decimalId,
});
export type ExportOutcome = z.infer<typeof exportOutcome>;

export const importRequest = z.object({
  file: absoluteFile,
  /** Where it goes; null: where it came from. */
  path: znodePath.nullable().default(null),
  existing: existingRule.default('overwrite'),
  /** As for a restore. */
  confirm: z.string().nullable().default(null),
});
export type ImportRequest = z.infer<typeof importRequest>;
