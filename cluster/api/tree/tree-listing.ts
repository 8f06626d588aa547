/** Schemas for sorted, filtered and paged lists of children. */
import { z } from 'zod';
import { decimalId } from '../bytes.ts';
import { znodePath, znodeStat } from './znode.ts';

/** A znode's type and lifetime. */
export const znodeLifetime = z.object({
  kind: z.enum(['persistent', 'ephemeral', 'container', 'ttl']),
  /** A TTL znode is deleted when it has no children and is unmodified for this long. */
  ttlMs: z.number().nullable(),
  /**
   * The state of an ephemeral znode's session. `heard`: active. `silent`: inactive for most of its timeout.
   * `gone`: closed. Null if unknown or not ephemeral.
   */
  owner: z.enum(['heard', 'silent', 'gone']).nullable(),
});
export type ZnodeLifetime = z.infer<typeof znodeLifetime>;

/** `changed` sorts newest first; `size` sorts largest first. */
export const childOrder = z.enum(['name', 'changed', 'size']);
export type ChildOrder = z.infer<typeof childOrder>;

/** Longer lists are always sorted by name, because other orders need every child's stat. */
export const childrenOrderedMax = 5_000;

export const listingRequest = z.object({
  path: znodePath,
  offset: z.number().int().nonnegative(),
  limit: z.number().int().min(1).max(1_000),
  order: childOrder,
  /** A case-insensitive name filter; empty matches all. */
  filter: z.string().max(200),
  filterAt: z.enum(['anywhere', 'start']),
  /** Returns the page that contains this child, ignoring `offset`. */
  around: z.string().nullable(),
});
export type ListingRequest = z.infer<typeof listingRequest>;

/** How a znode differs between two moments, from the earlier to the later one. */
export const znodeDifference = z.object({
  kind: z.enum(['created', 'changed', 'deleted']).nullable(),
  /** It exists only at the other moment, and has the stat of that one. */
  isAbsent: z.boolean(),
  /** A descendant differs. */
  isBelow: z.boolean(),
});
export type ZnodeDifference = z.infer<typeof znodeDifference>;

export const listedChild = z.object({
  name: z.string(),
  /** Null if the child was deleted during the listing. */
  stat: znodeStat.nullable(),
  /** Null if no member could provide it. */
  nature: znodeLifetime.nullable(),
  difference: znodeDifference.optional(),
});
export type ListedChild = z.infer<typeof listedChild>;

/** A page of children. Names use natural order, so 2 precedes 10. */
export const childrenListing = z.object({
  path: z.string(),
  /** The parent's stat. A changed `cversion` invalidates other pages. */
  stat: znodeStat,
  /** The listing reflects all transactions up to this one. */
  zxid: decimalId,
  /** The number of children that match the filter, out of `all`. */
  total: z.number(),
  all: z.number(),
  offset: z.number(),
  /** The order actually used. */
  order: childOrder,
  children: z.array(listedChild),
});
export type ChildrenListing = z.infer<typeof childrenListing>;

export const tableRowsMax = 200;

const childRow = z.object({
  name: z.string(),
  /** Null if the child was deleted during the listing, or may not be read. */
  stat: znodeStat.nullable(),
  /** The start of the value, or the reason why it is not shown. */
  value: z.union([z.object({ text: z.string() }), z.enum(['binary', 'large', 'unreadable'])]),
  /** In a lock or an election. Position 0 holds it, and position 1 is next. */
  contender: z.object({ position: z.number(), isReader: z.boolean() }).nullable(),
});
export type ChildRow = z.infer<typeof childRow>;

/** A page of children with their values. The contenders of a lock or an election come first, in their order. */
export const childTable = z.object({
  total: z.number(),
  offset: z.number(),
  recipe: z
    .object({ kind: z.enum(['lock', 'election']), holders: z.number(), waiting: z.number() })
    .nullable(),
  children: z.array(childRow),
});
export type ChildTable = z.infer<typeof childTable>;

/** A page of a listing without the znodes' types. */
export type PlainListing = Omit<ChildrenListing, 'children'> & {
  readonly children: readonly Omit<ListedChild, 'nature'>[];
};
