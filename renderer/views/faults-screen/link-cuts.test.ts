import { describe, expect, it } from 'vitest';
import {
  cutsBetween,
  possibleLeaders,
  presetCuts,
  presetNames,
  toDirectedLinks,
  toggleCut,
} from './link-cuts.ts';

const five = { members: [1, 2, 3, 4, 5], leader: 2 } as const;

describe('link cuts', () => {
  it('toggles each direction independently', () => {
    const once = toggleCut(new Set(['1>2']), { from: 2, to: 1 });
    expect(toDirectedLinks(once)).toEqual([
      { from: 1, to: 2 },
      { from: 2, to: 1 },
    ]);
    expect(toDirectedLinks(toggleCut(once, { from: 1, to: 2 }))).toEqual([{ from: 2, to: 1 }]);
  });

  it('allows a leader only on the majority side of a partition', () => {
    const cuts = cutsBetween(
      [...five.members],
      [
        [1, 2],
        [3, 4, 5],
      ],
    );
    expect(cuts.size).toBe(12);
    expect(possibleLeaders(five.members, cuts)).toEqual([3, 4, 5]);
  });

  it.each(presetNames)('finds the possible leaders for preset %s', (name) => {
    const cuts = presetCuts(name, five);
    const leaders = possibleLeaders(five.members, cuts ?? new Set());
    expect(leaders).toEqual(
      {
        leaderAlone: [1, 3, 4, 5],
        halves: [3, 4, 5],
        ring: [1, 2, 3, 4, 5],
        leaderInbound: [1, 3, 4, 5],
        leaderOutbound: [1, 3, 4, 5],
        everyone: [],
      }[name],
    );
  });

  it('returns null for a preset that needs a leader or more members', () => {
    expect(presetCuts('leaderAlone', { members: [1, 2, 3], leader: null })).toBeNull();
    expect(presetCuts('everyone', { members: [1], leader: 1 })).toBeNull();
  });
});
