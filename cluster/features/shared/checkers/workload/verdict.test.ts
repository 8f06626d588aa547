// @module-tag slow-file
import { describe, expect, it } from 'vitest';
import { finalState, ScriptedHistory } from './testing/history.ts';
import { checkWorkload, type WorkloadEvidence } from './verdict.ts';

const totals = { acknowledged: 0, unknown: 0, refused: 0, failed: 0, reads: 0 };

function check(history: ScriptedHistory, evidence: Partial<WorkloadEvidence> = {}) {
  return checkWorkload(
    {
      history: { events: history.events, notes: [] },
      totals,
      trees: [],
      unread: [],
      unrecorded: 0,
      forgotten: [],
      permitted: [],
      ...evidence,
    },
    { monotonicMs: () => 0, budgetMs: 1_000 },
  );
}

/** A history in which /a reverts to its first value after the third operation. */
const recovered = () =>
  new ScriptedHistory()
    .create('/a', 'a1')
    .set('/a', 'a2')
    .read('/a', 'a2')
    .read('/a', 'a1')
    .create('/b', 'b1');

describe('checkWorkload', () => {
  it('includes an SVG counterexample', () => {
    const { verdict, counterExample } = check(recovered()).linearizability;
    expect(verdict).toBe('illegal');
    expect(counterExample).toMatch(/^<svg xmlns="http:\/\/www.w3.org\/2000\/svg".*<style>/);
  });

  it('checks the intervals before and after a rollback separately', () => {
    const forgotten = [{ zxid: 1, fromMs: 3.8, toMs: 3.9 }];
    const trees = [{ member: 'member 1', znodes: finalState({ '/a': 'a1', '/b': 'b1' }) }];
    const verdict = check(recovered(), { forgotten, permitted: forgotten, trees });
    expect(verdict).toMatchObject({ linearizability: { verdict: 'ok' }, lostCount: 1, lostByCut: 1 });
    expect(verdict.lost).toMatchObject([{ path: '/a', serial: 'a2', zxid: '2' }]);
    const wrongLater = recovered().read('/b', 'nonsense');
    expect(check(wrongLater, { forgotten, trees }).linearizability.verdict).toBe('illegal');
  });

  it.each([
    [3, 1, 0, ['member 1']],
    [5, 2, 0, ['member 1', 'member 2']],
    [3, 2, 1, ['member 3']],
    [2, 1, 1, undefined],
  ])(
    'among %i members, of which %i lack a write, counts %i as lost',
    (size, lacking, lostCount, diverged) => {
      const trees = Array.from({ length: size }, (_, index) => ({
        member: `member ${index + 1}`,
        znodes: finalState(index < lacking ? { '/a': 'a1' } : { '/a': 'a1', '/b': 'b1' }),
      }));
      const verdict = check(new ScriptedHistory().create('/a', 'a1').create('/b', 'b1'), { trees });
      expect([verdict.lostCount, verdict.diverged, verdict.broken.length]).toEqual([lostCount, diverged, 1]);
    },
  );

  it('infers an unreported rollback only if loss is permitted', () => {
    const history = new ScriptedHistory()
      .create('/a', 'a1')
      .create('/b', 'b1')
      .set('/a', 'a2')
      .read('/a', 'a2');
    history.elect().read('/a', 'a1').create('/c', 'c1');
    const trees = [{ member: 'member 1', znodes: finalState({ '/a': 'a1', '/c': 'c1' }) }];
    expect(check(history, { trees })).toMatchObject({
      lostCount: 2,
      linearizability: { verdict: 'illegal' },
    });
    const permitted = [{ zxid: 1, fromMs: 0, toMs: 100 }];
    expect(check(history, { trees, permitted })).toMatchObject({
      lostCount: 2,
      lostByCut: 2,
      broken: [],
      linearizability: { verdict: 'ok' },
    });
  });

  it('counts writes as unverified if they were not recorded or no member is readable', () => {
    const history = new ScriptedHistory().create('/a', 'a1').create('/b', 'b1');
    const unreadable = { totals: { ...totals, acknowledged: 2 }, unread: ['member 1: not serving'] };
    expect(check(history, unreadable)).toMatchObject({ lostCount: 0, unjudged: 2 });
    const trees = [{ member: 'member 1', znodes: finalState({ '/a': 'a1', '/b': 'b1' }) }];
    expect(check(history, { trees })).toMatchObject({ lostCount: 0, unjudged: 0 });
    expect(check(history, { trees, unrecorded: 7 })).toMatchObject({ lostCount: 0, unjudged: 7 });
  });

  it('leaves out the znodes that another client has written, and checks all others', () => {
    const history = new ScriptedHistory()
      .create('/q/item-', 'q1')
      .create('/a', 'a1')
      .read('/a', 'foreign')
      .create('/b', 'b1');
    const otherWrites = ['/note', '/q/item-0000000007', '/a'].map((path) => ({ path, session: '9' }));
    const treesWith = (znodes: Record<string, string>) =>
      ['early', 'late'].map((member) => ({ member, znodes: finalState({ '/a': member, ...znodes }) }));
    const trees = treesWith({ '/b': 'b1' });
    expect(check(history, { trees })).toMatchObject({
      lostCount: 2,
      linearizability: { verdict: 'illegal' },
    });
    expect(check(history, { trees, otherWrites })).toMatchObject({
      lostCount: 0,
      phantom: 0,
      broken: [],
      linearizability: { verdict: 'ok' },
      unjudged: 2,
      changedByOthers: { count: 2, path: '/q/item-0000000007', session: '9' },
    });
    expect(check(history, { trees: treesWith({}), otherWrites }).lost).toMatchObject([{ path: '/b' }]);
    expect(check(history, { trees, otherWrites: otherWrites.slice(0, 1) }).changedByOthers).toBeUndefined();
  });

  it('checks no total or fencing token that another client can have changed', () => {
    const observations = [
      { f: 'audited', folder: '/accounts', sum: 1, due: 2 },
      { f: 'fenced', key: '/lock', token: 2, zxid: 1 },
      { f: 'fenced', key: '/lock', token: 1, zxid: 2 },
    ] as const;
    const place = { type: 'note', process: 'client', calledAt: 0, at: 0, timeMs: 0 } as const;
    const history = { events: [], notes: observations.map((observed) => ({ ...place, observed })) };
    const brokenWith = (...paths: string[]) =>
      check(new ScriptedHistory(), { history, otherWrites: paths.map((path) => ({ path, session: '9' })) })
        .broken.length;
    expect([brokenWith('/other'), brokenWith('/lock'), brokenWith('/lock', '/accounts/a')]).toEqual([
      2, 1, 0,
    ]);
  });

  it('distinguishes unavoidable from avoidable loss', () => {
    const history = new ScriptedHistory().create('/a', 'a1').create('/b', 'b1').create('/c', 'c1');
    const trees = [{ member: 'member 1', znodes: finalState({ '/a': 'a1' }) }];
    const rollbackTo = (zxid: number) => [{ zxid, fromMs: 3.8, toMs: 3.9 }];
    expect(check(history, { forgotten: rollbackTo(1), permitted: rollbackTo(2), trees })).toMatchObject({
      lostCount: 2,
      lostByCut: 1,
    });
  });

  it('reports the data loss window and the number of members read', () => {
    const history = new ScriptedHistory().create('/a', 'a1').create('/b', 'b1').create('/c', 'c1');
    const trees = [{ member: 'member 1', znodes: finalState({ '/a': 'a1' }) }];
    const acknowledged = history.events.filter(({ type }) => type === 'ok').map(({ timeMs }) => timeMs ?? 0);
    const [first = 0, , last = 0] = acknowledged;
    expect(check(history, { trees })).toMatchObject({ lostCount: 2, lostSpanMs: last - first, read: 1 });
    expect(check(history)).toMatchObject({ lostCount: 0, lostSpanMs: 0, read: 0 });
  });

  it('reports divergence and counts a loss on any member', () => {
    const history = new ScriptedHistory().create('/a', 'a1').create('/b', 'b1');
    const trees = [
      { member: 'member 1', znodes: finalState({ '/a': 'a1', '/b': 'b1' }) },
      { member: 'member 2', znodes: finalState({ '/a': 'a1' }) },
    ];
    const verdict = check(history, { trees });
    expect(verdict).toMatchObject({ lostCount: 1, lost: [{ serial: 'b1' }] });
    expect(verdict.broken.map(String)).toEqual([
      'member 1 and member 2 have different znodes, such as /b {"serial":"b1"}',
    ]);
  });
});
