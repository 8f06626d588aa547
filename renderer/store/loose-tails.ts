/**
 * Finds uncommitted entries from an earlier term that conflict with the leader's log. The member truncates
 * them once the leader reaches it (Raft §5.3).
 */
import type { MemberView } from '../../cluster/api/ensemble.ts';
import { entryAt, type LogState, type MemberLog } from './log.ts';

export interface LooseTail {
  readonly member: number;
  readonly from: number;
  readonly to: number;
  /** Term of the first entry. */
  readonly term: number;
}

/** Keyed by member. Empty without a leader, since the next election determines which entries survive. */
export function looseTails(
  log: LogState,
  { members, leader }: { readonly members: readonly MemberView[]; readonly leader: number | null },
): ReadonlyMap<number, LooseTail> {
  const tails = new Map<number, LooseTail>();
  const led = leader === null ? undefined : log.members.get(leader);
  const term = members.find(({ id }) => id === leader)?.report?.term;
  if (led === undefined || term === undefined) return tails;
  for (const [member, held] of log.members) {
    const from = member === leader ? null : firstLoose(held, { log: led, term });
    const first = from === null ? undefined : entryAt(held, from);
    if (from !== null && first !== undefined)
      tails.set(member, { member, from, to: held.last, term: first.term });
  }
  return tails;
}

/** Scans backwards. By the Log Matching Property, the logs are identical up to the first match. */
function firstLoose(held: MemberLog, led: { readonly log: MemberLog; readonly term: number }): number | null {
  let from: number | null = null;
  for (let index = held.last; index > held.commit; index -= 1) {
    const entry = entryAt(held, index);
    if (entry === undefined) break;
    const other = entryAt(led.log, index);
    // The console may read a current-term entry from a follower before it reads it from the leader.
    const isLoose =
      index > led.log.last ? entry.term < led.term : other !== undefined && other.term !== entry.term;
    if (!isLoose) break;
    from = index;
  }
  return from;
}
