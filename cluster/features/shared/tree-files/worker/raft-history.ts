/** Finds the snapshots, backups and log segments that give the past of a Raft or Paxos ensemble. */

import { join } from 'node:path';
import type { Entry } from '#base/entry.ts';
import { logIndex } from '#base/ids.ts';
import { type Disk, DiskFailure } from '#engine/ports/disk.ts';
import { createDisk } from '#engine/runtime/disk.ts';
import { StoreLoader } from '#engine/store/store-loader.ts';
import { createInitialState, type StoreState } from '#engine/store/store-state.ts';
import { type Identity, readIdentity } from '#engine/wal/identity.ts';
import { type LogPoint, logOrigin } from '#engine/wal/point.ts';
import { isSnapshotName, snapshotFolder } from '#engine/wal/snapshot-files.ts';
import { SnapshotReader } from '#engine/wal/snapshot-reader.ts';
import type { HistorySource } from '#features/shared/tree-files/source.ts';
import { type RaftLogs, raftReplay } from '#features/shared/tree-history/worker/raft-replay.ts';
import {
  countCommitted,
  type HistoryFiles,
  type Pause,
  selectBases,
  startOfWriting,
} from '#features/shared/tree-history/worker/replay.ts';
import { unlessUnusable } from '#features/shared/tree-history/worker/tree-history.ts';
import {
  FollowingEntries,
  type StatePoint,
  WalReader,
} from '#features/shared/tree-history/worker/wal-reader.ts';
import { type ChainBackup, listChainBackups, openJournal } from './backup-chain.ts';
import { termAt } from './replay.ts';
import { loadBackup } from './stored-tree.ts';

interface State extends StatePoint {
  readonly digest: string | null;
  readonly writtenAtMs: number;
  load(pause: Pause): Promise<StoreState | null>;
}

interface Directory {
  readonly identity: Identity;
  readonly reader: WalReader;
  /** By file name. A snapshot never changes. */
  readonly snapshots: ReadonlyMap<string, State>;
  readonly segmentStarts: readonly LogPoint[];
}

const origin: State = {
  ...logOrigin,
  zxid: 0,
  digest: null,
  writtenAtMs: 0,
  load: async () => createInitialState(),
};

export class RaftHistory implements RaftLogs {
  #directories = new Map<string, Directory>();
  #backups: { readonly files: string; readonly found: readonly ChainBackup[] } = { files: '', found: [] };
  #states: readonly State[] = [];
  #committed: readonly number[] = [];

