import { expect, it } from 'vitest';
import { isReserved, outermost } from './roots.ts';

it('takes of nested subtrees the outermost, and leaves the store its own', () => {
  expect(outermost(['/b/c', '/b', '/a', '/bc', '/b'])).toEqual(['/a', '/b', '/bc']);
  expect(outermost(['/a', '/'])).toEqual(['/']);
  expect(['/', '/zookeeper/quota', '/zookeepers'].map(isReserved)).toEqual([true, true, false]);
});
