/**
 * A configuration is one possible result of the history so far: the object's state and the open operations
 * that have not yet taken effect. problem.ts defines required and optional operations.
 */
import type { Trail } from './trail.ts';

/** A bit set of slots, 32 per word. All sets in one search have the same length. */
export type Bits = readonly number[];

/** Optional operations applied per equivalence class: [classId, count, classId, count, …], sorted by class. */
export type UsageCounts = readonly number[];

export interface Configuration {
  readonly state: number;
  /** Required operations that are open and have not taken effect. */
  readonly pending: Bits;
  /**
   * Pending blind writes that were open when another blind write took effect. Each may have been applied just
   * before it and overwritten unobserved. The choice is deferred until the write returns.
   */
  readonly covered: Bits;
  readonly used: UsageCounts;
  readonly trail: Trail | null;
}

export const hasBit = (bits: Bits, slot: number): boolean =>
  (((bits[slot >> 5] as number) >>> (slot & 31)) & 1) === 1;

export function withBit(bits: Bits, slot: number): Bits {
  const copy = bits.slice();
  copy[slot >> 5] = (copy[slot >> 5] as number) | (1 << (slot & 31));
  return copy;
}

export function withoutBit(bits: Bits, slot: number): Bits {
  const copy = bits.slice();
  copy[slot >> 5] = (copy[slot >> 5] as number) & ~(1 << (slot & 31));
  return copy;
}

export function isSubset(subset: Bits, superset: Bits, mask: Bits): boolean {
  for (let word = 0; word < subset.length; word += 1)
    if (((subset[word] as number) & (mask[word] as number) & ~(superset[word] as number)) !== 0) return false;
  return true;
}

export function intersection(a: Bits, b: Bits): Bits {
  return a.map((word, at) => word & (b[at] as number));
}

/** Whether each class's count in the first argument is at most its count in the second. */
export function isSubMultiset(subset: UsageCounts, superset: UsageCounts): boolean {
  if (subset === superset) return true;
  if (subset.length > superset.length) return false;
  let at = 0;
  for (let index = 0; index < subset.length; index += 2) {
    const classId = subset[index] as number;
    while (at < superset.length && (superset[at] as number) < classId) at += 2;
    if (superset[at] !== classId || (superset[at + 1] as number) < (subset[index + 1] as number))
      return false;
    at += 2;
  }
  return true;
}

export function countClass(used: UsageCounts, classId: number): number {
  for (let at = 0; at < used.length; at += 2) if (used[at] === classId) return used[at + 1] as number;
  return 0;
}

export function incrementClass(used: UsageCounts, classId: number): UsageCounts {
  let at = 0;
  while (at < used.length && (used[at] as number) < classId) at += 2;
  const count = used[at] === classId ? (used[at + 1] as number) : 0;
  return [...used.slice(0, at), classId, count + 1, ...used.slice(count === 0 ? at : at + 2)];
}

export function withoutClasses(used: UsageCounts, classIds: readonly number[]): UsageCounts {
  const remaining: number[] = [];
  for (let at = 0; at < used.length; at += 2)
    if (!classIds.includes(used[at] as number)) remaining.push(used[at] as number, used[at + 1] as number);
  return remaining.length === used.length ? used : remaining;
}

export function countUsed(used: UsageCounts): number {
  let count = 0;
  for (let at = 1; at < used.length; at += 2) count += used[at] as number;
  return count;
}
