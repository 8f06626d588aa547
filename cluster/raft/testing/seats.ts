/** Member identities with predictable incarnations, for tests. */
import { incarnation, memberId } from '../../base/ids.ts';
import type { Seat } from '../../base/membership.ts';

/** `generation` distinguishes data directories that use the same id. */
export function seatOf(id: number, life = 0): Seat {
  return { id: memberId(id), incarnation: incarnation(id * 100 + life) };
}

export function seatsUpTo(count: number): readonly Seat[] {
  return Array.from({ length: count }, (_, at) => seatOf(at + 1));
}
