/**
 * Opens a member's data directory and puts its memory together: the newest snapshot that is whole, and
 * the log behind it.
 */
import { fail, ok, type Result } from '../base/result.ts';
import { DiskFailure } from '../ports/disk.ts';
import { failedDisk, type WalError } from '../wal/error.ts';
import { type OpenedWal, openWal } from '../wal/open.ts';
import { createStore, type Store } from '../zk/store.ts';
import type { ReplicaConfig, ReplicaListener, ReplicaPorts } from './config.ts';
import { loadAtOnce } from './snapshots/loading.ts';

export interface Memory {
  readonly opened: OpenedWal;
  /** Holds the newest snapshot. */
  readonly store: Store;
  /** Time to open the data directory, the snapshot's share of it, and the log entries after the snapshot. */
  readonly startup: { readonly totalMs: number; readonly snapshotMs: number; readonly entries: number };
}

/**
 * Fails when the data directory is not this member's, is not initialised, or is damaged beyond what its
 * peers can mend; nothing is open then. A snapshot whose content is not what it says is set aside, and
 * the one before it is taken.
 */
export function openMemory(
  { disk, trace, clock }: Pick<ReplicaPorts, 'disk' | 'trace' | 'clock'>,
  { cluster, member, safeguards }: Pick<ReplicaConfig, 'cluster' | 'member' | 'safeguards'>,
  loading: ReplicaListener['loading'],
): Result<Memory, WalError> {
  const startedMs = clock.monotonicMs();
  for (;;) {
    const opening = openWal(disk, { cluster, member }, safeguards);
    if (!opening.ok) return opening;
    const opened = opening.value;
    const store = createStore();
    const { snapshot } = opened.restored;
    const openedMs = clock.monotonicMs();
    const finish = () => {
      const nowMs = clock.monotonicMs();
      const entries = opened.restored.entries.filter(({ index }) => index > store.appliedIndex).length;
      return ok({
        opened,
        store,
        startup: { totalMs: nowMs - startedMs, snapshotMs: nowMs - openedMs, entries },
      });
    };
    if (snapshot === null) return finish();
    const reader = opened.snapshots.open(snapshot.index);
    const loaded = reader.ok ? loadAtOnce(store, reader.value, loading) : fail(reader.error.what);
    if (loaded.ok) {
      store.install(loaded.value);
      return finish();
    }
    trace.emit('warn', 'snapshotSetAside', { index: snapshot.index, reason: loaded.error });
    opened.wal.close();
    try {
      opened.snapshots.discard(snapshot.index);
    } catch (failure) {
      if (failure instanceof DiskFailure) return failedDisk(failure);
      throw failure;
    }
  }
}
