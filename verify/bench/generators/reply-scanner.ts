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
    let completed = 0;
    let offset = 0;
    while (offset < chunk.length) {
      if (this.#bodyBytes > 0) {
        const skipped = Math.min(this.#bodyBytes, chunk.length - offset);
        offset += skipped;
        this.#bodyBytes -= skipped;
        if (this.#bodyBytes === 0) completed += 1;
      } else if (this.#headerLength === 0 && chunk.length - offset >= headerBytes) {
        completed += this.#readHeader(chunk, offset);
        offset += headerBytes;
      } else {
        const copied = chunk.copy(this.#header, this.#headerLength, offset);
        offset += copied;
        this.#headerLength += copied;
        if (this.#headerLength < headerBytes) continue;
        this.#headerLength = 0;
        completed += this.#readHeader(this.#header, 0);
      }
    }
    return completed;
  }

  /** Returns 1 if the reply has no body and is therefore complete. */
  #readHeader(bytes: Buffer, offset: number): 0 | 1 {
    this.#bodyBytes = bytes.readInt32BE(offset) + lengthBytes - headerBytes;
    if (bytes.readInt32BE(offset + errorOffset) !== 0) this.errors += 1;
    return this.#bodyBytes === 0 ? 1 : 0;
  }
}
