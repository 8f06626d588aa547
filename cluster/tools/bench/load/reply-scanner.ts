/** Counts the replies and errors in a stream without decoding their bodies. */

/** Length, xid, zxid and error code. */
const headerBytes = 20;
const lengthBytes = 4;
const errorOffset = 16;

export class ReplyScanner {
  /** Buffers a header that spans chunks. */
  readonly #header = Buffer.alloc(headerBytes);
  #headerLength = 0;
  /** Remaining bytes of the current reply. */
  #bodyBytes = 0;
  errors = 0;

  /** Returns the number of replies completed by `chunk`. */
  push(chunk: Buffer): number {
    let ended = 0;
    let at = 0;
    while (at < chunk.length) {
      if (this.#bodyBytes > 0) {
        const passed = Math.min(this.#bodyBytes, chunk.length - at);
        at += passed;
        this.#bodyBytes -= passed;
        if (this.#bodyBytes === 0) ended += 1;
      } else if (this.#headerLength === 0 && chunk.length - at >= headerBytes) {
        ended += this.#begin(chunk, at);
        at += headerBytes;
      } else {
        const taken = chunk.copy(this.#header, this.#headerLength, at);
        at += taken;
        this.#headerLength += taken;
        if (this.#headerLength < headerBytes) continue;
        this.#headerLength = 0;
        ended += this.#begin(this.#header, 0);
      }
    }
    return ended;
  }

  /** Returns 1 if the reply has no body and is therefore complete. */
  #begin(bytes: Buffer, at: number): 0 | 1 {
    this.#bodyBytes = bytes.readInt32BE(at) + lengthBytes - headerBytes;
    if (bytes.readInt32BE(at + errorOffset) !== 0) this.errors += 1;
    return this.#bodyBytes === 0 ? 1 : 0;
  }
}
