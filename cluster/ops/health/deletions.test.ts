import { describe, expect, it } from 'vitest';
import {
  follows,
  leads,
  type SampleMember,
  sampleMembers,
  sampleSeen,
} from '../../supervisor/testing/sample-ensemble.ts';
import { watched } from '../../supervisor/testing/watched.ts';
import { deletions } from './deletions.ts';
import { seated } from './judge.ts';
import { sceneOf } from './scene.ts';

describe('mass deletion rule', () => {
  /** By default, one znode in ten has children. */
  const holding = (znodes: number, { ephemerals = 0, parents = znodes / 10 } = {}): SampleMember => ({
    report: { ...leads.report, znodes, ephemerals, parents },
  });

  it('reports a deleted subtree until it is restored', () => {
    const gone = (afterMs: number) => [holding(afterMs < 2_000 ? 100 : 60), follows];
    expect(watched(deletions, 60_000, gone)).toEqual([{ kind: 'znodesGone', before: 100, left: 60 }]);
    const back = (afterMs: number) => [
      holding(afterMs < 2_000 ? 100 : Math.min(100, 60 + afterMs / 1_000)),
      follows,
    ];
    expect(watched(deletions, 30_000, back)).toHaveLength(1);
    expect(watched(deletions, 60_000, back)).toEqual([]);
  });

  it('keeps the finding while clients create other znodes', () => {
    const growing = (afterMs: number) => {
      const [znodes, parents] = afterMs < 2_000 ? [300, 20] : [271, 15];
      return [holding(znodes + afterMs / 200, { parents }), follows];
    };
    expect(watched(deletions, 60_000, growing)).toMatchObject([{ kind: 'znodesGone', before: 309 }]);
  });

  it('ignores a queue being drained', () => {
    const drained = (afterMs: number) => [
      holding(Math.max(20, 400 - afterMs / 50), { parents: 10 }),
      follows,
    ];
    expect(watched(deletions, 10_000, drained)).toEqual([]);
  });

  it('ignores workload cleanup', () => {
    const cleared = (clearing: boolean) => {
      const seat = seated(deletions);
      const see = (znodes: number, afterMs: number, changes = {}) => {
        const seen = sampleSeen(sampleMembers([holding(znodes), follows], afterMs), changes);
        const scene = sceneOf(seen, afterMs);
        seat.look(scene);
        return seat.reasons(scene);
      };
      see(500, 1_000);
      see(300, 2_000, { clearing });
      see(250, 2_200);
      return see(40, 4_000);
    };
    expect(cleared(true)).toEqual([]);
    expect(cleared(false)).toEqual([{ kind: 'znodesGone', before: 500, left: 40 }]);
  });

  it('ignores a leader that has not applied all entries yet', () => {
    const late = (afterMs: number) =>
      afterMs < 2_000
        ? [holding(100), follows]
        : [{ report: { ...holding(60).report, applied: 50 } }, follows];
    expect(watched(deletions, 60_000, late)).toEqual([]);
  });

  it('ignores log replay at startup', () => {
    const started = (afterMs: number) =>
      afterMs < 600
        ? [{ report: { ...holding(100).report, serving: false } }, follows]
        : [holding(60), follows];
    expect(watched(deletions, 30_000, started)).toEqual([]);
  });

  it('ignores gradual deletions and ephemeral znodes', () => {
    expect(watched(deletions, 60_000, (afterMs) => [holding(1_000 - afterMs / 400), follows])).toEqual([]);
    const leaving = (afterMs: number) => [
      afterMs < 2_000 ? holding(100, { ephemerals: 90 }) : holding(10),
      follows,
    ];
    expect(watched(deletions, 10_000, leaving)).toEqual([]);
  });
});
