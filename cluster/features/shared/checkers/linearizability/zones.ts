/**
 * An O(n log n) check for read/write histories with unique written values, where each read identifies its
 * write (Gibbons and Korach, "Testing Shared Memories", 1997).
 *
 * A write and its reads form a cluster, whose zone spans its first return and its last call. If the return
 * comes first, it is a forward zone and the value must be current throughout. Otherwise it is a backward
 * zone.
 */
import { anyState } from '../models/model.ts';
import { isReturn, operationOf, type Problem } from './problem.ts';

export type ZoneResult =
  /** A value is written twice, or an operation is neither a read nor a write. */
  | { readonly kind: 'inapplicable' }
  | { readonly kind: 'linearizable' }
  /** `event` is the index of an event involved in the contradiction. */
  | { readonly kind: 'contradiction'; readonly event: number };

interface Cluster {
  writeCall: number;
  firstReturn: number;
  lastCall: number;
  isWritten: boolean;
  isRead: boolean;
  isRequired: boolean;
}

interface Zone {
  readonly from: number;
  readonly to: number;
}

export function checkZones(problem: Problem): ZoneResult {
  const clusters = clustersOf(problem);
  if (clusters === null) return { kind: 'inapplicable' };
  const forward: Zone[] = [];
  const backward: Zone[] = [];
  for (const { writeCall, firstReturn, lastCall, isWritten, isRead, isRequired } of clusters) {
    if (!isRead && !isRequired) continue;
    if (!isWritten || firstReturn < writeCall) return { kind: 'contradiction', event: firstReturn };
    if (firstReturn < lastCall) forward.push({ from: firstReturn, to: lastCall });
    else backward.push({ from: lastCall, to: firstReturn });
  }
  return checkOverlaps(forward, backward);
}

/** Forward zones must not overlap, and none may contain a backward zone. */
function checkOverlaps(forward: Zone[], backward: readonly Zone[]): ZoneResult {
  forward.sort((a, b) => a.from - b.from);
  for (const [at, next] of forward.slice(1).entries()) {
    const earlier = forward[at] as Zone;
    if (next.from < earlier.to) return { kind: 'contradiction', event: next.from };
  }
  for (const inner of backward) {
    const outer = lastBefore(forward, inner.from);
    if (outer !== undefined && inner.to < outer.to) return { kind: 'contradiction', event: inner.to };
  }
  return { kind: 'linearizable' };
}

/** The last zone that starts before `at`. */
function lastBefore(sorted: readonly Zone[], at: number): Zone | undefined {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((sorted[middle] as Zone).from < at) low = middle + 1;
    else high = middle;
  }
  return sorted[low - 1];
}

/** The clusters by value; null when the theorem does not apply. */
function clustersOf({ automaton, events, optional, initials }: Problem): Iterable<Cluster> | null {
  const clusters = new Map<number, Cluster>();
  const clusterOf = (state: number): Cluster => {
    const known = clusters.get(state);
    if (known !== undefined) return known;
    const none = { writeCall: -1, firstReturn: Number.POSITIVE_INFINITY, lastCall: -1 };
    const created = { ...none, isWritten: false, isRead: false, isRequired: false };
    clusters.set(state, created);
    return created;
  };
  const [initial, ...others] = initials;
  if (initial === undefined || others.length > 0) return null;
  // Treat the initial value as written before all events.
  Object.assign(clusterOf(initial), { isWritten: true, firstReturn: -1 });
  for (const [at, event] of events.entries()) {
    const operation = operationOf(event);
    const { readOnly, blind, requires, produces } = automaton.traits[
      operation
    ] as (typeof automaton.traits)[number];
    if (readOnly && optional[operation]) continue;
    if (!(readOnly && requires !== anyState) && !(blind && produces !== anyState)) return null;
    const cluster = clusterOf(produces);
    if (isReturn(event)) {
      cluster.firstReturn = Math.min(cluster.firstReturn, at);
      continue;
    }
    cluster.lastCall = at;
    if (readOnly) cluster.isRead = true;
    else {
      if (cluster.isWritten) return null;
      Object.assign(cluster, { isWritten: true, writeCall: at, isRequired: !optional[operation] });
    }
  }
  return clusters.values();
}
