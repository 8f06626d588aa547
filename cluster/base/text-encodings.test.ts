import { beforeAll, expect, it } from 'vitest';
import { encodeText, findUnencodable, loadEncoders } from './text-encoders.ts';
import { decodeText, encodingByLabel, textEncodings } from './text-encodings.ts';

beforeAll(loadEncoders);

it.each([
  ['gbk', '订单', 'b6a9b5a5'],
  ['gb18030', '订ß😀', 'b6a9813089389439fc36'],
  ['big5', '中文', 'a4a4a4e5'],
  ['shift_jis', 'a日本', '6193fa967b'],
  ['euc-kr', '한', 'c7d1'],
  ['windows-1252', 'Zü€', '5afc80'],
  ['koi8-r', 'да', 'c4c1'],
  ['utf-16be', 'a😀', '0061d83dde00'],
] as const)('writes and reads %s', (encoding, text, hex) => {
  const bytes = encodeText(text, encoding);
  expect(Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('')).toBe(hex);
  expect(decodeText(bytes, encoding)).toBe(text);
});

it.each(textEncodings)('writes %s without adding a byte order mark', (encoding) => {
  expect(decodeText(encodeText('a=1', encoding), encoding)).toBe('a=1');
});

it('reports what an encoding lacks', () => {
  expect(findUnencodable('订😀', 'gbk')).toBe('😀');
  // The encoder would write a backslash.
  expect(findUnencodable('100¥', 'shift_jis')).toBe('¥');
  expect(decodeText(Uint8Array.of(0xb6), 'gbk')).toBeNull();
  expect(['GB2312', 'latin1', 'ebcdic'].map(encodingByLabel)).toEqual(['gbk', 'windows-1252', undefined]);
});
