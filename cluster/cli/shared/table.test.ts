import { expect, it } from 'vitest';
import { table } from './table.ts';

it('aligns CJK cells by display width', () => {
  const rows = [
    ['path', 'size'],
    ['/配置中心', '1'],
    ['/app', '2'],
  ];
  expect(table(rows).split('\n')).toEqual(['path       size', '/配置中心  1', '/app       2']);
});
