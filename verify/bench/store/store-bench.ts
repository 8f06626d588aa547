/** Measures filling a large tree, writing to it, snapshotting it under writes and loading the snapshot. */
import { setImmediate as nextTurn } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import type { Entry } from '#base/entry.ts';
import { createStore, type Store } from '#engine/store/store.ts';
import { measurePauses, type Pauses } from './pauses.ts';
import { StoreFeed } from './store-feed.ts';

export interface StoreBenchOptions {
  readonly znodes: number;
  readonly dataBytes: number;
  readonly childrenPerParent: number;
}

export interface StoreBenchResult {
  /** Includes heap and external buffers. */
  readonly bytesPerZnode: number;
  readonly createsPerSecond: number;
  readonly setsPerSecond: number;
  /** Event loop pauses while a snapshot is taken under writes. */
  readonly image: Pauses & { readonly bytes: number; readonly writesMeanwhile: number };
  readonly load: Pauses & { readonly digestMatches: boolean };
}

const fillSlice = 256;
/** Writes applied between snapshot slices: roughly one commit batch of a busy member. */
const writesPerSlice = 32;
const imageSlice = 500;
/** Bytes loaded per event loop turn. */
const loadSliceBytes = 64 * 1024;
const rateCount = 100_000;

export async function benchStore(options: StoreBenchOptions): Promise<StoreBenchResult> {
  const { znodes } = options;
  const collect = garbageCollector();
  const store = createStore();
  const feed = new StoreFeed(store, options.dataBytes);
  const paths = new Paths(options.childrenPerParent);
  const emptyBytes = collect();
  await fillTree(feed, paths, znodes);
  const bytesPerZnode = (collect() - emptyBytes) / store.znodeCount;
  const setsPerSecond = measureRate(feed, (index) => feed.set(paths.at(spread(index, znodes))));
  const createsPerSecond = measureRate(feed, (index) => feed.create(paths.at(znodes + index)));
  measureRate(feed, (index) => feed.remove(paths.at(znodes + index)));
  const { image, chunks, digest } = await measureSnapshot({ store, feed, paths, znodes });
  const load = await measureLoad(chunks, digest);
  return { bytesPerZnode, createsPerSecond, setsPerSecond, image, load };
}

/** Maps a znode's index to its path. */
class Paths {
  readonly #childrenPerParent: number;

  constructor(childrenPerParent: number) {
    this.#childrenPerParent = childrenPerParent;
  }

  /** Returns the parent's path if this znode is its first child, otherwise null. */
  newParent(index: number): string | null {
    return index % this.#childrenPerParent === 0 ? this.#parent(index) : null;
  }

  at(index: number): string {
    return `${this.#parent(index)}/node-${String(index).padStart(8, '0')}`;
  }

  #parent(index: number): string {
    return `/folder-${String(Math.floor(index / this.#childrenPerParent)).padStart(6, '0')}`;
  }
}

async function fillTree(feed: StoreFeed, paths: Paths, znodes: number): Promise<void> {
  // Also create the parents for the create-rate measurement.
  const parents = znodes + rateCount;
  const folders: Entry[] = [];
  for (let index = 0; index < parents; index += 1) {
    const parent = paths.newParent(index);
    if (parent !== null) folders.push(feed.create(parent));
  }
  feed.apply(folders);
  for (let created = 0; created < znodes; ) {
    const entries: Entry[] = [];
    for (; entries.length < fillSlice && created < znodes; created += 1)
      entries.push(feed.create(paths.at(created)));
    feed.apply(entries);
    await nextTurn();
  }
}

/** Entries applied per second, excluding the time to encode them. */
function measureRate(feed: StoreFeed, make: (index: number) => Entry): number {
  let spentMs = 0;
  for (let index = 0; index < rateCount; index += 1_000) {
    const entries = Array.from({ length: 1_000 }, (_, offset) => make(index + offset));
    const startedMs = performance.now();
    feed.apply(entries);
    spentMs += performance.now() - startedMs;
  }
  return (rateCount / spentMs) * 1_000;
}

interface SnapshotContext {
  readonly store: Store;
  readonly feed: StoreFeed;
  readonly paths: Paths;
  readonly znodes: number;
}

async function measureSnapshot({ store, feed, paths, znodes }: SnapshotContext): Promise<{
  readonly image: StoreBenchResult['image'];
  readonly chunks: readonly Uint8Array[];
  readonly digest: string;
}> {
  const chunks: Uint8Array[] = [];
  const image = store.beginImage();
  let writes = 0;
  const pauses = await measurePauses(() => {
    for (let count = 0; count < writesPerSlice; count += 1) {
      feed.apply([feed.set(paths.at(spread(writes, znodes)))]);
      writes += 1;
    }
    const chunk = image.next(imageSlice);
    if (chunk !== null) chunks.push(chunk);
    return chunk !== null;
  });
  const bytes = chunks.reduce((sum, { length }) => sum + length, 0);
  return { image: { ...pauses, bytes, writesMeanwhile: writes }, chunks, digest: image.digest };
}

async function measureLoad(chunks: readonly Uint8Array[], digest: string): Promise<StoreBenchResult['load']> {
  const store = createStore();
  const loader = store.loader();
  const slices = chunks.flatMap((chunk) => slicesOf(chunk, loadSliceBytes));
  const pauses = await measurePauses((turn) => {
    const slice = slices[turn];
    if (slice !== undefined) loader.push(slice);
    else store.install(loader.finish());
    return slice !== undefined;
  });
  return { ...pauses, digestMatches: store.digest() === digest };
}

function slicesOf(bytes: Uint8Array, lengthMax: number): readonly Uint8Array[] {
  return Array.from({ length: Math.ceil(bytes.length / lengthMax) }, (_, index) =>
    bytes.subarray(index * lengthMax, (index + 1) * lengthMax),
  );
}

/** Permutes the indexes with a prime stride to avoid sequential access. */
function spread(index: number, count: number): number {
  return (index * 7_919) % count;
}

/** Returns a function that forces garbage collection and reports the bytes in use. */
function garbageCollector(): () => number {
  setFlagsFromString('--expose-gc');
  const collect: () => void = runInNewContext('gc');
  return () => {
    collect();
    collect();
    const { heapUsed, external } = process.memoryUsage();
    return heapUsed + external;
  };
}
