/** Keeps a response within the size of a message, however long its paths are. */

import { messageBytesMax } from '#api/protocol.ts';

/** The keys of an item's messages travel beside it. */
const itemOverheadBytes = 300;

/** The leading items that fit into a share of a message. */
export function fitting<Item>(items: readonly Item[], share = 0.8): readonly Item[] {
  let bytesLeft = share * messageBytesMax;
  const end = items.findIndex((item) => {
    bytesLeft -= Buffer.byteLength(JSON.stringify(item)) + itemOverheadBytes;
    return bytesLeft < 0;
  });
  return end < 0 ? items : items.slice(0, end);
}
