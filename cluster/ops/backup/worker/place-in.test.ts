import { expect, it } from 'vitest';
import { placeIn } from './place-in.ts';

it('maps paths into an exported subtree and rejects paths outside it', () => {
  const part = { partOf: '/config' };
  expect(placeIn(part, '/config')).toEqual({ ok: true, value: '/' });
  expect(placeIn(part, '/config/a/b')).toEqual({ ok: true, value: '/a/b' });
  for (const path of ['/', '/configuration', '/other'])
    expect(placeIn(part, path)).toMatchObject({ ok: false, error: { facts: { reason: 'onlyPart' } } });
});

it('leaves paths unchanged for a complete tree', () => {
  for (const partOf of [null, '/']) expect(placeIn({ partOf }, '/a')).toEqual({ ok: true, value: '/a' });
});
