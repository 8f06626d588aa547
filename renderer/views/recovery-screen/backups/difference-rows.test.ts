import { expect, it } from 'vitest';
import { differenceRows } from './difference-rows.ts';

const listed = [
  { path: '/config/b', what: 'removed' },
  { path: '/config', what: 'changed' },
  { path: '/config/a/deep', what: 'added' },
] as const;

const lines = (collapsed: readonly string[] = []) =>
  differenceRows([...listed], new Set(collapsed)).map(
    ({ path, level, what, expanded }) => `${level} ${path} ${what} ${expanded}`,
  );

it('lists differences in tree order, including unchanged ancestors', () => {
  expect(lines()).toEqual([
    '1 / null true',
    '2 /config changed true',
    '3 /config/a null true',
    '4 /config/a/deep added null',
    '3 /config/b removed null',
  ]);
});

it('hides descendants of a collapsed row and returns no rows for identical trees', () => {
  expect(lines(['/config'])).toEqual(['1 / null true', '2 /config changed false']);
  expect(differenceRows([], new Set())).toEqual([]);
});
