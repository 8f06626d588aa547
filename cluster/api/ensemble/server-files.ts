/** Commands for the files of a ZooKeeper server. Paths are relative to its directory and use `/`. */
import { z } from 'zod';
import { member } from '../member-id.ts';

export const serverFileBytesMax = 256 * 1024;
/** Files that were moved aside are stored as `aside/TIME/PATH`. */
export const asideFolder = 'aside';

const serverFile = z.object({
  path: z.string(),
  kind: z.enum(['file', 'folder', 'link']),
  sizeBytes: z.number(),
  modifiedAtMs: z.number(),
  isEditable: z.boolean(),
  /** The owner has no write permission. */
  isReadOnly: z.boolean().optional(),
});
export type ServerFile = z.infer<typeof serverFile>;

const location = z.object({ member, path: z.string().min(1).max(1_000) });
const moved = z.object({ path: z.string() });

export const serverFileCommands = {
  'serverFile.list': {
    description: 'Lists the files of a ZooKeeper server.',
    access: 'read',
    drill: { isScriptable: true },
    input: z.object({ member }),
    output: z.object({
      directory: z.string(),
      /** Each folder precedes its contents. */
      entries: z.array(serverFile),
      /** The listing was truncated. */
      isCut: z.boolean(),
      /** The transaction log with the highest zxid in `data/version-2`, for the scripts of drills. */
      newestLog: z.string().optional(),
      /** The properties that have changed in `zoo.cfg` since the running server read it. */
      pendingSettings: z.array(z.string()).optional(),
    }),
  },
  'serverFile.read': {
    description: 'Returns a text file of a ZooKeeper server.',
    access: 'read',
    drill: { isScriptable: true },
    input: location,
    output: z.object({ text: z.string() }),
  },
  'serverFile.write': {
    description: 'Replaces zoo.cfg, java.env, hosts, myid or an epoch file of a ZooKeeper server.',
    access: 'write',
    drill: { isScriptable: true, changesServerFiles: true },
    input: location.extend({
      text: z.string().max(serverFileBytesMax),
      /** If given, the write fails unless this is the current content. */
      expected: z.string().max(serverFileBytesMax).optional(),
    }),
    output: z.null(),
  },
  'serverFile.set': {
    description: 'Sets a property in zoo.cfg, or a system property in java.env. Null removes it.',
    access: 'write',
    drill: { isScriptable: true, changesServerFiles: true },
    input: z.object({
      member,
      file: z.enum(['zoo.cfg', 'java.env']).default('zoo.cfg'),
      name: z.string().regex(/^[\w.-]{1,200}$/),
      value: z
        .string()
        .regex(/^.{0,1000}$/)
        .nullable(),
    }),
    output: z.null(),
  },
  'serverFile.moveAside': {
    description: 'Moves a file or folder of a stopped ZooKeeper server to `aside` and returns its new path.',
    access: 'write',
    drill: { isScriptable: true, changesServerFiles: true },
    input: location,
    output: moved,
  },
  'serverFile.copyAside': {
    description: 'Copies a file or folder of a ZooKeeper server to `aside` and returns the path of the copy.',
    access: 'write',
    drill: { isScriptable: true, isScored: false },
    timeoutMinutes: 15,
    input: location,
    output: moved,
  },
  'serverFile.copyFrom': {
    description: 'Copies `version-2` or one of its files from another server to a stopped ZooKeeper server.',
    access: 'write',
    drill: { isScriptable: true, changesServerFiles: true },
    timeoutMinutes: 15,
    input: location.extend({ from: member }),
    output: moved,
  },
  'serverFile.moveBack': {
    description: 'Moves a file or folder from `aside` to its original path and returns that path.',
    access: 'write',
    drill: { isScriptable: true, changesServerFiles: true },
    input: location,
    output: moved,
  },
  'serverFile.makeWritable': {
    description:
      'Gives the owner write permission for a file or folder of a ZooKeeper server, like `chmod u+w`.',
    access: 'write',
    drill: { isScriptable: true, changesServerFiles: true },
    input: location,
    output: z.null(),
  },
  'serverFile.shell': {
    description: 'Returns the script that opens a shell with ZooKeeper’s tools. It does not run it.',
    access: 'read',
    drill: { isScriptable: true },
    input: z.object({ member }),
    output: z.object({
      directory: z.string(),
      script: z.string(),
      /** `script`, quoted for a shell. */
      command: z.string(),
    }),
  },
} as const;
