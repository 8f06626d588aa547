/** API commands for reading and writing znodes. */

import { z } from 'zod';
import { childrenPageMax, repeatedWritesMax } from '#base/limits.ts';
import { encodedBytes } from '../bytes.ts';
import { singleWriteResult, undoOption } from './write-impact.ts';
import {
  childrenPage,
  createMode,
  newZnodePath,
  znodeAcl,
  znodePath,
  znodeStat,
  znodeValue,
} from './znode.ts';

/** The expected znode version; -1 matches any. */
const version = z.number().int().min(-1).max(2_147_483_647);

export const znodeDataCommands = {
  'znode.get': {
    description: 'Returns a znode’s data.',
    access: 'read',
    drill: { isScriptable: true },
    input: z.object({ path: znodePath }),
    output: znodeValue,
  },
  'znode.stat': {
    description: 'Returns a znode’s stat.',
    access: 'read',
    drill: { isScriptable: true },
    input: z.object({ path: znodePath }),
    output: z.object({ path: z.string(), stat: znodeStat }),
  },
  'znode.acl': {
    description: 'Returns a znode’s ACL.',
    access: 'read',
    drill: { isScriptable: true },
    input: z.object({ path: znodePath }),
    output: z.object({ path: z.string(), stat: znodeStat, acl: z.array(znodeAcl) }),
  },
  'znode.sync': {
    description: 'Waits until the console’s member has applied all acknowledged writes.',
    access: 'read',
    drill: { isScriptable: true },
    input: z.object({ path: znodePath }),
    output: z.null(),
  },
  'znode.children': {
    description: 'Returns a page of children. `stats` costs one read per child.',
    access: 'read',
    drill: { isScriptable: true },
    input: z.object({
      path: znodePath,
      offset: z.number().int().nonnegative(),
      limit: z.number().int().min(1).max(childrenPageMax),
      detail: z.enum(['names', 'stats']),
    }),
    output: childrenPage,
  },
  'znode.create': {
    description: 'Creates a znode. An ephemeral one belongs to the console’s session.',
    access: 'write',
    drill: { isScriptable: true },
    input: z.object({
      path: newZnodePath,
      data: encodedBytes,
      mode: createMode,
      /** Null is the open ACL. Without this field, the znode gets its parent's ACL. */
      acl: z.array(znodeAcl).min(1).nullable().optional(),
      /** The data version of a persistent znode that replaces a deleted one. It needs the WRITE permission. */
      initialVersion: z.number().int().min(1).max(repeatedWritesMax).optional(),
    }),
    /** The created path, including any sequence number. */
    output: z.object({ path: z.string() }),
  },
  'znode.set': {
    description: 'Sets a znode’s data.',
    access: 'write',
    drill: { isScriptable: true },
    input: z.object({ path: znodePath, data: encodedBytes, version, ...undoOption }),
    output: singleWriteResult.extend({ path: z.string(), stat: znodeStat }),
  },
  'znode.delete': {
    description: 'Deletes a znode.',
    access: 'write',
    drill: { isScriptable: true },
    input: z.object({ path: znodePath, version, ...undoOption }),
    output: singleWriteResult.nullable(),
  },
} as const;
