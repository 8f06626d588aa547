/** Computes how many arbitrary member failures an ensemble can tolerate. */

import type { HealthReason } from './health.ts';

interface QuorumState {
  readonly working: readonly number[];
  readonly needed: number;
  /** Link failures matter because a leader needs two-way links to a majority. */
  readonly reasons: readonly HealthReason[];
}

/** Returns -1 if there is already no quorum. */
export function toleranceOf({ working, needed, reasons }: QuorumState): number {
  const broken = reasons.flatMap((reason) => {
    if (reason.kind === 'linkDown') return [reason.members];
    return reason.kind === 'linkCut' ? [[reason.from, reason.to]] : [];
  });
  if (broken.length === 0) return Math.max(-1, working.length - needed);
  const areConnected = (a: number, b: number) => !broken.some((pair) => pair.includes(a) && pair.includes(b));
  const canLead = (survivors: readonly number[]) =>
    survivors.some(
      (id) => survivors.filter((other) => other === id || areConnected(id, other)).length >= needed,
    );
  let survivorSets: readonly (readonly number[])[] = [working];
  for (let lost = 0; ; lost += 1) {
    if (!survivorSets.every(canLead)) return lost - 1;
    survivorSets = survivorSets.flatMap((members) =>
      members.map((failed) => members.filter((id) => id !== failed)),
    );
  }
}

/** While members follow a leader that does not respond, there is no evidence that a write can commit. */
export function hasSilentLeader(reasons: readonly HealthReason[]): boolean {
  return reasons.some((reason) => reason.kind === 'memberUnresponsive' && reason.isLeader === true);
}
