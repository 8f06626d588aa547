/** Determines the directed links that a network fault affects. */
import type { Fault } from '../api/faults.ts';

export interface Link {
  readonly from: number;
  readonly to: number;
}

export interface Struck {
  /** All members of the ensemble, in ascending order. */
  readonly all: readonly number[];
  readonly members: readonly number[];
  /** The other ends of the affected links. Null means all members. */
  readonly peers: readonly number[] | null;
}

/** Empty for faults that do not involve peer links. */
export function struckLinks(fault: Fault, { all, members, peers }: Struck): readonly Link[] {
  const others = peers ?? all;
  const isStruck = (id: number): boolean => members.includes(id);
  const links = all.flatMap((from) => all.filter((to) => to !== from).map((to) => ({ from, to })));
  switch (fault.kind) {
    case 'partition':
      return links.filter(({ from, to }) => isStruck(from) !== isStruck(to));
    case 'cutOneWay':
      return fault.direction === 'to'
        ? links.filter(({ from, to }) => isStruck(to) && others.includes(from))
        : links.filter(({ from, to }) => isStruck(from) && others.includes(to));
    case 'cutPartly':
      if (peers === null) return links.filter((link) => isFar(link, all) && touches(link, isStruck));
      return links.filter((link) => joins(link, isStruck, others));
    case 'delayLinks':
    case 'unreliableLinks':
    case 'throttleLinks':
    case 'breakConnections':
      return links.filter((link) => joins(link, isStruck, others));
    default:
      return [];
  }
}

function touches({ from, to }: Link, isStruck: (id: number) => boolean): boolean {
  return isStruck(from) || isStruck(to);
}

function joins({ from, to }: Link, isStruck: (id: number) => boolean, others: readonly number[]): boolean {
  return (isStruck(from) && others.includes(to)) || (isStruck(to) && others.includes(from));
}

/**
 * In a majorities ring, each member reaches just enough neighbours for a majority, and all majorities differ.
 * Three members cannot form such a ring, so the first and the last are disconnected instead.
 */
function isFar({ from, to }: Link, all: readonly number[]): boolean {
  const apart = Math.abs(all.indexOf(from) - all.indexOf(to));
  if (all.length <= 3) return apart === 2;
  const reach = Math.ceil(Math.floor(all.length / 2) / 2);
  return Math.min(apart, all.length - apart) > reach;
}
