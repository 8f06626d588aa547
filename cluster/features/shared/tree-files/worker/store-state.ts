/** Rebuilds a data directory's store from its snapshot and all log entries, including uncommitted ones. */
import { MalformedInput } from '#base/bytes.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { StoreLoader } from '#engine/store/store-loader.ts';
import {
  createInitialState,
  digestOf,
  type StoreState as ReplicatedState,
} from '#engine/store/store-state.ts';
import type { Inspection } from '#engine/wal/offline/inspect.ts';
import type { SnapshotInfo } from '#engine/wal/snapshot-reader.ts';
import { errorText } from '#i18n/error.ts';
import type { DisplayText } from '#i18n/message.ts';
import { recoveryMessages } from '#i18n/messages/recovery.en.ts';
import { replayTo } from './replay.ts';

export interface StoreSummary {
  /** Decimal. */
  readonly zxid: string;
  /** 16 hexadecimal digits. */
  readonly digest: string;
  readonly znodes: number;
  readonly sessions: number;
}

export function rebuildStore(inspection: Inspection): Result<StoreSummary, DisplayText> {
  const newest = inspection.snapshots.list()[0] ?? null;
  if (newest === null && inspection.base.index !== 0)
    return fail(recoveryMessages.snapshotMissing({ index: inspection.base.index }));
  const loaded = newest === null ? ok(createInitialState()) : loadSnapshot(inspection, newest);
  if (!loaded.ok) return loaded;
  const state = loaded.value;
  const replayed = replayTo(state, [inspection], { settled: null, upTo: null });
  if (!replayed.ok) return replayed;
  if (state.appliedIndex < inspection.last.index)
    return fail(recoveryMessages.entryMissing({ index: state.appliedIndex + 1 }));
  const { zxid, tree, sessions } = state;
  return ok({ zxid: String(zxid), digest: digestOf(state), znodes: tree.count, sessions: sessions.count });
}

export function loadSnapshot(
  { snapshots }: Pick<Inspection, 'snapshots'>,
  { index }: Pick<SnapshotInfo, 'index'>,
): Result<ReplicatedState, DisplayText> {
  const opened = snapshots.open(index);
  if (!opened.ok) return fail(opened.error.what);
  const loader = new StoreLoader();
  try {
    for (const chunk of opened.value.chunks()) {
      if (!chunk.ok) return fail(chunk.error.what);
      loader.push(chunk.value);
    }
    return ok(loader.finish().state);
  } catch (failure) {
    if (failure instanceof MalformedInput) return fail(errorText(failure));
    throw failure;
  }
}
