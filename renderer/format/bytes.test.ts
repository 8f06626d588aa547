// @module-tag sampled
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { decodeBytes, encodeBytes, fromHexText, hexRow, strictUtf8, toHexText } from './bytes.ts';

const bytes = (...values: number[]) => Uint8Array.from(values);

describe('bytes', () => {
  it('round-trip through base64 and hex', () => {
    fc.assert(
      fc.property(fc.uint8Array({ maxLength: 20_000 }), (value) => {
        expect(decodeBytes(encodeBytes(value))).toEqual(new Uint8Array(value));
        expect(fromHexText(toHexText(value))).toEqual(new Uint8Array(value));
      }),
      { numRuns: 50 },
    );
  });

  it('decode only as valid UTF-8, preserving the BOM', () => {
    expect(strictUtf8(bytes(0xef, 0xbb, 0xbf, 0x61))).toBe('\uFEFFa');
    expect(strictUtf8(bytes(0xc3, 0x28))).toBeNull();
  });

  it('do not parse from invalid or odd-length hex', () => {
    expect(fromHexText('0g')).toBeNull();
    expect(fromHexText('abc')).toBeNull();
    expect(fromHexText(' 0A\n ff')).toEqual(bytes(10, 255));
  });

  it('show as dots in a hex dump when unprintable', () => {
    expect(hexRow(bytes(0x41, 0x00, 0x7f), 0)).toEqual({
      offset: '00000000',
      hex: '41 00 7f'.padEnd(48),
      ascii: 'A··',
    });
  });
});
