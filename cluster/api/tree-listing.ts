/** Znodes as a person looks through them: children in the order asked for, with what ends each of them. */
import { z } from 'zod';
import { decimalId } from './bytes.ts';
import { znodePath, znodeStat } from './znode.ts';

/** What a znode goes with. */
export const znodeNature = z.object({
  kind: z.enum(['persistent', 'ephemeral', 'container', 'ttl']),
  /** It goes when it has no children and did not change for so long; null: it has no time to live. */
  ttlMs: z.number().nullable(),
  /**
   * Of the session that an ephemeral znode goes with. `silent`: its client was not heard for most of its timeout, and
   * it may end soon. `gone`: there is no such session any more. Null: no such znode, or nobody knows.
   */
  owner: z.enum(['heard', 'silent', 'gone']).nullable(),
});
export type ZnodeNature = z.infer<typeof znodeNature>;

/** `changed`: what was written last comes first. `size`: the most data comes first. */
export const childOrder = z.enum(['name', 'changed', 'size']);
export type ChildOrder = z.infer<typeof childOrder>;

/** With more children than these, they come by name whatever was asked: another order takes a look at each. */
export const childrenOrderedMax = 5_000;

export const listingRequest = z.object({
  path: znodePath,
  offset: z.number().int().nonnegative(),
  limit: z.number().int().min(1).max(1_000),
  order: childOrder,
  /** Only names with this in them, whatever its case; empty: all. */
  filter: z.string().max(200),
  filterAt: z.enum(['anywhere', 'start']),
  /** The page that this child is on, instead of the one at `offset`. */
  around: z.string().nullable(),
});
export type ListingRequest = z.infer<typeof listingRequest>;

export const listedChild = z.object({
  name: z.string(),
  /** Null: it was gone by then. */
  stat: znodeStat.nullable(),
  /** Null: no member could say. */
  nature: znodeNature.nullable(),
});
export type ListedChild = z.infer<typeof listedChild>;

/** Children `offset` … of a znode. Names are in their natural order: 2 comes before 10. */
export const childrenListing = z.object({
  path: z.string(),
  /** The parent's stat: a changed `cversion` says that other pages are of another list. */
  stat: znodeStat,
  /** Everything up to this transaction was seen. */
  zxid: decimalId,
  /** Children that pass the filter. */
  total: z.number(),
  /** All children. */
  all: z.number(),
  offset: z.number(),
  /** The order they came in. */
  order: childOrder,
  children: z.array(listedChild),
});
export type ChildrenListing = z.infer<typeof childrenListing>;

/** A page of a listing without the znodes' types. */
export type PlainListing = Omit<ChildrenListing, 'children'> & {
  readonly children: readonly Omit<ListedChild, 'nature'>[];
};
