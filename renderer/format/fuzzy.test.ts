import { expect, it } from 'vitest';
import { fuzzyScore } from './fuzzy.ts';

const lines = ['Kill member 2', 'Restart member 2', 'Member 2', 'Take a backup', 'Backups', '备份'];

function search(query: string): readonly string[] {
  return lines
    .flatMap((line) => {
      const score = fuzzyScore(query, line);
      return score === null ? [] : [{ line, score }];
    })
    .sort((a, b) => b.score - a.score)
    .map(({ line }) => line);
}

it('matches words in any order and ranks prefixes first', () => {
  expect(search('2 kill')).toEqual(['Kill member 2']);
  expect(search('member 2')).toEqual(['Member 2', 'Kill member 2', 'Restart member 2']);
  expect(search('back')).toEqual(['Backups', 'Take a backup']);
  expect(search('备')).toEqual(['备份']);
});

it('matches initials but not scattered letters', () => {
  expect(search('km2')).toEqual(['Kill member 2']);
  expect(search('eee')).toEqual([]);
});
