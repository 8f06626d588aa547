/** CRC-32C (Castagnoli), using slicing-by-8. Muster's on-disk formats use this checksum. */

const polynomial = 0x82f63b78;
/** Eight 256-entry lookup tables in one array, which is a third faster than eight arrays. */
const tables = makeTables();

/** Returns an unsigned checksum. Pass the checksum of the preceding bytes as `seed` to continue it. */
export function crc32c(bytes: Uint8Array, seed = 0): number {
  let crc = ~seed;
  let at = 0;
  for (const last = bytes.length - 8; at <= last; at += 8) {
    crc =
      look(7, crc ^ byteAt(bytes, at)) ^
      look(6, (crc >>> 8) ^ byteAt(bytes, at + 1)) ^
      look(5, (crc >>> 16) ^ byteAt(bytes, at + 2)) ^
      look(4, (crc >>> 24) ^ byteAt(bytes, at + 3)) ^
      look(3, byteAt(bytes, at + 4)) ^
      look(2, byteAt(bytes, at + 5)) ^
      look(1, byteAt(bytes, at + 6)) ^
      look(0, byteAt(bytes, at + 7));
  }
  for (; at < bytes.length; at += 1) crc = (crc >>> 8) ^ look(0, crc ^ byteAt(bytes, at));
  return ~crc >>> 0;
}

function look(table: number, index: number): number {
  return tables[table * 256 + (index & 0xff)] as number;
}

function byteAt(bytes: Uint8Array, at: number): number {
  return bytes[at] as number;
}

function makeTables(): Int32Array {
  const made = new Int32Array(8 * 256);
  for (let byte = 0; byte < 256; byte += 1) {
    let crc = byte;
    for (let bit = 0; bit < 8; bit += 1) crc = crc & 1 ? (crc >>> 1) ^ polynomial : crc >>> 1;
    made[byte] = crc;
  }
  for (let at = 256; at < made.length; at += 1) {
    const before = made[at - 256] as number;
    made[at] = (before >>> 8) ^ (made[before & 0xff] as number);
  }
  return made;
}
