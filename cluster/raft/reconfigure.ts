/** Leader side of membership changes (thesis §4). Only one change runs at a time. */
import { type MemberId, nextIndex } from '../base/ids.ts';
import { promoteLagEntriesMax } from '../base/limits.ts';
import { isJoint, type Membership, type MembershipChange } from '../base/membership.ts';
import { encodeMembershipRecord } from '../base/membership-codec.ts';
import type { Leadership } from './leadership.ts';
import { leaveJoint, planChange } from './membership-change.ts';
import { Progress } from './progress.ts';
import { isQuorum } from './quorum.ts';
import type { Refusal } from './refusal.ts';
import type { Raft } from './state.ts';
import { isResponsive } from './transfer.ts';

/** Appends the change's first entry, or returns the reason for rejecting it. */
export function changeMembership(
  raft: Raft,
  leadership: Leadership,
  change: MembershipChange,
): Refusal | null {
  if (leadership.transfer !== null) return 'handingOver';
  const { members } = raft.log;
  // Overlapping changes, including one left by a previous leader, could create disjoint quorums.
  const isStable = !members.isJoint && members.index <= raft.commit;
  if (!isStable || raft.log.termAt(raft.commit) !== raft.term) return 'changing';
  const planned = planChange(members.membership, change);
  if (!planned.ok) return planned.error;
  if (change.kind === 'promote' && !change.ids.every((id) => isCaughtUp(raft, leadership, id)))
    return 'lagging';
  if (isJoint(planned.value) && !wouldKeepQuorum(raft, leadership, planned.value)) return 'wouldLoseQuorum';
  appendMembership(raft, leadership, planned.value);
  return null;
}

/** Leaves joint consensus once the joint membership is committed. */
export function completeChange(raft: Raft, leadership: Leadership): void {
  const { members } = raft.log;
  if (!members.isJoint || members.index > raft.commit || leadership.transfer !== null) return;
  appendMembership(raft, leadership, leaveJoint(members.membership));
}

/** Adds and removes progress records to match the effective membership. */
export function syncFollowers(raft: Raft, followers: Map<MemberId, Progress>): void {
  const { members } = raft.log;
  for (const follower of followers.values()) if (!members.isMember(follower)) followers.delete(follower.id);
  for (const { id, incarnation } of members.others) {
    if (followers.has(id)) continue;
    const next = nextIndex(raft.log.last);
    followers.set(id, new Progress({ id, incarnation, next, nowTick: raft.nowTick }));
  }
}

function appendMembership(raft: Raft, leadership: Leadership, membership: Membership): void {
  const payload = encodeMembershipRecord({ membership, cause: 'changed' });
  const index = nextIndex(raft.log.last);
  raft.log.append({ index, term: raft.term, kind: 'membership', payload });
  leadership.uncommittedBytes += payload.length;
  syncFollowers(raft, leadership.followers);
}

function isCaughtUp(raft: Raft, leadership: Leadership, id: MemberId): boolean {
  const learner = leadership.followers.get(id);
  if (learner === undefined || !isResponsive(raft, learner)) return false;
  return learner.mode.kind === 'replicate' && learner.match + promoteLagEntriesMax >= raft.log.last;
}

/** Whether a majority of the new voters is responsive. The leader has no progress record and always is. */
function wouldKeepQuorum(raft: Raft, { followers }: Leadership, { voters }: Membership): boolean {
  const incoming = voters.map(({ id }) => id);
  return isQuorum({ incoming, outgoing: [] }, (voter) => {
    const follower = followers.get(voter);
    return follower === undefined || isResponsive(raft, follower);
  });
}
