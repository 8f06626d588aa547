// @module-tag sampled
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { detectCompression } from '#base/magic-bytes.ts';
import { comparableTexts } from './comparable-text.ts';
import { findInvisibleCharacters } from './invisible-characters.ts';
import { contentBytes, detectContent, isSameContent, textContent } from './value-content.ts';
import { guessLanguage } from './value-language.ts';

const utf8 = (text: string) => new TextEncoder().encode(text);

describe('value content', () => {
  it('round-trips arbitrary bytes', () => {
    const unit = fc.constantFrom('a', '\n', '\r', '\r\n', '中', '\u0000', '\uFEFF', '\u00a0');
    fc.assert(
      fc.property(fc.string({ unit }), (text) => {
        const content = textContent(utf8(text));
        expect(content && contentBytes(content)).toEqual(utf8(text));
      }),
    );
    fc.assert(
      fc.property(fc.uint8Array(), (value) => {
        const bytes = new Uint8Array(value);
        expect(contentBytes(detectContent(bytes))).toEqual(bytes);
      }),
    );
  });

  it('is normalized to LF only when every line ends in CRLF', () => {
    expect(textContent(utf8('a\r\nb'))).toEqual({ kind: 'text', text: 'a\nb', lineEnd: 'crlf' });
    expect(textContent(utf8('a\r\nb\nc'))).toMatchObject({ text: 'a\r\nb\nc', lineEnd: 'lf' });
  });

  it('compares equal across text and byte forms', () => {
    const text = { kind: 'text', text: 'a\n', lineEnd: 'crlf' } as const;
    expect(isSameContent(text, { kind: 'bytes', bytes: utf8('a\r\n') })).toBe(true);
    expect(isSameContent(text, { kind: 'bytes', bytes: utf8('a\n') })).toBe(false);
  });

  it('is diffed as a partial hex dump when binary', () => {
    const before = new Uint8Array(10_000);
    const after = before.slice();
    after[5_000] = 0xff;
    const texts = comparableTexts({ kind: 'bytes', bytes: before }, { kind: 'bytes', bytes: after });
    expect(texts.before.split('\n')).toHaveLength(7);
    expect(texts.after).toContain('00001380  00 00 00 00 00 00 00 00  ff');
  });
});

it.each([
  ['{"a":1}', 'json'],
  ['[1, 2', 'json'],
  ['<?xml version="1.0"?><a/>', 'xml'],
  ['a: 1\nb:\n  - c\n', 'yaml'],
  ['---\njust: one', 'yaml'],
  ['timeout=30\nretries=5\n', 'text'],
  ['10.0.0.1:8080', 'text'],
  ['', 'text'],
])('detects %j as %s', (text, language) => {
  expect(guessLanguage(text)).toBe(language);
});

it('reports invisible characters with their line numbers', () => {
  expect(findInvisibleCharacters('\uFEFFa\nb\u00a0c\u200bd\u00a0\n')).toEqual([
    { kind: 'byteOrderMark', count: 1, line: 1 },
    { kind: 'zeroWidth', count: 1, line: 2 },
    { kind: 'unusualSpace', count: 2, line: 2 },
  ]);
  expect(findInvisibleCharacters('plain 文本\n\t…')).toEqual([]);
});

it('detects compression by magic bytes without misclassifying text', () => {
  expect(detectCompression(Uint8Array.from([0x1f, 0x8b, 8, ...new Array(15).fill(0)]))).toBe('gzip');
  expect(detectCompression(Uint8Array.from([0x1f, 0x8b]))).toBeNull();
  expect(detectCompression(Uint8Array.from([0x78, 0x9c, 0x4b, 0x04, 0x00, 0x00, 0x62, 0x00, 0x62]))).toBe(
    'zlib',
  );
  expect(detectCompression(utf8('x^2 + y^2 = 1'))).toBeNull();
});
