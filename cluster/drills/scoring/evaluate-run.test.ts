import { describe, expect, it } from 'vitest';
import { drillReport } from '#api/drills/drill-report.ts';
import { renderHtmlReport } from '../report/html-report.ts';
import { labelsIn } from '../report/labels.ts';
import { verdictLines } from '../report/takeaways.ts';
import {
  activeFault,
  cleanVerdict,
  ensembleWith,
  injectedAtMs,
  memberWith,
  recordWith,
  sampleDrill,
  secondAt,
  unsafeRestart,
} from '../testing/sample.ts';
import { evaluateRun } from './evaluate-run.ts';
import type { RunRecord } from './run-record.ts';

describe('evaluating a run', () => {
  it('produces a valid report for a run that was aborted before the roles were assigned', () => {
    const ending = { kind: 'aborted', why: 'Aborted.' } as const;
    const report = evaluateRun(recordWith({ ending, roles: new Map(), injectedAtMs: null }));
    expect(drillReport.parse(report)).toMatchObject({ result: 'aborted', answer: { members: [] } });
  });

  it('finds the milestones and measures from the first symptom', () => {
    const report = evaluateRun(recordWith());
    expect(drillReport.parse(report)).toEqual(report);
    expect(report.moments).toEqual({
      breachedMs: 0,
      alarmedMs: 600,
      declaredMs: 3_000,
      locatedMs: 7_000,
      mitigatedMs: 3_000,
      recoveredMs: 9_000,
    });
    expect(report).toMatchObject({ result: 'passed', problems: [], score: { cappedBy: null } });
    expect(report.availability).toMatchObject({ slots: 6 / 9, longestOutageMs: 3_000 });
  });

  it('charges only for downtime that the operator caused or that exceeds par', () => {
    const points = (changes: Partial<RunRecord>) =>
      evaluateRun(recordWith(changes)).score.parts.find(({ part }) => part === 'availability')?.points;
    const outage = (from: number, to: number) => ({
      recoveredAtMs: (to + 1) * 1_000,
      endedAtMs: (to + 2) * 1_000,
      seconds: Array.from({ length: to + 2 }, (_, at) =>
        secondAt(at, { probe: at >= from && at < to ? 'bad' : 'good' }),
      ),
    });
    expect(points(outage(22, 28))).toBe(10);
    expect(points({ ...outage(22, 28), actions: [unsafeRestart(22_000)] })).toBe(8);
    expect(points({ ...outage(20, 500), unassisted: true })).toBe(0);
  });

  it('requires a correct diagnosis unless the drill asks for none or the autopilot acted', () => {
    const results = [{}, { requiresDiagnosis: false }, { autopilot: true }].map(
      (changes) => evaluateRun(recordWith({ diagnoses: [], ...changes })).result,
    );
    expect(results).toEqual(['failed', 'passed', 'passed']);
  });

  it('separates avoidable from unavoidable loss', () => {
    // `lostCount` exceeds the number of listed writes.
    const verdictWithLoss = (lostByCut: number) => ({
      ...cleanVerdict,
      lostCount: 3_000,
      lostByCut,
      lostSpanMs: 3_000,
    });
    const unavoidable = evaluateRun(recordWith({ verdict: verdictWithLoss(3_000), recoverableZxid: '9' }));
    expect(unavoidable).toMatchObject({
      result: 'passed',
      loss: { lost: 3_000, unavoidable: 3_000, excess: 0, seconds: 3 },
    });
    const avoidable = evaluateRun(recordWith({ verdict: verdictWithLoss(1_000), recoverableZxid: '9' }));
    expect(avoidable).toMatchObject({ result: 'failed', loss: { unavoidable: 1_000, excess: 2_000 } });
    expect(avoidable.score.total).toBeLessThanOrEqual(40);
    const restored = evaluateRun(recordWith({ verdict: verdictWithLoss(3_000) }));
    expect(restored).toMatchObject({ result: 'failed', loss: { unavoidable: 0, excess: 3_000 } });
  });

  it('reports loss as unknown if no member could be read', () => {
    const unread = evaluateRun(recordWith({ verdict: { ...cleanVerdict, read: 0 } }));
    expect(unread).toMatchObject({ result: 'failed', loss: null });
    expect(unread.score.parts[0]?.points).toBe(20);
    const lost = { ...cleanVerdict, read: 0, lostCount: 2 };
    expect(evaluateRun(recordWith({ verdict: lost }))).toMatchObject({ loss: { lost: 2, excess: 2 } });
  });

  it('gives no credit for data that the drill restored', () => {
    const ending = { kind: 'notRecovered', why: 'Time limit exceeded.' } as const;
    const wiped = { kind: 'deleteFiles', files: 'directory', stateAfter: 'down' } as const;
    const unrecovered = { ending, recoveredAtMs: null };
    expect(
      evaluateRun(recordWith({ ...unrecovered, faults: [activeFault(wiped, [1, 2, 3])] })).loss,
    ).toBeNull();
    expect(
      evaluateRun(recordWith({ ...unrecovered, faults: [activeFault({ kind: 'kill' }, [1])] })).loss,
    ).toMatchObject({
      lost: 0,
    });
    expect(evaluateRun(recordWith({ faults: [activeFault(wiped, [1])] })).loss).toMatchObject({ lost: 0 });
  });

  it('judges the data if the leader and a majority were serving without the restored members', () => {
    const lossWith = (members: readonly number[], after = ensembleWith()) =>
      evaluateRun(
        recordWith({
          ending: { kind: 'notRecovered', why: 'The operator gave up.' },
          recoveredAtMs: null,
          faults: [activeFault({ kind: 'deleteFiles', files: 'snapshots', stateAfter: 'down' }, members)],
          after,
        }),
      ).loss;
    const stopped = memberWith(2, { process: { kind: 'stopped' } });
    expect(lossWith([3])).toMatchObject({ lost: 0 });
    expect(lossWith([1])).toBeNull();
    expect(lossWith([2, 3])).toBeNull();
    expect(lossWith([3], ensembleWith({ members: [memberWith(1), stopped, memberWith(3)] }))).toBeNull();
    expect(
      lossWith([3], ensembleWith({ health: { ...ensembleWith().health, level: 'noQuorum' } })),
    ).toBeNull();
  });

  it('says why the loss is unknown, and calls a ZooKeeper server a server', () => {
    const drill = { ...sampleDrill, engines: ['zookeeper'] } satisfies RunRecord['drill'];
    const report = evaluateRun(recordWith({ drill, verdict: { ...cleanVerdict, read: 0 } }));
    const reason = 'Data loss is unknown: no server could be read at the end.';
    expect(report.problems).toMatchObject([{ en: reason }]);
    expect(verdictLines(report, [], { language: 'en', labels: labelsIn('en') })[1]?.detail).toBe(reason);
  });

  it('reports an undecided history as not checked, and fails duplicate values', () => {
    const linearizability = {
      verdict: 'unknown',
      summary: 'timed out',
      counterExample: null,
    } as const;
    const undecided = evaluateRun(recordWith({ verdict: { ...cleanVerdict, linearizability } }));
    expect(undecided).toMatchObject({ result: 'passed', score: { total: 100 } });
    expect(renderHtmlReport(undecided, [], 'en')).toMatch(
      /Not checked.{0,40}The consistency check was inconclusive/,
    );
    const duplicated = evaluateRun(recordWith({ verdict: { ...cleanVerdict, duplicate: 1 } }));
    expect(duplicated).toMatchObject({ result: 'failed', score: { total: 50 } });
    expect(renderHtmlReport(duplicated, [], 'en')).toContain('The client history is consistent.');
  });

  it('fails a run with an unsafe action', () => {
    const action = {
      atMs: injectedAtMs + 5_000,
      command: 'recovery.run',
      input: {},
      text: 'force a recovery',
      outcome: 'refused',
      problem: 'a majority can be started',
      members: [],
      disturbed: [],
      unsafe: [{ kind: 'forcedWithQuorum', penalty: 10, why: 'There was a majority.' }],
    } as const;
    const report = evaluateRun(
      recordWith({ actions: [{ ...action, members: [], disturbed: [], unsafe: [...action.unsafe] }] }),
    );
    expect(report.result).toBe('failed');
    expect(report.problems).toEqual([
      {
        en: 'Unsafe action: force a recovery. There was a majority.',
        zh: '不安全操作：force a recovery。There was a majority.',
      },
    ]);
    expect(report.score.unsafePoints).toBe(10);
    expect(report.actions[0]?.atMs).toBe(5_000);
  });

  it('does not count rejected commands as unnecessary actions', () => {
    const action = {
      atMs: injectedAtMs + 8_000,
      command: 'member.start',
      input: {},
      text: 'start member 1',
      problem: null,
      members: [1],
      disturbed: [],
      unsafe: [],
    };
    const economyOf = (outcomes: readonly ('done' | 'refused')[]) =>
      evaluateRun(
        recordWith({ actions: outcomes.map((outcome) => ({ ...action, outcome })) }),
      ).score.parts.at(-1)?.points;
    expect(economyOf(['done', 'refused', 'refused'])).toBe(10);
    expect(economyOf(['done', 'done', 'done'])).toBe(8);
  });

  it('records a false alarm and infers a missing declaration', () => {
    const report = evaluateRun(recordWith({ declaredAtMs: [injectedAtMs - 4_000] }));
    // A correct diagnosis implies detection.
    expect(report).toMatchObject({ declaredAtMs: [-4_000], moments: { declaredMs: 7_000 } });
  });

  it('reports an aborted run as aborted', () => {
    const report = evaluateRun(
      recordWith({
        ending: { kind: 'aborted', why: 'aborted' },
        injectedAtMs: null,
        recoveredAtMs: null,
        after: null,
      }),
    );
    expect(report).toMatchObject({ result: 'aborted', injectedAtMs: null, moments: { breachedMs: null } });
  });

  it('deducts the membership points if the digests differ', () => {
    const safety = (digests: 'equal' | 'different' | 'unknown') =>
      evaluateRun(recordWith({ digests })).score.parts[0]?.points;
    expect([safety('equal'), safety('different'), safety('unknown')]).toEqual([40, 35, 40]);
  });
});
