/** Groups requests, so that one batch neither delays other clients nor needs much memory. */

export interface BatchLimit<Item> {
  readonly count: number;
  readonly bytesOf: (item: Item) => number;
  /** The number of operations in an item; 1 by default. */
  readonly countOf?: (item: Item) => number;
}

export const writesPerBatch = 500;
/** A quarter of the default packet limit. */
const batchBytesMax = 256 * 1024;

/** An item that exceeds a limit gets a batch of its own. */
export function* batchesOf<Item>(
  items: Iterable<Item>,
  limit: BatchLimit<Item>,
): Generator<readonly Item[], void> {
  let batch: Item[] = [];
  let count = 0;
  let bytes = 0;
  for (const item of items) {
    const addedCount = limit.countOf?.(item) ?? 1;
    const addedBytes = limit.bytesOf(item);
    if (batch.length > 0 && (count + addedCount > limit.count || bytes + addedBytes > batchBytesMax)) {
      yield batch;
      batch = [];
      count = 0;
      bytes = 0;
    }
    batch.push(item);
    count += addedCount;
    bytes += addedBytes;
  }
  if (batch.length > 0) yield batch;
}
