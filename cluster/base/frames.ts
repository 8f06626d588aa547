/** Splits a byte stream into frames that have a 32-bit length prefix. */
import { fail, ok, type Result } from './result.ts';

const lengthBytes = 4;
/** Initial buffer size for a partial frame. */
const pieceBytesMin = 256;
const noBytes = new Uint8Array(0);

export interface FrameSplitter {
  /**
   * Returns the frames that `bytes` completes, without their prefixes. Frames may be views, so the caller
   * must not reuse `bytes`. An invalid length fails this and every later call; as with ZooKeeper's "Len
   * error", the connection must be closed.
   */
  push(bytes: Uint8Array): Result<readonly Uint8Array[], string>;
}

/** Buffers at most one partial frame. Memory grows with the bytes received, not the declared length. */
export function createFrameSplitter(options: { readonly frameBytesMax: number }): FrameSplitter {
  return new Splitter(options.frameBytesMax);
}

class Splitter implements FrameSplitter {
  readonly #frameBytesMax: number;
  /** Includes the length prefix. */
  #piece: Uint8Array = noBytes;
  #pieceLength = 0;
  #refusal: string | null = null;

  constructor(frameBytesMax: number) {
    this.#frameBytesMax = frameBytesMax;
  }

  push(bytes: Uint8Array): Result<readonly Uint8Array[], string> {
    if (this.#refusal !== null) return fail(this.#refusal);
    const frames: Uint8Array[] = [];
    let at = this.#pieceLength === 0 ? 0 : this.#finishPiece(bytes, frames);
    while (this.#refusal === null && bytes.length - at >= lengthBytes) {
      const length = lengthAt(bytes, at);
      if (!this.#accepts(length)) break;
      const end = at + lengthBytes + length;
      if (end > bytes.length) break;
      frames.push(bytes.subarray(at + lengthBytes, end));
      at = end;
    }
    if (this.#refusal !== null) return fail(this.#refusal);
    if (at < bytes.length) this.#keep(bytes.subarray(at));
    return ok(frames);
  }

  /** Returns the number of bytes consumed. */
  #finishPiece(bytes: Uint8Array, frames: Uint8Array[]): number {
    let taken = Math.max(0, Math.min(lengthBytes - this.#pieceLength, bytes.length));
    this.#keep(bytes.subarray(0, taken));
    if (this.#pieceLength < lengthBytes) return taken;
    const length = lengthAt(this.#piece, 0);
    if (!this.#accepts(length)) return taken;
    const missing = Math.min(lengthBytes + length - this.#pieceLength, bytes.length - taken);
    this.#keep(bytes.subarray(taken, taken + missing));
    taken += missing;
    if (this.#pieceLength === lengthBytes + length) {
      frames.push(this.#piece.subarray(lengthBytes, this.#pieceLength));
      this.#piece = noBytes;
      this.#pieceLength = 0;
    }
    return taken;
  }

  #keep(bytes: Uint8Array): void {
    const needed = this.#pieceLength + bytes.length;
    if (needed > this.#piece.length) {
      const roomier = new Uint8Array(Math.max(needed, this.#piece.length * 2, pieceBytesMin));
      roomier.set(this.#piece.subarray(0, this.#pieceLength));
      this.#piece = roomier;
    }
    this.#piece.set(bytes, this.#pieceLength);
    this.#pieceLength = needed;
  }

  #accepts(length: number): boolean {
    if (length >= 0 && length <= this.#frameBytesMax) return true;
    this.#refusal = `frame length ${length} is not between 0 and ${this.#frameBytesMax} bytes`;
    this.#piece = noBytes;
    return false;
  }
}

function lengthAt(bytes: Uint8Array, at: number): number {
  const high = ((bytes[at] ?? 0) << 24) | ((bytes[at + 1] ?? 0) << 16);
  return high | ((bytes[at + 2] ?? 0) << 8) | (bytes[at + 3] ?? 0);
}
