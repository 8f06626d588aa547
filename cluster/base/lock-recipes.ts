/** Recognizes locks and elections by the names of their sequential znodes. ZooKeeper itself does not record them. */

type ContenderKind = 'writer' | 'reader' | 'candidate';

const sequenceDigits = 10;
const leaseMarker = /\blease-$/;

/** The end of a name before its sequence number, as in kazoo, Curator, Apache's recipes and the recipes guide. */
const markers: readonly (readonly [RegExp, ContenderKind | null])[] = [
  [/(__rlock__|__READ__|\bread-)$/, 'reader'],
  [/(__lock__|__WRIT__|\block-|\bwrite-|^x--?\d+-)$/, 'writer'],
  [/\b(latch-|n_)$/, 'candidate'],
  // The leases of Curator's semaphore are held together.
  [leaseMarker, null],
];

/** For other names, the parent or its parent must state the purpose, as in `/locks/orders/worker-0000000007`. */
const parents: readonly (readonly [RegExp, ContenderKind])[] = [
  [/[/_-]locks?(\/[^/]+)?$/i, 'writer'],
  [/[/_-]elections?(\/[^/]+)?$/i, 'candidate'],
];

export interface LockQueue {
  readonly kind: 'lock' | 'election';
  /** In the order of their sequence numbers. */
  readonly contenders: readonly string[];
  /** The first contender holds the lock. If it is a reader, so do all readers before the first writer. */
  readonly holders: number;
  readonly others: readonly string[];
}

/** The sequence number at the end of a name or a path, or null. */
export function sequenceOf(name: string): number | null {
  const digits = name.slice(-sequenceDigits);
  return /^\d{10}$/.test(digits) ? Number(digits) : null;
}

export const isLease = (name: string): boolean =>
  sequenceOf(name) !== null && leaseMarker.test(name.slice(0, -sequenceDigits));

export function contenderKind(parent: string, name: string): ContenderKind | null {
  if (sequenceOf(name) === null) return null;
  const prefix = name.slice(0, -sequenceDigits);
  const rule = markers.find(([marker]) => marker.test(prefix)) ?? parents.find(([path]) => path.test(parent));
  return rule?.[1] ?? null;
}

/** The counter becomes negative after 2,147,483,647. Clients disagree about the order of such names. */
function hasWrapped(parent: string, name: string): boolean {
  const [, prefix, digits = ''] = /^(.*)-([12]?\d{9})$/.exec(name) ?? [];
  if (prefix === undefined || contenderKind(parent, prefix + '0'.repeat(sequenceDigits)) === null)
    return false;
  return /(^|[-_])$/.test(prefix) || digits.length < sequenceDigits || Number(digits) === 2 ** 31;
}

/** Null if no child is named like a contender, or if the names do not show the order. */
export function lockQueue(parent: string, names: readonly string[]): LockQueue | null {
  const queue: { name: string; kind: ContenderKind; sequence: number }[] = [];
  const others: string[] = [];
  for (const name of names) {
    if (hasWrapped(parent, name)) return null;
    const kind = contenderKind(parent, name);
    if (kind === null) others.push(name);
    else queue.push({ name, kind, sequence: Number(name.slice(-sequenceDigits)) });
  }
  const [first] = queue.sort((a, b) => a.sequence - b.sequence);
  if (first === undefined) return null;
  const firstWriter = queue.findIndex(({ kind }) => kind !== 'reader');
  return {
    kind: first.kind === 'candidate' ? 'election' : 'lock',
    contenders: queue.map(({ name }) => name),
    holders: firstWriter === -1 ? queue.length : Math.max(1, firstWriter),
    others,
  };
}
