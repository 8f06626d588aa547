import { gzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { encodeUtf8 } from '../../base/utf8.ts';
import { matcherOf, type Query } from './matcher.ts';

const query: Query = {
  ...{ text: '', where: 'anywhere', syntax: 'text', matchCase: false, kinds: [], owner: null },
};

function look(data: Uint8Array, wish: Partial<Query>) {
  const facts = { path: '/app', kind: 'persistent', owner: null, mtimeMs: 0 } as const;
  return matcherOf({ ...query, ...wish })({ ...facts, data, dataLength: data.length });
}

it('returns a match with its surrounding text', () => {
  const hit = look(encodeUtf8(`${'x'.repeat(100)}a.b${'y'.repeat(200)}`), { text: 'A.B' });
  expect(hit?.inValue).toEqual({ before: 'x'.repeat(40), found: 'a.b', after: 'y'.repeat(120) });
  expect(look(encodeUtf8('a-b'), { text: 'a.b' })).toBeNull();
  expect(look(encodeUtf8('a-b'), { text: 'a.b', syntax: 'pattern' })?.inValue?.found).toBe('a-b');
});

it('locates matches in paths and searches gzipped values', () => {
  expect(look(encodeUtf8(''), { text: 'pp' })?.inPath).toEqual({ from: 2, to: 4 });
  expect(look(gzipSync('timeout=30'), { text: 'timeout' })?.inValue?.after).toBe('=30');
});
