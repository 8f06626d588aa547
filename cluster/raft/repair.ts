/**
 * Recovery of a member with a damaged log (protocol-aware recovery, FAST'18). Its term, vote and a log prefix
 * are intact, but it has lost entries that it may have acknowledged. The voting bound is the last such entry,
 * and may be unknown. Three rules preserve safety:
 *
 * 1. The member votes only for candidates whose log reaches the bound, so they have every entry that its
 *    lost copy helped to commit (§5.4.1). With an unknown bound it does not vote. It never campaigns,
 *    because its own log does not reach the bound.
 * 2. It acknowledges only entries that it has again. An acknowledgement of a lost entry can mislead only
 *    the leader that received it, and only about entries of that term (§5.4.2), which end at the bound.
 * 3. Repair completes when the durable log matches a leader's up to a committed entry of that leader's
 *    term. All entries committed in earlier terms precede it (leader completeness). If the bound has the
 *    same term, the leader may still rely on lost entries (rule 2), so the log must also reach the bound.
 *
 * The leader of the term in which the member restarted resolves an unknown bound by reporting its last index:
 * each lost entry is in its log or was acknowledged in an earlier term. A stale reply could miss later
 * acknowledgements, so the reply echoes a per-process nonce. Leaders of later terms never relied on the lost
 * entries.
 */
import type { LogIndex, MemberId, Term } from '../base/ids.ts';
import type { RaftMessage } from './messages.ts';
import { send } from './outbox.ts';
import type { Raft, Repair } from './state.ts';

/** Rule 1: whether the candidate's log has everything this member may have acknowledged. */
export function reachesBound(
  repair: Repair | null,
  candidate: { readonly lastIndex: LogIndex; readonly lastTerm: Term },
): boolean {
  if (repair === null) return true;
  const { bound } = repair;
  if (bound.kind === 'unknown') return false;
  if (candidate.lastTerm !== bound.term) return candidate.lastTerm > bound.term;
  return candidate.lastIndex >= bound.index;
}

/** Called on every heartbeat, so the request repeats until the leader replies. */
export function requestBound(raft: Raft, repair: Repair, leader: MemberId): void {
  if (repair.bound.kind !== 'unknown' || raft.term !== repair.sinceTerm) return;
  send(raft, leader, { kind: 'lastRequest', term: raft.term, nonce: repair.nonce });
}

export function onLastReply(raft: Raft, { term, nonce, last }: RaftMessage & { kind: 'lastReply' }): void {
  const { repair } = raft;
  if (repair?.bound.kind !== 'unknown' || nonce !== repair.nonce || term !== repair.sinceTerm) return;
  repair.bound = { kind: 'point', index: last, term };
}

/** Rule 3. Called after every step during a repair. */
export function tryFinishRepair(raft: Raft, { bound, sinceTerm }: Repair): void {
  const leader = raft.role.kind === 'follower' ? raft.role.leader : null;
  const { persisted } = raft.durability;
  if (leader === null || raft.commit > persisted) return;
  if (raft.log.termAt(raft.commit) !== raft.term) return;
  if (bound.kind === 'unknown' && raft.term === sinceTerm) return;
  if (bound.kind === 'point' && bound.term === raft.term) {
    if (persisted < bound.index || leader.matched < bound.index) return;
  }
  raft.repair = null;
}
