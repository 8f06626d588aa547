/** Input and output schemas of the backup and restore jobs. */

import { z } from 'zod';
import { decimalId } from '#api/bytes.ts';
import { znodeVersions } from '#api/history/znode-versions.ts';
import {
  backupName,
  backupTitle,
  exportOutcome,
  importRule,
  keepVersions,
  newAclRule,
  recreate,
  restorePlan,
  serverFiles,
  serverImport,
  treeDifference,
} from '#api/recovery/backups.ts';
import { deletion, searchHit, treeOperationView } from '#api/tree/tree-operations.ts';
import { znodeCommands } from '#api/tree/znode-commands.ts';
import { defineJobs } from '#control/jobs/jobs.ts';
import { ensembleSource, jobSource, serverDirectories } from '#features/shared/tree-files/source.ts';
import { importsLocation } from './import-records.ts';

const backupMetadata = backupTitle.pick({
  takenAtMs: true,
  ensemble: true,
  cluster: true,
  why: true,
  early: true,
});
const storedBackup = z.object({ name: backupName, title: backupTitle });

/** A million znodes take seconds; the rest is margin for slow disks and busy machines. */
export const jobTimeoutMs = 10 * 60_000;

/** The digest credential with which a job authenticates as the ensemble's owner. */
export const ownerAccess = z.object({ credential: z.string() });

/** What a progress message of a subtree job adds: its step, the number of search matches, and the new hits. */
export const treeJobPart = treeOperationView.pick({ step: true }).extend({
  found: z.number().optional(),
  hits: z.array(searchHit).optional(),
});
export type TreeJobPart = z.infer<typeof treeJobPart>;

/** `archive` receives the server's old files. */
export const replacedServer = serverDirectories.extend({
  id: z.number(),
  archive: z.string(),
  serverList: z.string(),
});
export type ReplacedServer = z.infer<typeof replacedServer>;

export const backupJobs = defineJobs({
  /** Writes a backup into `folder`. A backup of a past state holds only the tree and cannot be replayed from. */
  takeBackup: {
    input: z.object({ moment: ensembleSource, folder: z.string(), occasion: backupMetadata }),
    output: storedBackup,
  },
  /** Loads the entire backup into a temporary store and checks its digest. */
  verifyBackup: {
    input: z.object({ file: z.string() }),
    output: z.object({ title: backupTitle, partsOnly: z.boolean() }),
  },
  importServer: {
    input: z.object({ files: serverFiles, folder: z.string(), occasion: backupMetadata }),
    output: serverImport.omit({ backup: true }).extend({ stored: storedBackup }),
  },
  compareTrees: {
    input: z.object({ from: jobSource, to: jobSource, path: z.string() }),
    output: treeDifference,
  },
  readZnode: {
    input: z.object({ from: jobSource, to: jobSource, path: z.string() }),
    output: znodeVersions,
  },
  /** Previews a full restore. */
  planReplacement: {
    input: z.object({ source: jobSource, live: ensembleSource }),
    /** `zxid` is the source's last transaction. */
    output: restorePlan.extend({ zxid: decimalId }),
  },
  /** Performs a full restore through one of these admin ports. */
  replaceTree: {
    isUninterruptible: true,
    input: ownerAccess.extend({ source: jobSource, ports: z.array(z.number()) }),
    output: z.object({ zxid: decimalId }),
  },
  /** Performs a full restore by replacing the files of stopped ZooKeeper servers. */
  installTree: {
    isUninterruptible: true,
    input: z.object({
      source: jobSource,
      servers: z.array(replacedServer),
      /** The highest epoch that servers reported to the supervisor. */
      epochSeen: z.number(),
    }),
    output: z.object({ zxid: decimalId }),
  },
  /**
   * Merges a subtree into the live tree using client writes. By default (null), `from` is the root of the
   * source and `to` is its original path.
   */
  mergeTree: {
    input: z.object({
      /** Null for a copy within the live tree. */
      source: jobSource.nullable(),
      from: z.string().nullable(),
      live: ensembleSource,
      to: z.string().nullable(),
      subtree: z.string().optional(),
      existing: importRule,
      newAcl: newAclRule.optional(),
      keepVersions,
      recreate,
      imports: importsLocation,
      move: z.boolean().optional(),
      compare: z.boolean().optional(),
      /** Null for a dry run. Overwriting or deleting requires `confirm` to match the plan ID. */
      write: ownerAccess.extend({ servers: z.string(), confirm: z.string().nullable() }).nullable(),
    }),
    /** `path` is the destination. */
    output: restorePlan.extend({ path: z.string(), differing: z.number(), source: deletion.nullable() }),
  },
  readPast: {
    input: z.object({ source: jobSource, path: z.string() }),
    output: znodeCommands['znode.getAt'].output,
  },
  exportTree: {
    input: z.object({ source: jobSource, path: z.string(), file: z.string(), ensemble: z.string() }),
    output: exportOutcome,
  },
});
