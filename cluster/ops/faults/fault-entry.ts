/** A fault as it is on record: what the console is told of it, and what undoing it takes. */
import { z } from 'zod';
import { faultRecord } from '../../api/faults.ts';
import { member } from '../../api/member-id.ts';
import { faultCatalogue } from '../../fault/catalogue.ts';
import type { ActiveFault } from '../../fault/felt-faults.ts';
import { fileEdit } from './file-edits.ts';

const incarnation = z.number().int().nonnegative();
/** Which process of the member it was, counted by this supervisor. */
const launch = z.number().int().nonnegative();

/** What must be done to undo a deed. Done twice, it does no harm. */
export const undoStep = z.discriminatedUnion('kind', [
  /** Start the member, if it is still down because of this. */
  z.object({ kind: z.literal('start'), member, launch }),
  /** Let its process go on. */
  z.object({ kind: z.literal('resume'), member, launch }),
  /** Put its files back. `log`: the files of its log before. */
  z.object({
    kind: z.literal('files'),
    member,
    incarnation,
    log: z.array(z.string()),
    edits: z.array(fileEdit),
  }),
  /** Correct what it is told when it starts. */
  z.object({ kind: z.literal('correct'), member }),
  /** Remove a member that was added. */
  z.object({ kind: z.literal('takeOut'), member }),
  /** End the process that works on a copy of its old directory. */
  z.object({ kind: z.literal('endZombie'), member }),
  /** Send harmful clients away; `member`: the first of those that suffer. */
  z.object({ kind: z.literal('endLoad'), member }),
  /** Remove what they wrote. */
  z.object({ kind: z.literal('clearLoad'), member }),
]);
export type UndoStep = z.infer<typeof undoStep>;

export const faultEntry = z.object({
  record: faultRecord,
  /** Whose links are concerned, once that was drawn; null: everybody's. */
  peers: z.array(member).nullable(),
  /** Members that feel nothing of it any more. */
  mended: z.array(member),
  /** The processes that were struck; what is bound to a process ends with it. */
  struck: z.array(z.object({ member, launch })),
  /** Oldest first. */
  owed: z.array(undoStep),
});
export type FaultEntry = z.infer<typeof faultEntry>;

export function activeFaultOf({ record, peers, mended }: FaultEntry): ActiveFault {
  const { request, members, injectedAtMs: sinceMs } = record;
  return { fault: request.fault, members, peers, sinceMs, mended };
}

export function rowOf({ record }: Pick<FaultEntry, 'record'>) {
  return faultCatalogue[record.request.fault.kind];
}
