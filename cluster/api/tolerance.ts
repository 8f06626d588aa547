/** Computes how many arbitrary member failures an ensemble can tolerate. */
import type { HealthReason } from './health.ts';

interface AtWork {
  readonly working: readonly number[];
  readonly needed: number;
  /** Link failures matter because a leader needs two-way links to a majority. */
  readonly reasons: readonly HealthReason[];
}

/** Returns -1 if there is already no quorum. */
export function toleranceOf({ working, needed, reasons }: AtWork): number {
  const broken = reasons.flatMap((reason) => {
    if (reason.kind === 'linkDead') return [reason.members];
    return reason.kind === 'linkCut' ? [[reason.from, reason.to]] : [];
  });
  if (broken.length === 0) return Math.max(-1, working.length - needed);
  const hear = (a: number, b: number) => !broken.some((pair) => pair.includes(a) && pair.includes(b));
  const canLead = (left: readonly number[]) =>
    left.some((id) => left.filter((other) => other === id || hear(id, other)).length >= needed);
  let left: readonly (readonly number[])[] = [working];
  for (let lost = 0; ; lost += 1) {
    if (!left.every(canLead)) return lost - 1;
    left = left.flatMap((members) => members.map((gone) => members.filter((id) => id !== gone)));
  }
}
