/**
 * Filters and dispatches authenticated peer messages. Responses count only from current members. Requests are
 * accepted from any sender that was not removed, because the local membership may be stale (thesis §4.1,
 * §4.2.3).
 */
import { assert } from '../base/assert.ts';
import type { MemberId } from '../base/ids.ts';
import type { MemberIdentity } from '../base/membership.ts';
import { onPreVoteReply, onRequestVoteReply, onTimeoutNow, onVoteRequest } from './election.ts';
import { onAppendEntries, onCommitNotice, onHeartbeat } from './follower.ts';
import type { Leadership } from './leadership.ts';
import type { RaftMessage } from './messages.ts';
import { send } from './outbox.ts';
import type { Progress } from './progress.ts';
import { onReadReply, onReadRequest } from './read-index.ts';
import { onLastReply } from './repair.ts';
import { onAppendAccepted, onAppendRejected, onHeartbeatReply } from './replication.ts';
import { becomeFollower } from './roles.ts';
import { onSnapshotOffer } from './snapshots.ts';
import { leaderOf, type Raft } from './state.ts';

export function onReceived(raft: Raft, from: MemberIdentity, message: RaftMessage): void {
  if (!shouldAccept(raft, from, message)) return;
  // The vote rules decide whether to adopt a candidate's term.
  if (message.kind === 'preVote' || message.kind === 'requestVote') {
    onVoteRequest(raft, from, message);
    return;
  }
  const isGrantedPreVote = message.kind === 'preVoteReply' && message.verdict === 'granted';
  if (message.term > raft.term && !isGrantedPreVote) becomeFollower(raft, message.term);
  if (message.term < raft.term) onStaleMessage(raft, from.id, message);
  else if (raft.role.kind === 'leader') onLeaderReceived(raft, raft.role, { from: from.id, message });
  else onFollowerReceived(raft, from.id, message);
}

function shouldAccept(raft: Raft, from: MemberIdentity, message: RaftMessage): boolean {
  const { members } = raft.log;
  if (from.id === raft.config.id) return false;
  if (members.isMember(from)) return true;
  // A leader that removes itself keeps leading until the removal commits.
  const isLeader = from.id === leaderOf(raft) && message.term === raft.term;
  switch (message.kind) {
    case 'appendEntries':
    case 'heartbeat':
    case 'commitNotice':
    case 'timeoutNow':
    case 'snapshotOffer':
      return isLeader || !members.isRemoved(from);
    case 'preVote':
    case 'requestVote':
    case 'readRequest':
    case 'lastRequest':
      return !members.isRemoved(from);
    case 'readReply':
    case 'lastReply':
      // A joining member has no membership yet, but knows the leader.
      return isLeader;
    default:
      return false;
  }
}

/** Notifies a deposed leader of the current term (§5.1). Other stale messages are dropped. */
function onStaleMessage(raft: Raft, from: MemberId, { kind }: RaftMessage): void {
  const isFromLeader =
    kind === 'appendEntries' || kind === 'heartbeat' || kind === 'commitNotice' || kind === 'snapshotOffer';
  if (isFromLeader) send(raft, from, { kind: 'staleTerm', term: raft.term });
}

function onLeaderReceived(
  raft: Raft,
  leadership: Leadership,
  { from, message }: { readonly from: MemberId; readonly message: RaftMessage },
): void {
  switch (message.kind) {
    case 'readRequest':
      return onReadRequest(raft, from, message);
    case 'lastRequest':
      return send(raft, from, {
        kind: 'lastReply',
        term: raft.term,
        nonce: message.nonce,
        last: raft.log.last,
      });
    case 'appendEntries':
    case 'heartbeat':
    case 'commitNotice':
    case 'timeoutNow':
    case 'snapshotOffer':
      return assert(false, 'two leaders in one term', { term: raft.term, from });
    default:
      return onResponse(raft, leadership, { follower: leadership.followers.get(from), message });
  }
}

function onResponse(
  raft: Raft,
  leadership: Leadership,
  { follower, message }: { readonly follower: Progress | undefined; readonly message: RaftMessage },
): void {
  assert(follower !== undefined, 'member has no progress record', { kind: message.kind });
  follower.recordContact(raft.nowTick);
  switch (message.kind) {
    case 'appendAccepted':
      return onAppendAccepted(raft, leadership, { follower, match: message.match });
    case 'appendRejected':
      return onAppendRejected(raft, follower, message);
    case 'heartbeatReply':
      return onHeartbeatReply(raft, leadership, { follower, reply: message });
    default:
      return; // A late vote.
  }
}

function onFollowerReceived(raft: Raft, from: MemberId, message: RaftMessage): void {
  switch (message.kind) {
    case 'appendEntries':
      return onAppendEntries(raft, from, message);
    case 'heartbeat':
      return onHeartbeat(raft, from, message);
    case 'commitNotice':
      return onCommitNotice(raft, from, message.commit);
    case 'snapshotOffer':
      return onSnapshotOffer(raft, from, message);
    case 'timeoutNow':
      return onTimeoutNow(raft);
    case 'preVoteReply':
      return onPreVoteReply(raft, from, message);
    case 'requestVoteReply':
      return onRequestVoteReply(raft, from, message);
    case 'readRequest':
      return onReadRequest(raft, from, message);
    case 'readReply':
      return onReadReply(raft, message);
    case 'lastReply':
      return onLastReply(raft, message);
    default:
      return; // A response addressed to a previous role.
  }
}
