import { expect, it } from 'vitest';
import { formatPartitionGroups, isCutBy, parseGroups } from './groups.ts';

const members = [1, 2, 3];

it('accepts bars, slashes, commas and spaces as separators', () => {
  expect(parseGroups('1 | 2,3', members)).toEqual({ kind: 'groups', groups: [[1], [2, 3]] });
  expect(parseGroups('1/2 3', members)).toEqual({ kind: 'groups', groups: [[1], [2, 3]] });
});

it('reports invalid, unknown and repeated members', () => {
  expect(parseGroups('1 | x', members)).toEqual({ kind: 'unreadable' });
  expect(parseGroups('1 | 4', members)).toEqual({ kind: 'unknownMember', member: 4 });
  expect(parseGroups('1 | 1', members)).toEqual({ kind: 'repeatedMember', member: 1 });
});

it('formats groups in the input syntax', () => {
  expect(formatPartitionGroups([[1], [2, 3]])).toBe('1 | 2,3');
});

it('cuts links to members outside the group', () => {
  expect(isCutBy([[1, 2]], { from: 1, to: 2 })).toBe(false);
  expect(isCutBy([[1, 2]], { from: 2, to: 3 })).toBe(true);
  expect(isCutBy([[1, 2]], { from: 3, to: 3 })).toBe(false);
});
