/** Schemas for browsing past operations and past versions of a znode. */
import { z } from 'zod';
import { decimalId, encodedBytes } from '../bytes.ts';
import { treeSource } from '../recovery/backups.ts';
import { znodeAcl, znodePath } from '../tree/znode.ts';

/** The limit per response; the newest operations are returned. */
export const pastOperationsMax = 200;
export const pastOperationPathsMax = 10;
/** Two values of this size fit into one message as base64. Larger values are omitted. */
export const pastValueBytesMax = 512 * 1024;

const transaction = z.object({ zxid: decimalId, index: z.number(), atMs: z.number() });

/**
 * A burst of similar transactions in one subtree. They are grouped because a recursive delete takes one
 * transaction per znode and, from a shell script, one session per znode.
 */
export const pastOperation = z.object({
  /** `replaced` means that the entire tree was replaced. */
  what: z.enum(['created', 'changed', 'deleted', 'replaced']),
  /** The common ancestor of the affected znodes. */
  path: z.string(),
  znodes: z.number(),
  paths: z.array(z.string()).max(pastOperationPathsMax),
  /** The first transaction's session; null for server operations such as container cleanup. */
  session: decimalId.nullable(),
  sessions: z.number(),
  first: transaction,
  last: transaction,
});
export type PastOperation = z.infer<typeof pastOperation>;

export const pastOperationsRequest = z.object({
  /** The root of the subtree to search. */
  path: znodePath.default('/'),
  what: z.enum(['deleted', 'any']).default('any'),
  /** Null reads the members' logs. A zxid reads the preceding range from backups. */
  before: decimalId.nullable().default(null),
});
export type PastOperationsRequest = z.infer<typeof pastOperationsRequest>;

export const pastOperations = z.object({
  /** Newest first. Ephemeral znodes are omitted. */
  acts: z.array(pastOperation).max(pastOperationsMax),
  /** Older operations in this range were omitted. */
  more: z.boolean(),
  /** The range starts after this zxid; null if no history reaches that far back. */
  since: decimalId.nullable(),
});
export type PastOperations = z.infer<typeof pastOperations>;

export const pastZnode = z.object({
  /** Null if larger than `pastValueBytesMax`. */
  data: encodedBytes.nullable(),
  dataLength: z.number(),
  version: z.number(),
  modifiedAtMs: z.number(),
  acl: z.array(znodeAcl),
});
export type PastZnode = z.infer<typeof pastZnode>;

export const znodeVersionsRequest = z.object({ path: znodePath, from: treeSource, to: treeSource });
export type ZnodeVersionsRequest = z.infer<typeof znodeVersionsRequest>;

/** One znode in two versions of the tree; null where it does not exist. */
export const znodeVersions = z.object({ from: pastZnode.nullable(), to: pastZnode.nullable() });
export type ZnodeVersions = z.infer<typeof znodeVersions>;
