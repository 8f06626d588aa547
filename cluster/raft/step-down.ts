/** Conditions under which a leader steps down voluntarily. */
import type { MemberId } from '../base/ids.ts';
import type { Leadership } from './leadership.ts';
import { send } from './outbox.ts';
import { isQuorum } from './quorum.ts';
import { becomeFollower } from './roles.ts';
import type { Raft } from './state.ts';
import { bestTarget, isResponsive, startTransfer } from './transfer.ts';

/** Check-quorum (thesis §6.2): true if no quorum has responded within an election timeout. */
export function hasLostQuorum(raft: Raft, { followers }: Leadership): boolean {
  if (raft.config.checkQuorum === 'off') return false;
  const cutoffTick = raft.nowTick - raft.config.timing.electionTicksMax;
  return !isQuorum(raft.log.members.voters, (voter) => {
    const follower = followers.get(voter);
    return follower === undefined || follower.lastContactTick > cutoffTick;
  });
}

/**
 * An ineligible leader tries to transfer leadership. After an election timeout it steps down, provided that
 * elections are automatic and the other voters can form a quorum. Otherwise it stays, because no successor
 * could be elected.
 */
export function yieldLeadership(raft: Raft, leadership: Leadership): void {
  leadership.ineligibleSinceTick ??= raft.nowTick;
  if (leadership.transfer !== null) return;
  const waitedTicks = raft.nowTick - leadership.ineligibleSinceTick;
  const isOverdue = waitedTicks >= raft.config.timing.electionTicksMax;
  if (isOverdue && raft.config.elections === 'automatic' && canOthersElect(raft, leadership)) {
    becomeFollower(raft, raft.term);
  } else if (raft.nowTick >= leadership.nextTransferTick) startTransfer(raft, leadership, null);
}

/** A removed leader steps down only after its removal commits (thesis §4.2.2). */
export function isRemovalCommitted(raft: Raft): boolean {
  const { members } = raft.log;
  return !members.isVoter && members.index <= raft.commit;
}

/** Makes the most up-to-date voter campaign immediately, which avoids an election timeout. */
export function stepDownAfterRemoval(raft: Raft, leadership: Leadership): void {
  const next = bestTarget(raft, leadership);
  if (next !== undefined) send(raft, next.id, { kind: 'timeoutNow', term: raft.term });
  becomeFollower(raft, raft.term);
}

function canOthersElect(raft: Raft, { followers }: Leadership): boolean {
  return isQuorum(raft.log.members.voters, (voter: MemberId) => {
    const follower = followers.get(voter);
    return follower !== undefined && isResponsive(raft, follower);
  });
}
