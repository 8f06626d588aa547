import { describe, expect, it } from 'vitest';
import type { Cut } from './cuts.ts';
import { judgeDurability } from './durability.ts';
import { holding, ScriptedHistory } from './testing/history.ts';
import { writesByPath } from './writes.ts';

const history = () => new ScriptedHistory();

/** Returns the lost serials and any nonzero anomaly counts. */
function judge(
  { operations }: ScriptedHistory,
  found: Readonly<Record<string, string>> | null,
  cuts: readonly Cut[] = [],
) {
  const judged = judgeDurability(writesByPath(operations, cuts), found === null ? null : holding(found));
  const { resurrected, phantom, duplicate } = judged;
  const odd = Object.entries({ resurrected, phantom, duplicate }).filter(([, count]) => count > 0);
  return { lost: judged.lost.map(({ serial }) => serial), ...Object.fromEntries(odd) };
}

describe('acknowledged writes', () => {
  it('accepts writes that are present, overwritten or deleted', () => {
    const told = history().create('/a', 'a1').set('/a', 'a2').create('/b', 'b1').remove('/b', 'b2');
    expect(judge(told, { '/a': 'a2' })).toEqual({ lost: [] });
  });

  it('reports all writes as lost if the znode is missing', () => {
    expect(judge(history().create('/a', 'a1').set('/a', 'a2'), {})).toEqual({ lost: ['a1', 'a2'] });
  });

  it('reports writes after the surviving value as lost', () => {
    const told = history().create('/a', 'a1').set('/a', 'a2').set('/a', 'a3');
    expect(judge(told, { '/a': 'a1' })).toEqual({ lost: ['a2', 'a3'] });
  });

  it('reports a lost delete', () => {
    expect(judge(history().create('/a', 'a1').remove('/a', 'a2'), { '/a': 'a1' })).toEqual({ lost: ['a2'] });
  });

  it('allows a write with an unknown outcome to overwrite them', () => {
    expect(judge(history().create('/a', 'a1').set('/a', 'a2', 'info'), { '/a': 'a2' })).toEqual({
      lost: [],
      resurrected: 1,
    });
    expect(judge(history().create('/a', 'a1').remove('/a', 'a2', 'info'), {})).toEqual({ lost: [] });
  });
});

describe('writes with an unknown outcome', () => {
  it('does not mask the loss of a later acknowledged write', () => {
    const told = history().create('/a', 'a1').set('/a', 'a2', 'info').set('/a', 'a3');
    const lost = (zxid: number) =>
      judgeDurability(writesByPath(told.operations, []), holding({ '/a': 'a2' }, zxid)).lost;
    expect(lost(2)).toMatchObject([{ serial: 'a3', zxid: 3 }]);
    // Here the unacknowledged write was applied last.
    expect(lost(4)).toEqual([]);
  });
});

describe('final state', () => {
  it('reports values that were never sent or were rejected', () => {
    expect(judge(history(), { '/a': 'a1' })).toEqual({ lost: [], phantom: 1 });
    expect(judge(history().create('/a', 'a1', 'fail'), { '/a': 'a1' })).toEqual({ lost: [], phantom: 1 });
    expect(judge(history().create('/a', 'a1'), { '/a': 'other' })).toEqual({ lost: ['a1'], phantom: 1 });
  });

  it('reports a duplicated sequential create', () => {
    const told = history().create('/orders/o-', 'a1', 'info');
    const twice = { '/orders/o-0000000001': 'a1', '/orders/o-0000000002': 'a1' };
    expect(judge(told, twice)).toEqual({ lost: [], resurrected: 2, duplicate: 1 });
  });
});

describe('rollbacks', () => {
  /** Rolls back to zxid 2 after the fourth write. */
  const cut: Cut = { zxid: 2, fromMs: 4.8, toMs: 4.9 };

  it('reports rolled-back writes as lost even if they were later overwritten', () => {
    const told = history().create('/a', 'a1').create('/b', 'b1').set('/a', 'a2').create('/c', 'c1');
    expect(judge(told, { '/a': 'a1', '/b': 'b1' }, [cut])).toEqual({ lost: ['a2', 'c1'] });
    expect(judge(told.set('/a', 'a3'), { '/a': 'a3', '/b': 'b1' }, [cut])).toEqual({ lost: ['a2', 'c1'] });
  });

  it('ignores writes that survived or had no net effect', () => {
    const told = history().create('/a', 'a1').create('/b', 'b1').set('/a', 'a2').set('/a', 'a3');
    expect(judge(told, { '/a': 'a3', '/b': 'b1' }, [cut])).toEqual({ lost: [] });
    const brief = history().create('/a', 'a1').set('/a', 'a2').create('/b', 'b1').remove('/b', 'b2');
    expect(judge(brief, { '/a': 'a2' }, [cut])).toEqual({ lost: [] });
  });

  it('also reports losses before the rollback point', () => {
    const told = history().create('/a', 'a1').create('/b', 'b1').set('/a', 'a2');
    expect(judge(told, { '/a': 'a1' }, [cut])).toEqual({ lost: ['b1', 'a2'] });
  });

  it('reports rolled-back writes when no member is readable', () => {
    const told = history().create('/a', 'a1').create('/b', 'b1').create('/c', 'c1');
    expect(judge(told, null, [cut])).toEqual({ lost: ['c1'] });
  });
});
