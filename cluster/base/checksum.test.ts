// @module-tag sampled
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { crc32c, reseedCrc32c } from './checksum.ts';
import { encodeUtf8 } from './utf8.ts';

describe('CRC-32C', () => {
  it('matches the test vectors of RFC 3720, appendix B.4', () => {
    expect(crc32c(encodeUtf8('123456789'))).toBe(0xe3069283);
    expect(crc32c(new Uint8Array(32))).toBe(0x8a9136aa);
    expect(crc32c(new Uint8Array(32).fill(0xff))).toBe(0x62a8ab43);
    expect(crc32c(Uint8Array.from({ length: 32 }, (_, i) => i))).toBe(0x46dd794e);
  });

  it.each([0, 1, 7, 8, 255, 4_096, 393_215])('can change its seed after %i bytes', (length) => {
    const bytes = Uint8Array.from({ length }, (_, i) => i * 31);
    const seed = fc.nat(2 ** 32 - 1);
    fc.assert(
      fc.property(seed, seed, (from, to) => {
        expect(reseedCrc32c(crc32c(bytes, from), { from, to, length })).toBe(crc32c(bytes, to));
      }),
      { numRuns: 20 },
    );
  });

  it('can be computed incrementally', () => {
    fc.assert(
      fc.property(fc.uint8Array({ maxLength: 100 }), fc.nat(100), (bytes, cut) => {
        const i = Math.min(cut, bytes.length);
        expect(crc32c(bytes.subarray(i), crc32c(bytes.subarray(0, i)))).toBe(crc32c(bytes));
      }),
    );
  });
});