  async list({ directories, committed, backups, ...source }: HistorySource): Promise<HistoryFiles> {
    const read = directories.flatMap(({ data }) => {
      const directory = unlessUnreadable(() => readDirectory(data, this.#directories.get(data)));
      return directory === null ? [] : [[data, directory] as const];
    });
    // A rebuilt ensemble is another cluster, whose log begins again.
    const cluster = source.cluster ?? read[0]?.[1].identity.cluster.toString(16) ?? '';
    this.#directories = new Map(read.filter(([, { identity }]) => identity.cluster.toString(16) === cluster));
    const files = [cluster, ...backups].join('\n');
    if (files !== this.#backups.files)
      this.#backups = { files, ...(await listChainBackups(backups, cluster)) };
    const own = [...this.#directories.values()];
    const logStarts = [
      ...own.flatMap(({ segmentStarts }) => segmentStarts),
      ...this.#backups.found.flatMap(({ title }) => title.follows ?? []),
    ];
    const groups = [
      ...own.map(({ snapshots }) => [...snapshots.values()]),
      this.#backups.found.map(stateOfBackup),
      logStarts.some(({ index }) => index === 0) ? [origin] : [],
    ];
    // A forced recovery has discarded a state if a higher term has used an index that is not higher.
    const points = [...groups.flat(), ...logStarts];
    const isKept = (state: State) =>
      !points.some(({ index, term }) => index <= state.index && term > state.term);
    const kept = groups.map((states) => states.filter(isKept));
    this.#states = kept.flat();
    this.#committed = [...committed, ...this.#states.map(({ zxid }) => zxid)];
    const bases = selectBases(kept).map(({ zxid, writtenAtMs }) => ({
      key: `${cluster} ${zxid}`,
      zxid,
      writtenAtMs,
      readers: this.#states
        .filter((state) => state.zxid === zxid)
        .map(
          ({ load }) =>
            (pause: Pause) =>
              load(pause).then((state) => state && raftReplay(state, this)),
        ),
    }));
    return { bases, last: Math.max(0, ...committed), replacements: [] };
  }

  digestsAt(zxid: number): readonly string[] {
    return this.#states.flatMap((state) => (state.zxid === zxid ? (state.digest ?? []) : []));
  }

  /** One log usually has them all. Otherwise the one that leads furthest is continued by another. */
  async entriesAfter(from: StatePoint, to: number): Promise<readonly Entry[]> {
    let best: { readonly entries: readonly Entry[]; readonly zxid: number } = {
      entries: [],
      zxid: from.zxid,
    };
    for await (const found of this.#logsAfter(from, to)) {
      const within = found.zxids.filter((zxid) => zxid <= to);
      const count = countCommitted(within, this.#committed);
      const zxid = within[count - 1] ?? 0;
      if (zxid > best.zxid) best = { entries: found.entries.slice(0, count), zxid };
      if (zxid === to) return best.entries;
    }
    const last = best.entries.at(-1);
    return last === undefined
      ? []
      : best.entries.concat(await this.entriesAfter({ ...last, zxid: best.zxid }, to));
  }

  async *#logsAfter(from: StatePoint, to: number): AsyncGenerator<FollowingEntries, void> {
    for (const { reader, snapshots } of this.#directories.values()) {
      const found = unlessUnreadable(() => reader.read(from, to, [...snapshots.values()]));
      if (found !== null) yield found;
    }
    for (const backup of this.#backups.found) {
      const { title, point } = backup;
      if (title.follows === null || title.follows.index > from.index || point.index <= from.index) continue;
      const journal = await unlessUnusable(() => openJournal(backup));
      if (journal === null || termAt(journal, from.index) !== from.term) continue;
      const found = new FollowingEntries(from, true);
      for (const entry of journal.entries(logIndex(from.index + 1), point.index)) found.add(entry);
      yield found;
    }
  }
}

function readDirectory(folder: string, before: Directory | undefined): Directory | null {
  const disk = createDisk(folder);
  const read = readIdentity(disk);
  if (!read.ok) return null;
  const identity = read.value;
  const isSame =
    before?.identity.cluster === identity.cluster && before.identity.incarnation === identity.incarnation;
  const known = isSame ? before : undefined;
  const reader = known?.reader ?? new WalReader(disk, identity);
  const snapshots = disk
    .list(snapshotFolder)
    .filter(isSnapshotName)
    .flatMap((name) => {
      const state = known?.snapshots.get(name) ?? stateOfSnapshot(disk, { folder, name, identity });
      return state === null ? [] : [[name, state] as const];
    });
  return { identity, reader, snapshots: new Map(snapshots), segmentStarts: reader.segmentStarts() };
}

function stateOfSnapshot(
  disk: Disk,
  { folder, name, identity }: { readonly folder: string; readonly name: string; readonly identity: Identity },
): State | null {
  const opened = SnapshotReader.open(disk, `${snapshotFolder}/${name}`, identity.cluster);
  if (!opened.ok) return null;
  const { index, term, zxid, digest } = opened.value.info;
  const writtenAtMs = startOfWriting(join(folder, snapshotFolder, name));
  const load = async (pause: Pause) => {
    const loader = new StoreLoader();
    for (const chunk of opened.value.chunks()) {
      if (!chunk.ok) return null;
      loader.push(chunk.value);
      await pause();
    }
    return loader.finish().state;
  };
  return { index, term, zxid, digest, writtenAtMs, load };
}

function stateOfBackup({ file, title, point }: ChainBackup): State {
  const { digest, takenAtMs: writtenAtMs } = title;
  return {
    ...point,
    zxid: Number(title.zxid),
    digest,
    writtenAtMs,
    load: async () => (await loadBackup(file)).state,
  };
}

/** A member can delete a file while it is read. Another directory then has it, or it becomes a gap. */
function unlessUnreadable<Value>(read: () => Value): Value | null {
  try {
    return read();
  } catch (failure) {
    if (failure instanceof DiskFailure) return null;
    throw failure;
  }
}
