// @module-tag slow-file
import { describe, expect, it } from 'vitest';
import { checkDurability } from './durability.ts';
import type { Rollback } from './rollbacks.ts';
import { finalState, ScriptedHistory } from './testing/history.ts';
import { writesByPath } from './writes.ts';

const history = () => new ScriptedHistory();

/** Returns the lost serials and any nonzero anomaly counts. */
function check(
  { operations }: ScriptedHistory,
  found: Readonly<Record<string, string>> | null,
  rollbacks: readonly Rollback[] = [],
) {
  const result = checkDurability(
    writesByPath(operations, rollbacks),
    found === null ? null : finalState(found),
  );
  const { resurrected, phantom, duplicate } = result;
  const anomalies = Object.entries({ resurrected, phantom, duplicate }).filter(([, count]) => count > 0);
  return { lost: result.lost.map(({ serial }) => serial), ...Object.fromEntries(anomalies) };
}

describe('acknowledged writes', () => {
  it('accepts writes that are present, overwritten or deleted', () => {
    const recorded = history().create('/a', 'a1').set('/a', 'a2').create('/b', 'b1').remove('/b', 'b2');
    expect(check(recorded, { '/a': 'a2' })).toEqual({ lost: [] });
  });

  it('reports all writes as lost if the znode is missing', () => {
    expect(check(history().create('/a', 'a1').set('/a', 'a2'), {})).toEqual({ lost: ['a1', 'a2'] });
  });

  it('reports writes after the surviving value as lost', () => {
    const recorded = history().create('/a', 'a1').set('/a', 'a2').set('/a', 'a3');
    expect(check(recorded, { '/a': 'a1' })).toEqual({ lost: ['a2', 'a3'] });
  });

  it('reports a lost delete', () => {
    expect(check(history().create('/a', 'a1').remove('/a', 'a2'), { '/a': 'a1' })).toEqual({ lost: ['a2'] });
  });

  it('allows a write with an unknown outcome to overwrite them', () => {
    expect(check(history().create('/a', 'a1').set('/a', 'a2', 'info'), { '/a': 'a2' })).toEqual({
      lost: [],
      resurrected: 1,
    });
    expect(check(history().create('/a', 'a1').remove('/a', 'a2', 'info'), {})).toEqual({ lost: [] });
  });
});

describe('writes with an unknown outcome', () => {
  it('overwrites earlier writes even if an import has given it a lower zxid', () => {
    const { operations } = history()
      .create('/a', 'a1')
      .set('/a', 'a2')
      .set('/a', 'a3', 'info')
      .set('/a', 'a4');
    const imported = finalState({ '/a': 'a3' }, 0);
    const { lost } = checkDurability(writesByPath(operations, []), imported);
    expect(lost.map(({ serial }) => serial)).toEqual(['a4']);
  });

  it('does not mask the loss of a later acknowledged write', () => {
    const recorded = history().create('/a', 'a1').set('/a', 'a2', 'info').set('/a', 'a3');
    const lost = (zxid: number) =>
      checkDurability(writesByPath(recorded.operations, []), finalState({ '/a': 'a2' }, zxid)).lost;
    expect(lost(2)).toMatchObject([{ serial: 'a3', zxid: 3 }]);
    // Here the unacknowledged write was applied last.
    expect(lost(4)).toEqual([]);
  });
});

describe('final state', () => {
  it('counts a znode that no client wrote as foreign, unlike another value of a known one', () => {
    const writes = writesByPath(history().create('/a', 'a1').operations, []);
    const result = checkDurability(writes, finalState({ '/a': 'other', '/a.bak': 'a1' }));
    expect(result).toMatchObject({ phantom: 2, foreignZnodes: 1 });
  });

  it('reports values that were never sent or were rejected', () => {
    expect(check(history(), { '/a': 'a1' })).toEqual({ lost: [], phantom: 1 });
    expect(check(history().create('/a', 'a1', 'fail'), { '/a': 'a1' })).toEqual({ lost: [], phantom: 1 });
    expect(check(history().create('/a', 'a1'), { '/a': 'other' })).toEqual({ lost: ['a1'], phantom: 1 });
  });

  it('reports a duplicated sequential create', () => {
    const recorded = history().create('/orders/o-', 'a1', 'info');
    const twice = { '/orders/o-0000000001': 'a1', '/orders/o-0000000002': 'a1' };
    expect(check(recorded, twice)).toEqual({ lost: [], resurrected: 2, duplicate: 1 });
  });
});

describe('rollbacks', () => {
  /** Rolls back to zxid 2 after the fourth write. */
  const rollback: Rollback = { zxid: 2, fromMs: 4.8, toMs: 4.9 };

  it('reports rolled-back writes as lost even if they were later overwritten', () => {
    const recorded = history().create('/a', 'a1').create('/b', 'b1').set('/a', 'a2').create('/c', 'c1');
    expect(check(recorded, { '/a': 'a1', '/b': 'b1' }, [rollback])).toEqual({ lost: ['a2', 'c1'] });
    expect(check(recorded.set('/a', 'a3'), { '/a': 'a3', '/b': 'b1' }, [rollback])).toEqual({
      lost: ['a2', 'c1'],
    });
  });

  it('ignores writes that survived or had no net effect', () => {
    const recorded = history().create('/a', 'a1').create('/b', 'b1').set('/a', 'a2').set('/a', 'a3');
    expect(check(recorded, { '/a': 'a3', '/b': 'b1' }, [rollback])).toEqual({ lost: [] });
    const transient = history().create('/a', 'a1').set('/a', 'a2').create('/b', 'b1').remove('/b', 'b2');
    expect(check(transient, { '/a': 'a2' }, [rollback])).toEqual({ lost: [] });
  });

  it('also reports losses before the rollback point', () => {
    const recorded = history().create('/a', 'a1').create('/b', 'b1').set('/a', 'a2');
    expect(check(recorded, { '/a': 'a1' }, [rollback])).toEqual({ lost: ['b1', 'a2'] });
  });

  it('reports rolled-back writes when no member is readable', () => {
    const recorded = history().create('/a', 'a1').create('/b', 'b1').create('/c', 'c1');
    expect(check(recorded, null, [rollback])).toEqual({ lost: ['c1'] });
  });
});
