/** Splits a byte stream into frames that have a 32-bit length prefix. */
import { fail, ok, type Result } from './result.ts';

const lengthBytes = 4;
/** Initial buffer size for a partial frame. */
const partialBytesMin = 256;
const noBytes = new Uint8Array(0);

export interface FrameSplitter {
  /** The next byte starts a frame. */
  readonly isBetweenFrames: boolean;
  /** What has arrived of the next frame, once its length is known. */
  readonly unfinished: Uint8Array | null;
  /**
   * Returns the frames that `bytes` completes, without their prefixes. Frames may be views, so the caller
   * must not reuse `bytes`. An invalid length fails this and every later call; as with ZooKeeper's "Len
   * error", the connection must be closed.
   */
  push(bytes: Uint8Array): Result<readonly Uint8Array[], string>;
}

interface SplitterOptions {
  readonly frameBytesMax: number;
  /** If set, a longer frame is not an error. It becomes a `TruncatedFrame` of this length. */
  readonly truncatedBytes?: number;
}

/** The start of a frame. If the frame exceeds the limit, its rest is discarded as it arrives. */
export class TruncatedFrame extends Uint8Array {
  declaredBytes = 0;
}

/** Buffers at most one partial frame. Memory grows with the bytes received, not the declared length. */
export function createFrameSplitter(options: SplitterOptions): FrameSplitter {
  return new Splitter(options);
}

class Splitter implements FrameSplitter {
  readonly #frameBytesMax: number;
  readonly #truncatedBytes: number | null;
  /** The part of a truncated frame that has not arrived yet. */
  #discardBytes = 0;
  /** Includes the length prefix. */
  #partial: Uint8Array = noBytes;
  #partialLength = 0;
  #error: string | null = null;

  constructor({ frameBytesMax, truncatedBytes }: SplitterOptions) {
    this.#frameBytesMax = frameBytesMax;
    this.#truncatedBytes = truncatedBytes ?? null;
  }

  get isBetweenFrames(): boolean {
    return this.#partialLength === 0 && this.#discardBytes === 0 && this.#error === null;
  }

  get unfinished(): Uint8Array | null {
    if (this.#error !== null || this.#partialLength < lengthBytes) return null;
    return toFrame(this.#partial.subarray(lengthBytes, this.#partialLength), int32At(this.#partial, 0));
  }

  push(bytes: Uint8Array): Result<readonly Uint8Array[], string> {
    if (this.#error !== null) return fail(this.#error);
    const frames: Uint8Array[] = [];
    let offset = this.#partialLength === 0 ? this.#discardBytes : this.#completePartial(bytes, frames);
    while (this.#error === null && bytes.length - offset >= lengthBytes) {
      const length = int32At(bytes, offset);
      if (!this.#checkLength(length)) break;
      const end = offset + lengthBytes + this.#keptBytes(length);
      if (end > bytes.length) break;
      frames.push(toFrame(bytes.subarray(offset + lengthBytes, end), length));
      offset += lengthBytes + length;
    }
    if (this.#error !== null) return fail(this.#error);
    this.#discardBytes = Math.max(0, offset - bytes.length);
    if (offset < bytes.length) this.#buffer(bytes.subarray(offset));
    return ok(frames);
  }

  /** Returns the offset of the next frame, which lies beyond `bytes` while a truncated frame continues. */
  #completePartial(bytes: Uint8Array, frames: Uint8Array[]): number {
    let consumed = Math.max(0, Math.min(lengthBytes - this.#partialLength, bytes.length));
    this.#buffer(bytes.subarray(0, consumed));
    if (this.#partialLength < lengthBytes) return consumed;
    const length = int32At(this.#partial, 0);
    if (!this.#checkLength(length)) return consumed;
    const kept = this.#keptBytes(length);
    const missing = Math.min(lengthBytes + kept - this.#partialLength, bytes.length - consumed);
    this.#buffer(bytes.subarray(consumed, consumed + missing));
    consumed += missing;
    if (this.#partialLength === lengthBytes + kept) {
      frames.push(toFrame(this.#partial.subarray(lengthBytes, this.#partialLength), length));
      consumed += length - kept;
      this.#partial = noBytes;
      this.#partialLength = 0;
    }
    return consumed;
  }

  #buffer(bytes: Uint8Array): void {
    const needed = this.#partialLength + bytes.length;
    if (needed > this.#partial.length) {
      const grown = new Uint8Array(Math.max(needed, this.#partial.length * 2, partialBytesMin));
      grown.set(this.#partial.subarray(0, this.#partialLength));
      this.#partial = grown;
    }
    this.#partial.set(bytes, this.#partialLength);
    this.#partialLength = needed;
  }

  #keptBytes(length: number): number {
    return length > this.#frameBytesMax ? (this.#truncatedBytes ?? length) : length;
  }

  #checkLength(length: number): boolean {
    if (length >= 0 && this.#keptBytes(length) <= this.#frameBytesMax) return true;
    this.#error = `frame length ${length} is not between 0 and ${this.#frameBytesMax} bytes`;
    this.#partial = noBytes;
    return false;
  }
}

function toFrame(bytes: Uint8Array, declaredBytes: number): Uint8Array {
  return bytes.length === declaredBytes ? bytes : Object.assign(new TruncatedFrame(bytes), { declaredBytes });
}

export function int32At(bytes: Uint8Array, offset: number): number {
  const high = ((bytes[offset] ?? 0) << 24) | ((bytes[offset + 1] ?? 0) << 16);
  return high | ((bytes[offset + 2] ?? 0) << 8) | (bytes[offset + 3] ?? 0);
}
