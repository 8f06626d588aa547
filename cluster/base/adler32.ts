/** Incremental Adler-32 (RFC 1950), the checksum of ZooKeeper snapshots. */
const modulus = 65_521;
/** Maximum bytes that can be summed without overflowing 32 bits (zlib's NMAX). */
const runBytesMax = 5_552;

export class Adler32 {
  #a = 1;
  #b = 0;

  push(bytes: Uint8Array): void {
    let a = this.#a;
    let b = this.#b;
    for (let from = 0; from < bytes.length; from += runBytesMax) {
      const end = Math.min(from + runBytesMax, bytes.length);
      for (let offset = from; offset < end; offset += 1) {
        a += bytes[offset] as number;
        b += a;
      }
      a %= modulus;
      b %= modulus;
    }
    this.#a = a;
    this.#b = b;
  }

  /** The checksum as an unsigned integer. */
  get value(): number {
    return this.#b * 0x1_0000 + this.#a;
  }
}
