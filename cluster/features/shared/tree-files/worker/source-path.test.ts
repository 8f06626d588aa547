import { expect, it } from 'vitest';
import { resolveSourcePath } from './source-path.ts';

it('maps paths into an exported subtree and rejects paths outside it', () => {
  const part = { exportRoot: '/config' };
  expect(resolveSourcePath(part, '/config')).toEqual({ ok: true, value: '/' });
  expect(resolveSourcePath(part, '/config/a/b')).toEqual({ ok: true, value: '/a/b' });
  for (const path of ['/', '/configuration', '/other'])
    expect(resolveSourcePath(part, path)).toMatchObject({
      ok: false,
      error: { facts: { reason: 'onlyPart' } },
    });
});

it('leaves paths unchanged for a complete tree', () => {
  for (const exportRoot of [null, '/'])
    expect(resolveSourcePath({ exportRoot }, '/a')).toEqual({ ok: true, value: '/a' });
});
