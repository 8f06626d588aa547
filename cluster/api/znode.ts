/** Znodes as the console and the CLI see them: values lossless, ids decimal, children in pages. */
import { z } from 'zod';
import { apiMessages } from '../base/i18n/messages/api.en.ts';
import { decimalId, encodedBytes } from './bytes.ts';

/** Longest path accepted from a client of the console, in characters (own choice). */
export const znodePathLengthMax = 65_536;

const pathOfForm = (form: RegExp) =>
  z.string().regex(form, apiMessages.pathMadeNames.english).max(znodePathLengthMax);

/** Only that it looks like a path: the store says precisely what is wrong with it. */
export const znodePath = pathOfForm(/^(?:\/|(?:\/(?!\.{1,2}(?:\/|$))[^/]+)+)$/);
/** Of a znode to be created: before a number that the members add, the name may be empty. */
export const newZnodePath = pathOfForm(/^(?:\/|(?:\/(?!\.{1,2}(?:\/|$))[^/]+)+\/?)$/);

/** `Stat` of ZooKeeper's data model. Times are wall milliseconds, ids decimal. */
export const znodeStat = z.object({
  czxid: decimalId,
  mzxid: decimalId,
  pzxid: decimalId,
  ctimeMs: z.number(),
  mtimeMs: z.number(),
  version: z.number(),
  cversion: z.number(),
  aversion: z.number(),
  /** Session that an ephemeral znode ends with; "0" for a persistent one. */
  ephemeralOwner: decimalId,
  dataLength: z.number(),
  numChildren: z.number(),
});
export type ZnodeStat = z.infer<typeof znodeStat>;

export const znodeKind = z.enum(['persistent', 'ephemeral']);
export type ZnodeKind = z.infer<typeof znodeKind>;

/** The kind that a stat tells. Whether a znode was made sequential is not recorded by ZooKeeper. */
export function znodeKindOf(stat: ZnodeStat): ZnodeKind {
  return stat.ephemeralOwner === '0' ? 'persistent' : 'ephemeral';
}

/** The last one goes when it has no children and its data did not change for so long: at most 40 bits. */
export const createMode = z.union([
  z.enum(['persistent', 'ephemeral', 'persistentSequential', 'ephemeralSequential', 'container']),
  z.object({
    ttlMs: z
      .number()
      .int()
      .min(1)
      .max(2 ** 40 - 1),
    isSequential: z.boolean(),
  }),
]);
export type ZnodeCreateMode = z.infer<typeof createMode>;

/** One `ACL`: permission bits (read 1, write 2, create 4, delete 8, admin 16) for one identity. */
export const znodeAcl = z.object({
  permissions: z.number().int().min(0).max(31),
  scheme: z.string(),
  id: z.string(),
});
export type ZnodeAcl = z.infer<typeof znodeAcl>;

export const znodeValue = z.object({ path: z.string(), stat: znodeStat, data: encodedBytes });
export type ZnodeValue = z.infer<typeof znodeValue>;

/** A child in a page; `stat` is null when names alone were asked for, or it was gone by then. */
export const childSummary = z.object({ name: z.string(), stat: znodeStat.nullable() });

/** Children `offset` … of a znode, sorted by name (UTF-16 code units); `total` of them at that time. */
export const childrenPage = z.object({
  path: z.string(),
  /** The parent's stat: a changed `cversion` says that other pages are of another list. */
  stat: znodeStat,
  total: z.number(),
  offset: z.number(),
  children: z.array(childSummary),
});
export type ChildrenPage = z.infer<typeof childrenPage>;

/** What a live view of one znode shows. */
export const znodeWatch = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('present'), value: znodeValue }),
  z.object({ kind: z.literal('absent'), path: z.string() }),
]);
export type ZnodeWatch = z.infer<typeof znodeWatch>;

/** What a live view of a znode's children shows: that they changed, and how many there are. */
export const childrenWatch = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('present'), path: z.string(), stat: znodeStat, total: z.number() }),
  z.object({ kind: z.literal('absent'), path: z.string() }),
]);
export type ChildrenWatch = z.infer<typeof childrenWatch>;
