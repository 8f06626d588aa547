// @module-tag sampled
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { readDer, readObjectId } from './der.ts';

it.each([
  ['short', 127, [127]],
  ['one byte long', 255, [0x81, 255]],
  ['two bytes long', 256, [0x82, 1, 0]],
  ['three bytes long', 70_000, [0x83, 1, 0x11, 0x70]],
])('reads consecutive values when the length field is %s', (_, length, lengthField) => {
  const encoded = Uint8Array.of(0x04, ...lengthField, ...new Uint8Array(length).fill(7));
  const result = readDer(Uint8Array.of(...encoded, 0x05, 0));
  expect(
    result.ok && result.value.map(({ tag, content, encoded }) => [tag, content.length, encoded.length]),
  ).toEqual([
    [0x04, length, encoded.length],
    [0x05, 0, 2],
  ]);
});

it.each([
  ['2.5.4.3', [0x55, 4, 3]],
  ['1.2.840.113549.1.9.1', [0x2a, 0x86, 0x48, 0x86, 0xf7, 0x0d, 1, 9, 1]],
  ['0.9.2342.19200300.100.1.25', [0x09, 0x92, 0x26, 0x89, 0x93, 0xf2, 0x2c, 0x64, 1, 25]],
  ['2.999.3', [0x88, 0x37, 3]],
])('decodes the object identifier %s', (id, content) => {
  expect(readObjectId(Uint8Array.from(content))).toBe(id);
});

it('rejects truncated input and never throws', () => {
  expect(readDer(Uint8Array.of(0x04, 0x82, 1, 0x2c, ...new Uint8Array(200))).ok).toBe(false);
  fc.assert(fc.property(fc.uint8Array({ maxLength: 50 }), (bytes) => typeof readDer(bytes).ok === 'boolean'));
});
