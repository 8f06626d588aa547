import { describe, expect, it } from 'vitest';
import { conflictsOf, shortcutNames } from './shortcuts.ts';

describe('shortcuts', () => {
  it('have no conflicts by default', () => {
    const conflicts = shortcutNames.flatMap((name) => conflictsOf(name, {}).map((other) => [name, other]));
    expect(conflicts).toEqual([]);
  });

  it('conflict when their keys match or one is a prefix of the other', () => {
    expect(conflictsOf('everywhere.timeline', { 'everywhere.timeline': 'g o' })).toEqual(['go.overview']);
    expect(conflictsOf('everywhere.timeline', { 'everywhere.timeline': 'g' })).toContain('go.overview');
    expect(conflictsOf('everywhere.timeline', { 'everywhere.timeline': '' })).toEqual([]);
  });
});
