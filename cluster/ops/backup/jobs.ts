/** Work on backups and trees that a process of its own does: what each job is asked, and what it answers. */
import { z } from 'zod';
import {
  backupName,
  backupTitle,
  existingRule,
  exportOutcome,
  restorePlan,
  serverFiles,
  serverImport,
  treeDifference,
} from '../../api/backups.ts';
import { decimalId } from '../../api/bytes.ts';
import { pastActs, pastActsRequest, znodeThen } from '../../api/moments.ts';
import { znodeCommands, znodeHistory } from '../../api/znode-commands.ts';

const occasion = backupTitle.pick({ takenAtMs: true, ensemble: true, cluster: true, why: true, early: true });
/** A backup that was written. */
const stored = z.object({ name: backupName, title: backupTitle });

/** The ensemble's own state, now or earlier. */
export const ownMoment = z.object({
  kind: z.literal('own'),
  /** The ensemble's id, hexadecimal: logs and backups of another one have the same places. */
  cluster: z.string(),
  /** Data directories, the best one first. */
  directories: z.array(z.string()),
  /** The last entry known to be committed; null: no member runs, and whatever is there counts. */
  settled: z.object({ index: z.number(), term: z.number() }).nullable(),
  /** Null: at `settled`. */
  upTo: decimalId.nullable(),
  /** Where the members' files do not reach back so far. */
  backups: z.array(z.string()),
  /** With `upTo`: the backup to go on from, whatever ensemble it is of; null: whatever leads there. */
  from: z.string().nullable(),
});
export type OwnMoment = z.infer<typeof ownMoment>;

/** `file`: a backup, a bundle, or files of a real server. */
export const jobSource = z.discriminatedUnion('kind', [
  ownMoment,
  z.object({ kind: z.literal('file'), file: z.string() }),
]);
export type JobSource = z.infer<typeof jobSource>;

/** A million znodes take some seconds; a disk may be slow, and the machine busy. */
export const jobTimeoutMs = 10 * 60_000;

/** How a job proves to running members that it acts for their owner. */
export const ownersAccess = z.object({ credential: z.string() });

export const backupJobs = {
  /**
   * `folder`: where it is written, under a name of its own. Of an earlier moment than the present only the tree is
   * kept: nothing goes on from there.
   */
  takeBackup: { input: z.object({ moment: ownMoment, folder: z.string(), occasion }), output: stored },
  /** Reads it to its end, and into a store of its own. Fails when it cannot be relied on. */
  verifyBackup: {
    input: z.object({ file: z.string() }),
    output: z.object({ title: backupTitle, partsOnly: z.boolean() }),
  },
  importServer: {
    input: z.object({ files: serverFiles, folder: z.string(), occasion }),
    output: serverImport.omit({ backup: true }).extend({ stored }),
  },
  compareTrees: {
    input: z.object({ from: jobSource, to: jobSource, path: z.string() }),
    output: treeDifference,
  },
  /** What was done to a part of the tree, in the stretch before the transaction `before`. */
  listActs: { input: pastActsRequest.extend({ live: ownMoment }), output: pastActs },
  /** The same znode in two trees. */
  readZnode: {
    input: z.object({ from: jobSource, to: jobSource, path: z.string() }),
    output: znodeThen,
  },
  /** What putting the source in the place of the whole tree would do. */
  planReplacement: {
    input: z.object({ source: jobSource, live: ownMoment }),
    /** The last transaction that the source knows. */
    output: restorePlan.extend({ zxid: decimalId }),
  },
  /** Does it, through the admin port of one of these. */
  replaceTree: {
    input: ownersAccess.extend({ source: jobSource, ports: z.array(z.number()) }),
    output: z.object({ zxid: decimalId }),
  },
  /**
   * Brings a part of a tree into the ensemble's by ordinary writes, or only says what that would do. `from` null:
   * the whole source, which is a part itself; `to` null: where it came from.
   */
  mergeTree: {
    input: z.object({
      source: jobSource,
      from: z.string().nullable(),
      live: ownMoment,
      to: z.string().nullable(),
      existing: existingRule,
      /** Null: a plan only. What overwrites or deletes something is written only under the id of its plan. */
      write: ownersAccess.extend({ servers: z.string(), confirm: z.string().nullable() }).nullable(),
    }),
    /** `path`: where it went, or would go. */
    output: restorePlan.extend({ written: z.boolean(), path: z.string() }),
  },
  /** What changed one znode, by replaying the log from the earliest moment that files lead on from. */
  readHistory: {
    input: z.object({ moment: ownMoment, path: z.string(), count: z.number() }),
    output: znodeHistory,
  },
  readPast: {
    input: z.object({ source: jobSource, path: z.string() }),
    output: znodeCommands['znode.past'].output,
  },
  exportTree: {
    input: z.object({ source: jobSource, path: z.string(), file: z.string(), ensemble: z.string() }),
    output: exportOutcome,
  },
} as const;
