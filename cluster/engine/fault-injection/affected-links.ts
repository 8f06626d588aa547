/** Determines the directed links that a network fault affects. */
import type { Fault } from '#api/faults/faults.ts';

export interface Link {
  readonly from: number;
  readonly to: number;
}

export interface LinkTargets {
  /** All members of the ensemble, in ascending order. */
  readonly all: readonly number[];
  readonly members: readonly number[];
  /** The other ends of the affected links. Null means all members. */
  readonly peers: readonly number[] | null;
}

/** Empty for faults that do not involve peer links. */
export function affectedLinks(fault: Fault, { all, members, peers }: LinkTargets): readonly Link[] {
  const others = peers ?? all;
  const isTarget = (id: number): boolean => members.includes(id);
  const links = all.flatMap((from) => all.filter((to) => to !== from).map((to) => ({ from, to })));
  switch (fault.kind) {
    case 'partition':
      return links.filter(({ from, to }) => isTarget(from) !== isTarget(to));
    case 'oneWayPartition':
      return fault.direction === 'to'
        ? links.filter(({ from, to }) => isTarget(to) && others.includes(from))
        : links.filter(({ from, to }) => isTarget(from) && others.includes(to));
    case 'partialPartition':
      if (peers === null) return links.filter((link) => isCutInRing(link, all) && touches(link, isTarget));
      return links.filter((link) => connects(link, isTarget, others));
    case 'delayLinks':
    case 'unreliableLinks':
    case 'throttleLinks':
    case 'breakConnections':
      return links.filter((link) => connects(link, isTarget, others));
    default:
      return [];
  }
}

function touches({ from, to }: Link, isTarget: (id: number) => boolean): boolean {
  return isTarget(from) || isTarget(to);
}

function connects({ from, to }: Link, isTarget: (id: number) => boolean, others: readonly number[]): boolean {
  return (isTarget(from) && others.includes(to)) || (isTarget(to) && others.includes(from));
}

/**
 * In a majorities ring, each member reaches just enough neighbours for a majority, and all majorities differ.
 * Three members cannot form such a ring, so the first and the last are disconnected instead.
 */
function isCutInRing({ from, to }: Link, all: readonly number[]): boolean {
  const distance = Math.abs(all.indexOf(from) - all.indexOf(to));
  if (all.length <= 3) return distance === 2;
  const reach = Math.ceil(Math.floor(all.length / 2) / 2);
  return Math.min(distance, all.length - distance) > reach;
}
