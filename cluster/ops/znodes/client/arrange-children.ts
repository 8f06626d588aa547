/** Filters and sorts the children of a znode. */
import { type ChildOrder, childrenOrderedMax, type ListingRequest } from '../../../api/tree-listing.ts';
import type { ZnodeStat } from '../../../api/znode.ts';

/** Cache lifetime for results sorted by size or modification. */
const orderGoodMs = 3_000;
/** Padding width for numbers in sort keys. ZooKeeper's sequence numbers have ten digits. */
const digitsMax = 20;

type Wish = Pick<ListingRequest, 'order' | 'filter' | 'filterAt'>;

export interface Arranged {
  readonly names: readonly string[];
  /** The order applied, which may differ from the one requested. */
  readonly order: ChildOrder;
  readonly wanted: Wish;
  readonly atMs: number;
}

export function isGood(known: Arranged | null, { order, filter, filterAt }: Wish): known is Arranged {
  if (known === null) return false;
  const { wanted } = known;
  if (wanted.order !== order || wanted.filter !== filter || wanted.filterAt !== filterAt) return false;
  return known.order === 'name' || performance.now() - known.atMs < orderGoodMs;
}

export async function arrange(
  names: readonly string[],
  { order, filter, filterAt }: Wish,
  look: (name: string) => Promise<{ readonly name: string; readonly stat: ZnodeStat | null }>,
): Promise<Arranged> {
  const wanted = { order, filter, filterAt };
  const sought = filter.toLowerCase();
  const passes = (name: string): boolean =>
    filterAt === 'start' ? name.toLowerCase().startsWith(sought) : name.toLowerCase().includes(sought);
  const passing = sought === '' ? names : names.filter(passes);
  const atMs = performance.now();
  if (order === 'name' || passing.length > childrenOrderedMax)
    return { names: naturally(passing), order: 'name', wanted, atMs };
  const looked = await Promise.all(naturally(passing).map(look));
  const rank = ({ stat }: { readonly stat: ZnodeStat | null }): number =>
    stat === null ? -1 : order === 'size' ? stat.dataLength : Number(stat.mzxid);
  const sorted = looked.toSorted((one, other) => rank(other) - rank(one));
  return { names: sorted.map(({ name }) => name), order, wanted, atMs };
}

/** Sorts 2 before 10. `names` must already be in lexicographic order, which often needs no change. */
export function naturally(names: readonly string[]): readonly string[] {
  const isPlain = names.every((name) => !/\d/.test(name)) || hasNumbersOfOneLength(names);
  if (isPlain) return names;
  return names
    .map((name) => ({ name, key: name.replace(/\d+/g, (digits) => digits.padStart(digitsMax, '0')) }))
    .sort((one, other) => compare(one.key, other.key) || compare(one.name, other.name))
    .map(({ name }) => name);
}

/** Typical of sequential znodes. */
function hasNumbersOfOneLength(names: readonly string[]): boolean {
  const shape = (name: string): string => name.replace(/\d/g, '0');
  const first = shape(names[0] ?? '');
  return names.every((name) => name.length === first.length && shape(name) === first);
}

function compare(one: string, other: string): number {
  if (one === other) return 0;
  return one < other ? -1 : 1;
}
