/** Counts the replies in a stream and looks at their error codes; nothing else of them is read or kept. */

/** Length, xid, zxid and error code. */
const headerBytes = 20;
const lengthBytes = 4;
const errorOffset = 16;

export class ReplyScanner {
  /** The beginning of a reply whose header is not complete. */
  readonly #header = Buffer.alloc(headerBytes);
  #headerLength = 0;
  /** Bytes of the current reply that are still to come. */
  #bodyBytes = 0;
  errors = 0;

  /** How many replies ended in `chunk`. */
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

  /** 1 when the header is all of the reply. */
  #begin(bytes: Buffer, at: number): 0 | 1 {
    this.#bodyBytes = bytes.readInt32BE(at) + lengthBytes - headerBytes;
    if (bytes.readInt32BE(at + errorOffset) !== 0) this.errors += 1;
    return this.#bodyBytes === 0 ? 1 : 0;
  }
}
