/** The directed links between members, from which a network fault selects those that it affects. */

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

/** The link leads from a target to one of the peers. */
export function leadsToPeer({ from, to }: Link, { all, members, peers }: LinkTargets): boolean {
  return members.includes(from) && (peers ?? all).includes(to);
}

export function connectsTargetAndPeer({ from, to }: Link, targets: LinkTargets): boolean {
  return leadsToPeer({ from, to }, targets) || leadsToPeer({ from: to, to: from }, targets);
}
