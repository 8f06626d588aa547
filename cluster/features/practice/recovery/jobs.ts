/** Input and output schemas of the recovery jobs. */

import { z } from 'zod';
import { displayText } from '#api/display-text.ts';
import { directoryAction } from '#api/faults/faults.ts';
import { member } from '#api/member-id.ts';
import { copiesComparison } from '#api/outage/data-copies.ts';
import { rehearsalCheck, rehearsalView } from '#api/outage/rehearsal.ts';
import {
  rebuildSource,
  rebuildSummary,
  recoveryOutcome,
  recoveryPreview,
  recoveryScan,
} from '#api/recovery/recovery.ts';
import { defineJobs } from '#control/jobs/jobs.ts';
import { replacedServer } from '../backups/jobs.ts';

const dataFolder = z.string();

const rehearsedServer = rehearsalView.shape.servers.element.extend({
  /** The members in its server list. Empty for a standalone server. */
  listed: z.array(z.object({ member, isObserver: z.boolean() })),
});
export type RehearsedServer = z.infer<typeof rehearsedServer>;

export const recoveryJobs = defineJobs({
  /** Copies the data directories at `paths` to `originals/MEMBER`. */
  prepareRehearsal: {
    input: z.object({ paths: z.array(z.string()), relativeTo: z.string().optional(), originals: z.string() }),
    output: rehearsalView.extend({
      servers: z.array(rehearsedServer),
      unread: z.array(displayText),
      hasReconfiguration: z.boolean(),
      /** The original servers refuse a client that has neither a login nor a certificate. */
      requiresLogin: z.boolean(),
      /** What a server needs to load and to transfer the data. */
      needs: z.object({ heapMiB: z.number(), bufferBytes: z.number(), initLimit: z.number() }),
    }),
  },
  /** `address` is null for a server that does not serve. */
  checkRehearsal: {
    input: z.object({
      originals: z.string(),
      /** The input that is missing from `originals` because it could not be read. */
      unread: z.array(displayText),
      credential: z.string(),
      servers: z.array(z.object({ member, address: z.string().nullable() })),
    }),
    output: rehearsalCheck,
  },
  /** Scans the data directories and previews a forced recovery. Members may be running. */
  planRecovery: {
    input: z.object({ dataFolder, survivor: z.union([member, z.literal('recommended')]).nullable() }),
    output: recoveryPreview,
  },
  /** Scans the directories of ZooKeeper servers, which may be running. */
  scanServers: { input: z.object({ dataFolder }), output: recoveryScan },
  /** Simulates a manual edit of a stopped member's data directory. */
  actOnDirectory: {
    isUninterruptible: true,
    input: z.object({ dataFolder, act: directoryAction }),
    output: z.object({ what: displayText }),
  },
  /** Stages a rebuild from a backup. With a null `plan` it only previews, and members may be running. */
  prepareRebuild: {
    isUninterruptible: true,
    input: rebuildSource
      .omit({ backup: true })
      .extend({ dataFolder, file: z.string(), termSeen: z.number(), plan: z.string().nullable() }),
    output: rebuildSummary,
  },
  /** Replaces the files of all ZooKeeper servers. With a null `plan` it only previews, and servers may be running. */
  recoverServers: {
    isUninterruptible: true,
    input: z.object({
      dataFolder,
      servers: z.array(replacedServer),
      survivor: member.nullable(),
      backup: z.string().nullable(),
      discardSurvivor: rebuildSource.shape.discardSurvivor,
      epochSeen: z.number(),
      seenZxid: z.number(),
      plan: z.string().nullable(),
    }),
    output: copiesComparison,
  },
  /** Executes a forced recovery plan. All members must be stopped. */
  recover: {
    isUninterruptible: true,
    input: z.object({ dataFolder, plan: z.string() }),
    output: recoveryOutcome,
  },
});
