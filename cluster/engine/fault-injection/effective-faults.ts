/** Computes the effect of the active faults on each member. */

import { affectedLinks, faultCatalogue } from '#api/faults/catalogue.ts';
import { healthyLink, type LinkFault, type MemberFaults } from '#api/faults/definition/member-faults.ts';
import type { Fault } from '#api/faults/faults.ts';
import { combineFaults } from './combine-faults.ts';

export interface ActiveFault {
  readonly fault: Fault;
  /** The affected members. */
  readonly members: readonly number[];
  /** The other ends of the affected links. Null means all members. */
  readonly peers: readonly number[] | null;
  /** The decimal id of the session that a `client` fault targets. */
  readonly session?: string | undefined;
  /** Wall-clock time of injection. */
  readonly sinceMs: number;
  /** Members on which the fault has been repaired. */
  readonly mended: readonly number[];
}

/** `all` lists every member of the ensemble. */
export function effectiveFaults(
  member: number,
  active: readonly ActiveFault[],
  all: readonly number[],
): MemberFaults {
  return combineFaults(
    active.map((fault) => ({ ...linkFaultsOn(member, fault, all), ...localFaultsOn(member, fault) })),
  );
}

/** Whether the fault still affects a member or link that has not been repaired. */
export function isInEffect(active: ActiveFault, all: readonly number[]): boolean {
  const { fault, members, mended } = active;
  if (faultCatalogue[fault.kind].onLinks !== undefined) return unrepairedLinks(active, all).length > 0;
  return members.some((id) => !mended.includes(id));
}

function unrepairedLinks({ fault, members, peers, mended }: ActiveFault, all: readonly number[]) {
  return affectedLinks(fault, { all, members, peers }).filter(
    ({ from, to }) => !mended.includes(from) && !mended.includes(to),
  );
}

/** A cut applies at both ends of a link. Other effects apply only at the sender. */
function linkFaultsOn(member: number, active: ActiveFault, all: readonly number[]): Partial<MemberFaults> {
  const effect = faultCatalogue[active.fault.kind].onLinks?.effect(active.fault);
  if (effect === undefined) return {};
  return {
    links: unrepairedLinks(active, all).flatMap(({ from, to }): LinkFault[] => {
      if (from === member) return [{ ...healthyLink, ...effect, peer: to, direction: 'to' }];
      if (to === member && effect.cut === true)
        return [{ ...healthyLink, cut: true, peer: from, direction: 'from' }];
      return [];
    }),
  };
}

function localFaultsOn(
  member: number,
  { fault, members, mended, sinceMs, session }: ActiveFault,
): Partial<MemberFaults> {
  const { onMember, onSession } = faultCatalogue[fault.kind];
  if (mended.includes(member)) return {};
  // The client must not reach a member that was added after the injection either.
  if (onSession !== undefined && session !== undefined)
    return { sessions: [{ session, ...onSession(fault) }] };
  return onMember !== undefined && members.includes(member) ? onMember(fault, sinceMs) : {};
}
