/**
 * Log compaction and snapshot installation (§7). Raft handles only metadata: the leader offers a snapshot,
 * and the follower's driver fetches it, checks `needsSnapshot` and installs it.
 */
import { assert } from '../base/assert.ts';
import type { LogIndex, MemberId } from '../base/ids.ts';
import { learnCommit } from './commit.ts';
import { acknowledge } from './follower.ts';
import type { LogBase } from './log.ts';
import type { RaftMessage } from './messages.ts';
import { becomeFollower, followLeader } from './roles.ts';
import { noHardState, type Raft, type SnapshotPoint } from './state.ts';

export function onSnapshotTaken(raft: Raft, snapshot: SnapshotPoint, keepFrom: LogIndex): void {
  const { index, term } = snapshot;
  assert(index <= raft.applied, 'snapshot covers unapplied entries', { index, applied: raft.applied });
  assert(keepFrom <= index + 1, 'cannot compact beyond the snapshot', { index, keepFrom });
  // A newer snapshot may have been installed while this one was being written.
  if (index < raft.log.base.index) return;
  assert(raft.log.termAt(index) === term, 'snapshot does not match the log', { index, term });
  if (raft.snapshot === null || raft.snapshot.index < index) raft.snapshot = snapshot;
  raft.log.compactTo(keepFrom);
}

export function onSnapshotOffer(
  raft: Raft,
  from: MemberId,
  { index, snapshotTerm }: RaftMessage & { kind: 'snapshotOffer' },
): void {
  const leader = followLeader(raft, from);
  if (needsSnapshot(raft, { index, term: snapshotTerm })) {
    raft.out.fetchSnapshot = { from, index, term: snapshotTerm };
    return;
  }
  // The logs match up to the snapshot, and those entries are committed.
  if (leader.matched < index) leader.matched = index;
  learnCommit(raft, leader, index);
  acknowledge(raft, leader);
}

/**
 * If the log contains the snapshot's last entry, later entries may have been acknowledged and must stay
 * (figure 13, rule 6). Otherwise they conflict with committed state and can never commit.
 */
export function needsSnapshot(raft: Raft, { index, term }: LogBase): boolean {
  return index > raft.commit && raft.log.termAt(index) !== term;
}

/**
 * The in-memory log may have caught up while a failed disk write was being retried. Those entries were never
 * durable or acknowledged, so they can be discarded.
 */
export function onSnapshotInstalled(raft: Raft, snapshot: SnapshotPoint): void {
  const { index, term } = snapshot;
  const isDurable = raft.durability.persisted >= index;
  assert(!isDurable || needsSnapshot(raft, snapshot), 'the installed snapshot was not needed', {
    index,
  });
  assert(raft.role.kind !== 'leader', 'a leader cannot install a snapshot', { index });
  // A candidate's advertised log is now outdated, and the snapshot may have a newer term.
  if (raft.role.kind !== 'follower' || term > raft.term)
    becomeFollower(raft, term > raft.term ? term : raft.term);
  raft.log.restartAfter(snapshot);
  raft.durability.restartAt(index);
  raft.snapshot = snapshot;
  raft.commit = index;
  raft.dispatched = index;
  raft.applied = index;
  // Pending batches are discarded, so the term and vote must be persisted again.
  raft.stagedHardState = noHardState;
  const leader = raft.role.kind === 'follower' ? raft.role.leader : null;
  if (leader === null) return;
  leader.matched = index;
  acknowledge(raft, leader);
}
