/** Sets of cut links, partition presets and quorum reachability. A directed link is keyed `from>to`. */

import type { DirectedLink } from '#api/faults/fault-plans.ts';
import { majorityOf } from '#base/majority.ts';
import type { Groups } from '#renderer/format/groups.ts';
import { isCutBy } from '#renderer/format/groups.ts';

export type Cuts = ReadonlySet<string>;

export function linkName({ from, to }: DirectedLink): string {
  return `${from}>${to}`;
}

export function toDirectedLinks(cuts: Cuts): DirectedLink[] {
  return [...cuts].map((name) => {
    const [from = 0, to = 0] = name.split('>').map(Number);
    return { from, to };
  });
}

export function allDirectedLinks(members: readonly number[]): readonly DirectedLink[] {
  return members.flatMap((from) => members.filter((to) => to !== from).map((to) => ({ from, to })));
}

export function toggleCut(cuts: Cuts, link: DirectedLink): Cuts {
  const next = new Set(cuts);
  if (!next.delete(linkName(link))) next.add(linkName(link));
  return next;
}

/** Cuts all links between groups. A member in no group is isolated. */
export function cutsBetween(members: readonly number[], groups: Groups): Cuts {
  return new Set(
    allDirectedLinks(members)
      .filter((link) => isCutBy(groups, link))
      .map(linkName),
  );
}

/** Each member reaches just enough neighbours for a quorum, and each sees a different quorum. */
function ringCuts(members: readonly number[]): Cuts {
  const maxDistance = Math.max(1, Math.ceil(Math.floor(members.length / 2) / 2));
  const isTooFar = ({ from, to }: DirectedLink) => {
    const distance = Math.abs(members.indexOf(from) - members.indexOf(to));
    return members.length <= 3 ? distance === 2 : Math.min(distance, members.length - distance) > maxDistance;
  };
  return new Set(allDirectedLinks(members).filter(isTooFar).map(linkName));
}

export const presetNames = [
  'leaderAlone',
  'halves',
  'ring',
  'leaderInbound',
  'leaderOutbound',
  'everyone',
] as const;
export type PresetName = (typeof presetNames)[number];

/** Returns null if the preset needs a leader or more members. */
export function presetCuts(
  name: PresetName,
  { members, leader }: { readonly members: readonly number[]; readonly leader: number | null },
): Cuts | null {
  if (members.length < 2) return null;
  const others = members.filter((id) => id !== leader);
  switch (name) {
    case 'leaderAlone':
      return leader === null ? null : cutsBetween(members, [[leader], others]);
    case 'halves': {
      const first = [...(leader === null ? [] : [leader]), ...others].slice(
        0,
        Math.floor(members.length / 2),
      );
      return cutsBetween(members, [first, members.filter((id) => !first.includes(id))]);
    }
    case 'ring':
      return members.length < 3 ? null : ringCuts(members);
    case 'leaderInbound':
      return leader === null ? null : new Set(others.map((from) => linkName({ from, to: leader })));
    case 'leaderOutbound':
      return leader === null ? null : new Set(others.map((to) => linkName({ from: leader, to })));
    case 'everyone':
      return cutsBetween(members, []);
  }
}

/** Returns the voters that have two-way connectivity to a quorum. */
export function possibleLeaders(voters: readonly number[], cuts: Cuts): readonly number[] {
  const needed = majorityOf(voters.length);
  const isConnected = (a: number, b: number) =>
    !cuts.has(linkName({ from: a, to: b })) && !cuts.has(linkName({ from: b, to: a }));
  return voters.filter(
    (voter) => voters.filter((other) => other === voter || isConnected(voter, other)).length >= needed,
  );
}
