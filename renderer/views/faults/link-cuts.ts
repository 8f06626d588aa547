/** Sets of cut links, partition presets and quorum reachability. A directed link is keyed `from>to`. */
import type { LinkWay } from '../../../cluster/api/fault-plans.ts';
import type { Groups } from '../../format/groups.ts';
import { isCutBy } from '../../format/groups.ts';

export type Cuts = ReadonlySet<string>;

export function linkName({ from, to }: LinkWay): string {
  return `${from}>${to}`;
}

export function waysOf(cuts: Cuts): LinkWay[] {
  return [...cuts].map((name) => {
    const [from = 0, to = 0] = name.split('>').map(Number);
    return { from, to };
  });
}

export function allWays(members: readonly number[]): readonly LinkWay[] {
  return members.flatMap((from) => members.filter((to) => to !== from).map((to) => ({ from, to })));
}

export function toggled(cuts: Cuts, way: LinkWay): Cuts {
  const next = new Set(cuts);
  if (!next.delete(linkName(way))) next.add(linkName(way));
  return next;
}

/** Cuts all links between groups. A member in no group is isolated. */
export function cutsBetween(members: readonly number[], groups: Groups): Cuts {
  return new Set(
    allWays(members)
      .filter((way) => isCutBy(groups, way))
      .map(linkName),
  );
}

/** Each member reaches just enough neighbours for a quorum, and each sees a different quorum. */
function ring(members: readonly number[]): Cuts {
  const reach = Math.max(1, Math.ceil(Math.floor(members.length / 2) / 2));
  const far = ({ from, to }: LinkWay) => {
    const apart = Math.abs(members.indexOf(from) - members.indexOf(to));
    return members.length <= 3 ? apart === 2 : Math.min(apart, members.length - apart) > reach;
  };
  return new Set(allWays(members).filter(far).map(linkName));
}

export const presetNames = ['leaderAlone', 'halves', 'ring', 'leaderDeaf', 'leaderMute', 'everyone'] as const;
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
      return members.length < 3 ? null : ring(members);
    case 'leaderDeaf':
      return leader === null ? null : new Set(others.map((from) => linkName({ from, to: leader })));
    case 'leaderMute':
      return leader === null ? null : new Set(others.map((to) => linkName({ from: leader, to })));
    case 'everyone':
      return cutsBetween(members, []);
  }
}

/** Returns the voters that have two-way connectivity to a quorum. */
export function possibleLeaders(voters: readonly number[], cuts: Cuts): readonly number[] {
  const needed = Math.floor(voters.length / 2) + 1;
  const hears = (a: number, b: number) =>
    !cuts.has(linkName({ from: a, to: b })) && !cuts.has(linkName({ from: b, to: a }));
  return voters.filter(
    (one) => voters.filter((other) => other === one || hears(one, other)).length >= needed,
  );
}
