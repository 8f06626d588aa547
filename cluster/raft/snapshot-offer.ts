/** Offers a snapshot to a follower that needs compacted entries (§7). */
import { assert } from '../base/assert.ts';
import { send } from './outbox.ts';
import type { Progress } from './progress.ts';
import type { Raft } from './state.ts';

export function offerSnapshot(raft: Raft, { id }: Progress): void {
  const { snapshot, log } = raft;
  assert(snapshot !== null && snapshot.index >= log.base.index, 'log is compacted beyond the snapshot');
  const { index, term } = snapshot;
  send(raft, id, { kind: 'snapshotOffer', term: raft.term, index, snapshotTerm: term });
}
