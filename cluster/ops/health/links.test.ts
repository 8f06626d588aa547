import { describe, expect, it } from 'vitest';
import type { HealthReason } from '../../api/health.ts';
import {
  type SampleMember,
  sampleMembers,
  sampleNowMs,
  sampleSeen,
} from '../../supervisor/testing/sample-ensemble.ts';
import { links } from './links.ts';
import { sceneOf } from './scene.ts';

/** Members of which `deaf` says who has not heard whom, as `2<1`, for so long. */
function hearing(
  count: number,
  deaf: readonly string[],
  change: (id: number) => SampleMember['report'] = () => ({}),
): readonly HealthReason[] {
  const ids = Array.from({ length: count }, (_, at) => at + 1);
  const members = ids.map((id) => ({
    report: {
      role: id === 1 ? ('leader' as const) : ('follower' as const),
      links: ids
        .filter((other) => other !== id)
        .map((other) => ({
          id: other,
          heardMsAgo: deaf.includes(`${id}<${other}`) ? 3_000 : 40,
          roundTripMs: 0.5,
          losses: 0,
        })),
      ...change(id),
    },
  }));
  return links.reasons(sceneOf(sampleSeen(sampleMembers(members)), sampleNowMs));
}

describe('links', () => {
  it('that carry are no trouble', () => {
    expect(hearing(5, [])).toEqual([]);
  });

  it('that carry one way are told with their direction', () => {
    expect(hearing(3, ['3<1'])).toEqual([{ kind: 'linkCut', from: 1, to: 3, silentMs: 3_000 }]);
  });

  it('that carry nothing between two who both hear a third are dead', () => {
    expect(hearing(3, ['3<1', '1<3'])).toEqual([{ kind: 'linkDead', members: [1, 3], silentMs: 3_000 }]);
  });

  it('are a partition when whole groups hear nothing of each other', () => {
    const across = [1, 2].flatMap((a) => [3, 4, 5].flatMap((b) => [`${a}<${b}`, `${b}<${a}`]));
    expect(hearing(5, across)).toEqual([
      {
        kind: 'partitioned',
        groups: [
          [1, 2],
          [3, 4, 5],
        ],
      },
    ]);
  });

  it('say nothing of who started just now, or was held up itself', () => {
    expect(hearing(3, ['3<1'], (id) => (id === 1 ? { uptimeMs: 900 } : {}))).toEqual([]);
    expect(hearing(3, ['3<1'], (id) => (id === 3 ? { loopLagMs: 2_900 } : {}))).toEqual([]);
  });

  it('never heard on are cut as well', () => {
    const silent = { links: [{ id: 1, heardMsAgo: null, roundTripMs: null, losses: 0 }] };
    expect(hearing(2, [], (id) => (id === 2 ? silent : {}))).toMatchObject([
      { kind: 'linkCut', from: 1, to: 2 },
    ]);
  });

  it('that take much longer than the fastest are slow', () => {
    const far = {
      links: [1, 2].map((id) => ({ id, heardMsAgo: 40, roundTripMs: id === 1 ? 210 : 0.5, losses: 0 })),
    };
    expect(hearing(3, [], (id) => (id === 3 ? far : {}))).toEqual([
      { kind: 'linkSlow', members: [1, 3], roundTripMs: 210, fastestMs: 0.5 },
    ]);
  });

  it('that lose messages again and again are told', () => {
    const losing = (losses: number) => ({ links: [{ id: 1, heardMsAgo: 40, roundTripMs: 0.5, losses }] });
    expect(hearing(2, [], (id) => (id === 2 ? losing(5) : {}))).toEqual([
      { kind: 'linkLossy', members: [1, 2], losses: 5 },
    ]);
    expect(hearing(2, [], (id) => (id === 2 ? losing(2) : {}))).toEqual([]);
  });

  it('that are all slow, or the only one, are slow by themselves', () => {
    const taking = (roundTripMs: number, count: number) =>
      hearing(count, [], (self) => ({
        links: [1, 2, 3]
          .filter((id) => id !== self)
          .map((id) => ({ id, heardMsAgo: 40, roundTripMs, losses: 0 })),
      }));
    expect(taking(400, 3)).toHaveLength(3);
    expect(taking(400, 2)).toMatchObject([{ kind: 'linkSlow', members: [1, 2], roundTripMs: 400 }]);
    expect(taking(200, 3)).toEqual([]);
  });
});
