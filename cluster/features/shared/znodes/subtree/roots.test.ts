import { expect, it } from 'vitest';
import { outermost } from './roots.ts';

it('drops nested paths', () => {
  expect(outermost(['/b/c', '/b', '/a', '/bc', '/b'])).toEqual(['/a', '/b', '/bc']);
  expect(outermost(['/a', '/'])).toEqual(['/']);
});
