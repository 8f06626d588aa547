/** API commands for ACLs, znode history and the console's authentication. */

import { z } from 'zod';
import { aclEntriesMax } from '#base/limits.ts';
import { decimalId, encodedBytes } from '../bytes.ts';
import { logOperation } from '../history/log.ts';
import { singleWriteResult, undoOption } from './write-impact.ts';
import { znodeAcl, znodePath, znodeStat } from './znode.ts';

export const aclsReadMax = 1_000;
/** Limits per history response. */
export const historyChangesMax = 500;
export const historyDataBytesMax = 768 * 1024;

export const pastChange = z.object({
  what: z.enum(['created', 'data', 'acl', 'deleted']),
  zxid: decimalId,
  index: z.number(),
  term: z.number(),
  /** The proposer's wall-clock time. */
  atMs: z.number(),
  /** For a part of a `multi`, this is `multi`. */
  operation: logOperation,
  /** Null for server operations such as TTL expiry. */
  session: decimalId.nullable(),
  /** The member that received the request. */
  origin: z.number(),
  /** The data version after the change, or before a deletion. */
  version: z.number(),
  sizeBytes: z.number(),
  /** Null after a deletion, or if the response size limit was reached; `znode.getAt` returns the data. */
  data: encodedBytes.nullable(),
});
export type PastChange = z.infer<typeof pastChange>;

export const znodeHistory = z.object({
  path: z.string(),
  /** Newest first. */
  changes: z.array(pastChange),
  /** The number of older changes that were omitted. */
  more: z.number(),
  /** The start of the available history. Index 0 means that the history is complete. */
  reach: z.object({ index: z.number(), zxid: decimalId }),
  /** The last transaction examined. */
  upTo: decimalId,
});
export type ZnodeHistory = z.infer<typeof znodeHistory>;

export const consoleIdentity = z.object({
  /** The session that owns ephemeral znodes created in the console; null if none is open. */
  session: decimalId.nullable(),
  /** `ip` and all authenticated identities. `super` bypasses ACLs. */
  identities: z.array(z.object({ scheme: z.string(), id: z.string() })),
});
export type ConsoleIdentity = z.infer<typeof consoleIdentity>;

export const znodeCommands = {
  'znode.setAcl': {
    description: 'Sets a znode’s ACL. `version` is the ACL version; -1 matches any.',
    access: 'write',
    drill: { isScriptable: true },
    input: z.object({
      path: znodePath,
      acl: z.array(znodeAcl).min(1).max(aclEntriesMax),
      version: z.number().int().min(-1).max(2_147_483_647),
      ...undoOption,
    }),
    output: singleWriteResult.extend({ path: z.string(), stat: znodeStat }),
  },
  'znode.acls': {
    description:
      'Returns the ACLs of several znodes as the owner, without password hashes; null for a missing one.',
    access: 'read',
    drill: { isScriptable: true },
    input: z.object({ paths: z.array(znodePath).min(1).max(aclsReadMax) }),
    output: z.array(z.array(znodeAcl).nullable()),
  },
  'znode.history': {
    description: 'Lists a znode’s changes, as far back as logs and backups reach.',
    access: 'read',
    drill: { isScriptable: true },
    timeoutMinutes: 10,
    input: z.object({ path: znodePath, count: z.number().int().min(1).max(historyChangesMax) }),
    output: znodeHistory,
  },
  'znode.getAt': {
    description: 'Returns a znode’s data and ACL after a transaction; null if it did not exist.',
    access: 'read',
    drill: { isScriptable: true },
    timeoutMinutes: 10,
    input: z.object({ path: znodePath, zxid: decimalId }),
    output: z.object({ version: z.number(), data: encodedBytes, acl: z.array(znodeAcl) }).nullable(),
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
    drill: { isScored: true },
    input: z.object({
      identity: z.discriminatedUnion('kind', [
        z.object({
          kind: z.literal('digest'),
          user: z.string().min(1).max(256),
          password: z.string().max(1_024),
        }),
        /** The owner of the ensemble, who bypasses ACLs. */
        z.object({ kind: z.literal('owner') }),
      ]),
    }),
    output: consoleIdentity,
  },
  'identity.forget': {
    description: 'Drops the console’s credentials. The session and its ephemeral znodes remain.',
    access: 'read',
    drill: { isScored: true },
    input: z.object({}),
    output: consoleIdentity,
  },
} as const;
