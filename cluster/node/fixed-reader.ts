/** Buffers socket data and reads fixed-length handshake messages from it. */
export class FixedReader {
  #held: Buffer = Buffer.alloc(0);

  push(bytes: Buffer): void {
    this.#held = this.#held.length === 0 ? bytes : Buffer.concat([this.#held, bytes]);
  }

  /** Returns null until `length` bytes are available. */
  take(length: number): Uint8Array | null {
    if (this.#held.length < length) return null;
    const taken = this.#held.subarray(0, length);
    this.#held = this.#held.subarray(length);
    return taken;
  }

  rest(): Uint8Array {
    return this.#held;
  }
}
