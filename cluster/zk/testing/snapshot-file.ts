/** Exports a store as an in-memory ZooKeeper snapshot file. */
import { snapshotOf } from '../snapshot-file/snapshot-of.ts';
import type { Store } from '../store.ts';
import { concatenate } from './image.ts';

export function snapshotFileOf(store: Store): Uint8Array {
  return concatenate([...snapshotOf(() => store.beginImage(), { zxid: store.zxid })]);
}
