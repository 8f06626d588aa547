import { expect, it } from 'vitest';
import { placeIn } from './place-in.ts';

it('a part of a tree is where it was, and nothing else is in it', () => {
  const part = { partOf: '/config' };
  expect(placeIn(part, '/config')).toEqual({ ok: true, value: '/' });
  expect(placeIn(part, '/config/a/b')).toEqual({ ok: true, value: '/a/b' });
  for (const path of ['/', '/configuration', '/other'])
    expect(placeIn(part, path)).toMatchObject({ ok: false, error: { facts: { reason: 'onlyPart' } } });
});

it('a whole tree has everything where it was', () => {
  for (const partOf of [null, '/']) expect(placeIn({ partOf }, '/a')).toEqual({ ok: true, value: '/a' });
});
