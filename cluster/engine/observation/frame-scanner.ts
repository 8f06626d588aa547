/** Finds the frames in one direction of a connection. It allocates nothing for a frame that lies within one chunk. */

import { createFrameSplitter, type FrameSplitter, int32At, TruncatedFrame } from '#base/frames.ts';

const lengthBytes = 4;

/** The frame is `bytes[start..end)`, without its length prefix. */
type OnFrame = (bytes: Uint8Array, start: number, end: number) => void;

export class FrameScanner {
  /** During `onFrame`, the position of the frame in the chunk. It is negative if an earlier chunk began the frame. */
  frameAt = 0;
  readonly #onFrame: OnFrame;
  readonly #splitter: FrameSplitter;

  /** A frame that spans chunks is truncated to `keptBytes`. */
  constructor(keptBytes: number, onFrame: OnFrame) {
    this.#onFrame = onFrame;
    this.#splitter = createFrameSplitter({ frameBytesMax: keptBytes, truncatedBytes: keptBytes });
  }

  get unfinished(): Uint8Array | null {
    return this.#splitter.unfinished;
  }

  push(bytes: Uint8Array): void {
    let at = 0;
    while (this.#splitter.isBetweenFrames && at + lengthBytes <= bytes.length) {
      const start = at + lengthBytes;
      const end = start + int32At(bytes, at);
      if (end < start || end > bytes.length) break;
      this.#onFrame(bytes, start, end);
      at = end;
      this.frameAt = end;
    }
    if (at < bytes.length) this.#split(bytes.subarray(at));
    this.frameAt -= bytes.length;
  }

  #split(bytes: Uint8Array): void {
    const split = this.#splitter.push(bytes);
    // The server reports an invalid length, and closes the connection.
    for (const frame of split.ok ? split.value : []) {
      this.#onFrame(frame, 0, frame.length);
      this.frameAt += lengthBytes + (frame instanceof TruncatedFrame ? frame.declaredBytes : frame.length);
    }
  }
}

/** The length of a frame that `FrameScanner` has found. */
export const frameSize = (bytes: Uint8Array, start: number, end: number): number =>
  start === 0 && bytes instanceof TruncatedFrame ? bytes.declaredBytes : end - start;
