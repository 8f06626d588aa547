import { describe, expect, it } from 'vitest';
import type { HealthReason } from '#api/findings/health.ts';
import {
  type SampleMember,
  sampleMembers,
  sampleNowMs,
  sampleObservedState,
} from '#control/supervisor/testing/sample-ensemble.ts';
import { buildHealthContext } from './context.ts';
import { linkRule } from './links.ts';

/** Runs the link rule. `2<1` in `cuts` means that member 2 has received nothing from member 1 for 3 s. */
function linkFindings(
  count: number,
  cuts: readonly string[],
  overrides: (id: number) => SampleMember['report'] = () => ({}),
): readonly HealthReason[] {
  const ids = Array.from({ length: count }, (_, index) => index + 1);
  const members = ids.map((id) => ({
    report: {
      role: id === 1 ? ('leader' as const) : ('follower' as const),
      links: ids
        .filter((other) => other !== id)
        .map((other) => ({
          id: other,
          heardMsAgo: cuts.includes(`${id}<${other}`) ? 3_000 : 40,
          roundTripMs: 0.5,
          losses: 0,
        })),
      ...overrides(id),
    },
  }));
  return linkRule.reasons(buildHealthContext(sampleObservedState(sampleMembers(members)), sampleNowMs));
}

describe('link rule', () => {
  it('reports nothing for healthy links', () => {
    expect(linkFindings(5, [])).toEqual([]);
  });

  it('reports a one-way cut with its direction', () => {
    expect(linkFindings(3, ['3<1'])).toEqual([{ kind: 'linkCut', from: 1, to: 3, silentMs: 3_000 }]);
  });

  it('reports a dead link if both ends still reach a third member', () => {
    expect(linkFindings(3, ['3<1', '1<3'])).toEqual([{ kind: 'linkDown', members: [1, 3], silentMs: 3_000 }]);
  });

  it('reports a partition if groups are fully disconnected', () => {
    const across = [1, 2].flatMap((a) => [3, 4, 5].flatMap((b) => [`${a}<${b}`, `${b}<${a}`]));
    expect(linkFindings(5, across)).toEqual([
      {
        kind: 'partitioned',
        groups: [
          [1, 2],
          [3, 4, 5],
        ],
      },
    ]);
  });

  it('ignores members that just started or have event loop lag', () => {
    expect(linkFindings(3, ['3<1'], (id) => (id === 1 ? { uptimeMs: 900 } : {}))).toEqual([]);
    expect(linkFindings(3, ['3<1'], (id) => (id === 3 ? { loopLagMs: 2_900 } : {}))).toEqual([]);
  });

  it('treats a link that never delivered a message as cut', () => {
    const silent = { links: [{ id: 1, heardMsAgo: null, roundTripMs: null, losses: 0 }] };
    expect(linkFindings(2, [], (id) => (id === 2 ? silent : {}))).toMatchObject([
      { kind: 'linkCut', from: 1, to: 2 },
    ]);
  });

  it('reports a link that is much slower than the fastest', () => {
    const slow = {
      links: [1, 2].map((id) => ({ id, heardMsAgo: 40, roundTripMs: id === 1 ? 210 : 0.5, losses: 0 })),
    };
    expect(linkFindings(3, [], (id) => (id === 3 ? slow : {}))).toEqual([
      { kind: 'linkSlow', members: [1, 3], roundTripMs: 210, fastestMs: 0.5 },
    ]);
  });

  it('reports repeated message loss', () => {
    const withLosses = (losses: number) => ({ links: [{ id: 1, heardMsAgo: 40, roundTripMs: 0.5, losses }] });
    expect(linkFindings(2, [], (id) => (id === 2 ? withLosses(5) : {}))).toEqual([
      { kind: 'linkLossy', members: [1, 2], losses: 5 },
    ]);
    expect(linkFindings(2, [], (id) => (id === 2 ? withLosses(2) : {}))).toEqual([]);
  });

  it('uses an absolute limit if there is no faster link', () => {
    const withRoundTrip = (roundTripMs: number, count: number) =>
      linkFindings(count, [], (self) => ({
        links: [1, 2, 3]
          .filter((id) => id !== self)
          .map((id) => ({ id, heardMsAgo: 40, roundTripMs, losses: 0 })),
      }));
    expect(withRoundTrip(400, 3)).toHaveLength(3);
    expect(withRoundTrip(400, 2)).toMatchObject([{ kind: 'linkSlow', members: [1, 2], roundTripMs: 400 }]);
    expect(withRoundTrip(200, 3)).toEqual([]);
  });
});
