import { describe, expect, it } from 'vitest';
import { runHealthRule } from '#control/supervisor/testing/run-health-rule.ts';
import {
  follows,
  leads,
  type SampleMember,
  sampleMembers,
  sampleObservedState,
} from '#control/supervisor/testing/sample-ensemble.ts';
import { buildHealthContext } from './context.ts';
import { massDeletionRule } from './deletions.ts';
import { instantiateRule } from './rule.ts';

describe('mass deletion rule', () => {
  /** By default, one znode in ten has children. */
  const leaderWith = (znodes: number, { ephemerals = 0, parents = znodes / 10 } = {}): SampleMember => ({
    report: { ...leads.report, znodes, ephemerals, parents },
  });

  it('reports a deleted subtree until it is restored', () => {
    const deleted = (afterMs: number) => [leaderWith(afterMs < 2_000 ? 100 : 60), follows];
    expect(runHealthRule(massDeletionRule, 60_000, deleted)).toEqual([
      { kind: 'znodesDeleted', before: 100, left: 60 },
    ]);
    const restored = (afterMs: number) => [
      leaderWith(afterMs < 2_000 ? 100 : Math.min(100, 60 + afterMs / 1_000)),
      follows,
    ];
    expect(runHealthRule(massDeletionRule, 30_000, restored)).toHaveLength(1);
    expect(runHealthRule(massDeletionRule, 60_000, restored)).toEqual([]);
  });

  it('keeps the finding while clients create other znodes', () => {
    const growing = (afterMs: number) => {
      const [znodes, parents] = afterMs < 2_000 ? [300, 20] : [271, 15];
      return [leaderWith(znodes + afterMs / 200, { parents }), follows];
    };
    expect(runHealthRule(massDeletionRule, 60_000, growing)).toMatchObject([
      { kind: 'znodesDeleted', before: 309 },
    ]);
  });

  it('ignores a queue being drained', () => {
    const drained = (afterMs: number) => [
      leaderWith(Math.max(20, 400 - afterMs / 50), { parents: 10 }),
      follows,
    ];
    expect(runHealthRule(massDeletionRule, 10_000, drained)).toEqual([]);
  });

  it('ignores workload cleanup', () => {
    const cleared = (clearing: boolean) => {
      const rule = instantiateRule(massDeletionRule);
      const sample = (znodes: number, afterMs: number, changes = {}) => {
        const observed = sampleObservedState(sampleMembers([leaderWith(znodes), follows], afterMs), changes);
        const context = buildHealthContext(observed, afterMs);
        rule.update(context);
        return rule.reasons(context);
      };
      sample(500, 1_000);
      sample(300, 2_000, { clearing });
      sample(250, 2_200);
      return sample(40, 4_000);
    };
    expect(cleared(true)).toEqual([]);
    expect(cleared(false)).toEqual([{ kind: 'znodesDeleted', before: 500, left: 40 }]);
  });

  it('ignores a leader that has not applied all entries yet', () => {
    const lagging = (afterMs: number) =>
      afterMs < 2_000
        ? [leaderWith(100), follows]
        : [{ report: { ...leaderWith(60).report, applied: 50 } }, follows];
    expect(runHealthRule(massDeletionRule, 60_000, lagging)).toEqual([]);
  });

  it('ignores log replay at startup', () => {
    const started = (afterMs: number) =>
      afterMs < 600
        ? [{ report: { ...leaderWith(100).report, serving: false } }, follows]
        : [leaderWith(60), follows];
    expect(runHealthRule(massDeletionRule, 30_000, started)).toEqual([]);
  });

  it('ignores gradual deletions and ephemeral znodes', () => {
    expect(
      runHealthRule(massDeletionRule, 60_000, (afterMs) => [leaderWith(1_000 - afterMs / 400), follows]),
    ).toEqual([]);
    const leaving = (afterMs: number) => [
      afterMs < 2_000 ? leaderWith(100, { ephemerals: 90 }) : leaderWith(10),
      follows,
    ];
    expect(runHealthRule(massDeletionRule, 10_000, leaving)).toEqual([]);
  });
});
