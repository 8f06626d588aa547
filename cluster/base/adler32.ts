/** Adler-32 (RFC 1950), the checksum of ZooKeeper's snapshots and transaction logs. */
const modulus = 65_521;
/** The sums of this many bytes fit in 31 bits. */
const runBytesMax = 3_800;

/** Returns an unsigned integer. `seed` is the checksum of the preceding bytes. `to` must be below 2 GiB. */
export function adler32(view: DataView, from: number, to: number, seed = 1): number {
  let a = seed & 0xffff;
  let b = seed >>> 16;
  // Offsets that derive from the size of a file are doubles, which would make the loops several times slower.
  for (let offset = from | 0; offset < to; ) {
    const end = Math.min(offset + runBytesMax, to) | 0;
    // Each multiplication adds two weighted bytes in the upper half of its result.
    for (const last = end - 8; offset <= last; offset += 8) {
      const first = view.getInt32(offset, true);
      const second = view.getInt32(offset + 4, true);
      const bytes02 = first & 0x00ff_00ff;
      const bytes13 = (first >>> 8) & 0x00ff_00ff;
      const bytes46 = second & 0x00ff_00ff;
      const bytes57 = (second >>> 8) & 0x00ff_00ff;
      const weighted =
        Math.imul(bytes02, 0x8_0006) +
        Math.imul(bytes13, 0x7_0005) +
        Math.imul(bytes46, 0x4_0002) +
        Math.imul(bytes57, 0x3_0001);
      b = (b + (a << 3) + (weighted >>> 16)) | 0;
      a = (a + (Math.imul(bytes02 + bytes13 + bytes46 + bytes57, 0x1_0001) >>> 16)) | 0;
    }
    for (; offset < end; offset += 1) {
      a = (a + view.getUint8(offset)) | 0;
      b = (b + a) | 0;
    }
    a %= modulus;
    b %= modulus;
  }
  return ((b << 16) | a) >>> 0;
}

/** The checksum of two adjacent ranges, from that of each. */
export function combineAdler32(first: number, second: number, secondLength: number): number {
  const carried = (first & 0xffff) + modulus - 1;
  const b = ((first >>> 16) + (second >>> 16) + (secondLength % modulus) * carried) % modulus;
  return b * 2 ** 16 + ((carried + (second & 0xffff)) % modulus);
}

export type RunningChecksum = Pick<Adler32, 'push' | 'value'>;

export class Adler32 {
  #value = 1;

  push(bytes: Uint8Array): void {
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
    this.#value = adler32(view, 0, bytes.length, this.#value);
  }

  get value(): number {
    return this.#value;
  }
}
