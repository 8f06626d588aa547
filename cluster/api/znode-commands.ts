/**
 * Commands about znodes beyond reading and writing their values: ACLs, the past, and whom the
 * console is taken for. Part of the table in commands.ts.
 */
import { z } from 'zod';
import { decimalId, encodedBytes } from './bytes.ts';
import { logOperation } from './log.ts';
import { znodeAcl, znodePath, znodeStat } from './znode.ts';

/** Znodes whose ACLs are read at once. */
export const aclsReadMax = 1_000;
/** Entries of an ACL that the console sends. */
export const aclEntriesMax = 500;
/** Changes in one answer about the past, and bytes of values that come along with them. */
export const historyChangesMax = 500;
export const historyDataBytesMax = 768 * 1024;

/** One change of a znode, as applying the log made it. */
export const pastChange = z.object({
  what: z.enum(['created', 'data', 'acl', 'deleted']),
  zxid: decimalId,
  index: z.number(),
  term: z.number(),
  /** Wall time of its proposer. */
  atMs: z.number(),
  /** What did it: a `multi` is one operation. */
  operation: logOperation,
  /** Who asked for it; null: the ensemble itself, such as for a time to live that was over. */
  session: decimalId.nullable(),
  /** The member that took the request. */
  origin: z.number(),
  /** Of its data after the change; before it when it was deleted. */
  version: z.number(),
  sizeBytes: z.number(),
  /** What it held then; null: it was deleted, or too much to tell at once, and `znode.past` tells it. */
  data: encodedBytes.nullable(),
});
export type PastChange = z.infer<typeof pastChange>;

export const znodeHistory = z.object({
  path: z.string(),
  /** The newest first. */
  changes: z.array(pastChange),
  /** Older ones that are known and not listed. */
  more: z.number(),
  /** How far back files reach: nothing is known of what was before. `index` 0: to the very beginning. */
  reach: z.object({ index: z.number(), zxid: decimalId }),
  /** The last transaction that was looked at. */
  upTo: decimalId,
});
export type ZnodeHistory = z.infer<typeof znodeHistory>;

/** Whom the members take the console's session for. */
export const consoleIdentity = z.object({
  /** Decimal; null while none is open. Ephemeral znodes made here belong to it. */
  session: decimalId.nullable(),
  /** As the members say: `ip` and what was proved; `super` may do everything. */
  identities: z.array(z.object({ scheme: z.string(), id: z.string() })),
});
export type ConsoleIdentity = z.infer<typeof consoleIdentity>;

export const znodeCommands = {
  'znode.setAcl': {
    description: 'Sets a znode’s ACL. `version` is the ACL version; -1 matches any.',
    access: 'write',
    input: z.object({
      path: znodePath,
      acl: z.array(znodeAcl).min(1).max(aclEntriesMax),
      version: z.number().int().min(-1).max(2_147_483_647),
    }),
    output: z.object({ path: z.string(), stat: znodeStat }),
  },
  'znode.acls': {
    description:
      'Returns the ACLs of several znodes as the owner, without password hashes; null for a missing one.',
    access: 'read',
    input: z.object({ paths: z.array(znodePath).min(1).max(aclsReadMax) }),
    output: z.array(z.array(znodeAcl).nullable()),
  },
  'znode.history': {
    description: 'Lists a znode’s changes, as far back as logs and backups reach.',
    access: 'read',
    timeoutMinutes: 10,
    input: z.object({ path: znodePath, count: z.number().int().min(1).max(historyChangesMax) }),
    output: znodeHistory,
  },
  'znode.past': {
    description: 'Returns a znode’s data after a transaction; null if it did not exist.',
    access: 'read',
    timeoutMinutes: 10,
    input: z.object({ path: znodePath, zxid: decimalId }),
    output: z.object({ version: z.number(), data: encodedBytes }).nullable(),
  },
  'identity.read': {
    description: 'Returns the identities of the console’s session.',
    access: 'read',
    input: z.object({}),
    output: consoleIdentity,
  },
  'identity.add': {
    description: 'Authenticates the console’s session, which all its pages share.',
    access: 'read',
    isScored: true,
    input: z.object({
      identity: z.discriminatedUnion('kind', [
        z.object({
          kind: z.literal('digest'),
          user: z.string().min(1).max(256),
          password: z.string().max(1_024),
        }),
        /** Whoever runs the ensemble: may do everything, whatever the ACLs say. */
        z.object({ kind: z.literal('owner') }),
      ]),
    }),
    output: consoleIdentity,
  },
  'identity.forget': {
    description: 'Drops the console’s credentials. The session and its ephemeral znodes remain.',
    access: 'read',
    isScored: true,
    input: z.object({}),
    output: consoleIdentity,
  },
} as const;
