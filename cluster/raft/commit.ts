/** Advances the commit index. An entry of the current term commits once it is durable on a quorum (§5.4.2). */
import { type LogIndex, nextIndex } from '../base/ids.ts';
import type { Leadership } from './leadership.ts';
import { quorumIndex } from './quorum.ts';
import { startReadRound } from './read-index.ts';
import type { KnownLeader, Raft } from './state.ts';

/** The leader counts only its own durable entries, and only while it is a voter. */
export function advanceCommit(raft: Raft, leadership: Leadership): void {
  const quorumMatch = quorumIndex(
    raft.log.members.voters,
    (voter) => leadership.followers.get(voter)?.match ?? raft.durability.persisted,
  );
  // An entry from an older term can be overwritten even on a quorum (figure 8), so it commits only
  // indirectly.
  if (quorumMatch <= raft.commit || raft.log.termAt(quorumMatch) !== raft.term) return;
  for (let index = nextIndex(raft.commit); index <= quorumMatch; index = nextIndex(index)) {
    leadership.uncommittedBytes -= raft.log.entryAt(index).payload.length;
  }
  raft.commit = quorumMatch;
  startReadRound(raft, leadership);
}

/** A follower commits only entries that are known to match the leader's log. */
export function learnCommit(raft: Raft, leader: KnownLeader, leaderCommit: LogIndex): void {
  const commit = leaderCommit < leader.matched ? leaderCommit : leader.matched;
  if (commit > raft.commit) raft.commit = commit;
}
