/** Schemas for comparing a znode in two versions of the tree. */
import { z } from 'zod';
import { encodedBytes } from '../bytes.ts';
import { treeSource } from '../recovery/backups.ts';
import { znodeAcl, znodePath } from '../tree/znode.ts';

/** Two values of this size fit into one message as base64. Larger values are omitted. */
export const pastValueBytesMax = 512 * 1024;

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
