/** Schema of a fault journal entry: the public record plus the state needed to undo the fault. */

import { z } from 'zod';
import { faultCatalogue } from '#api/faults/catalogue.ts';
import { faultRecord } from '#api/faults/faults.ts';
import { member } from '#api/member-id.ts';
import type { ActiveFault } from '#engine/fault-injection/effective-faults.ts';
import { fileEdit } from './file-edits.ts';

const incarnation = z.number().int().nonnegative();
/** Identifies a process by the member's launch count under this supervisor. */
const launch = z.number().int().nonnegative();

/** Every step is idempotent. */
export const undoStep = z.discriminatedUnion('kind', [
  /** Start the member if the fault is why it is down. */
  z.object({ kind: z.literal('start'), member, launch }),
  z.object({ kind: z.literal('resume'), member, launch }),
  /** Restore the member's files. `log` is the engine's `listWrites` before the fault. */
  z.object({
    kind: z.literal('files'),
    member,
    incarnation,
    log: z.array(z.string()),
    edits: z.array(fileEdit),
  }),
  /** Restore the member's configuration. */
  z.object({ kind: z.literal('correct'), member }),
  /** Revert a change to a ZooKeeper server's configuration. `file` is relative to the server's directory. */
  z.object({
    kind: z.literal('configurationFile'),
    /** The server's epoch before the change, if the change lets it elect itself. */
    epoch: z.number().optional(),
    member,
    file: z.enum(['conf/zoo.cfg', 'conf/java.env', 'data/myid']),
    before: z.string(),
    after: z.string(),
  }),
  /** Give a ZooKeeper server's `data/version-2` its former mode. */
  z.object({ kind: z.literal('permissions'), member, mode: z.number().int() }),
  /** Remove a member that was added. */
  z.object({ kind: z.literal('takeOut'), member }),
  /** Stop the process running on a copy of a removed member's directory. */
  z.object({ kind: z.literal('stopRemovedMember'), member }),
  /** Stop the load clients. `member` is the first target. */
  z.object({ kind: z.literal('endLoad'), member }),
  /** Delete the znodes that the load clients created. */
  z.object({ kind: z.literal('clearLoad'), member }),
]);
export type UndoStep = z.infer<typeof undoStep>;
export type StepOf<Kind extends UndoStep['kind']> = Extract<UndoStep, { readonly kind: Kind }>;

export const faultEntry = z.object({
  record: faultRecord,
  /** The other ends of the affected links. Null means all members. */
  peers: z.array(member).nullable(),
  /** Members on which the fault is no longer in effect. */
  mended: z.array(member),
  /** The affected processes. Faults with `lasts: 'process'` end when these exit. */
  struck: z.array(z.object({ member, launch })),
  /** Pending undo steps, oldest first. */
  owed: z.array(undoStep),
});
export type FaultEntry = z.infer<typeof faultEntry>;

export function activeFaultOf({ record, peers, mended }: FaultEntry): ActiveFault {
  const { request, members, injectedAtMs: sinceMs } = record;
  return { fault: request.fault, members, peers, sinceMs, mended, session: record.client?.session };
}

export function metadataOf({ record }: Pick<FaultEntry, 'record'>) {
  return faultCatalogue[record.request.fault.kind];
}
