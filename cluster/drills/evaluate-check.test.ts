import { describe, expect, it } from 'vitest';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import { inEnglish } from '#base/testing/in-english.ts';
import type { Check } from './drill-steps.ts';
import { evaluateCheck, formatCheck } from './evaluate-check.ts';
import {
  ensembleWith,
  memberWith,
  observationWith,
  reportWith,
  sampleRoles,
  secondAt,
} from './testing/sample.ts';

const evaluate = (check: Omit<Check, 'with'> & { with?: Check['with'] }, observation = observationWith()) =>
  evaluateCheck({ with: {}, ...check }, observation, sampleRoles);

function lagging(member: number): EnsembleView['health'] {
  const reason = { kind: 'memberLagging', member, behind: 60, sinceMs: 0 } as const;
  return { ...ensembleWith().health, reasons: [reason] };
}

describe('evaluating a check', () => {
  it('compares with a value, a range, a choice, and the items of a list', () => {
    expect(evaluate({ probe: 'health', tolerance: 'healthy' })).toEqual({ holds: true, found: 'healthy' });
    expect(evaluate({ probe: 'healthyVoters', tolerance: { min: 4 } })).toEqual({ holds: false, found: '3' });
    expect(evaluate({ probe: 'leader', tolerance: { noneOf: [null, '$leader'] } })).toEqual({
      holds: false,
      found: '1',
    });
    expect(evaluate({ probe: 'leader', tolerance: { oneOf: ['$leader', '$other'] } }).holds).toBe(true);
    expect(evaluate({ probe: 'voters', tolerance: { includes: '$other' } })).toEqual({
      holds: true,
      found: '1, 2, 3',
    });
    expect(evaluate({ probe: 'voters', tolerance: { excludes: 4 } }).holds).toBe(true);
    expect(evaluate({ probe: 'voters', tolerance: { min: 3, max: 3 } }).holds).toBe(true);
  });

  it('fails with a reason if a variable resolves to no member', () => {
    const observation = observationWith({ ensemble: ensembleWith({ leader: null }) });
    const result = evaluate(
      { probe: 'process', with: { member: '$leaderNow' }, tolerance: 'up' },
      observation,
    );
    expect(inEnglish(result)).toMatchObject({ holds: false, found: expect.stringContaining('member') });
  });

  it('formats a check on one line', () => {
    expect(formatCheck({ probe: 'lag', with: { member: '$other' }, tolerance: { max: 5 } })).toBe(
      'lag ($other) ≤ 5',
    );
    expect(formatCheck({ probe: 'leader', with: {}, tolerance: { noneOf: [null, 2] } })).toBe(
      'leader ≠ null, 2',
    );
  });
});

describe('probes', () => {
  it('distinguish running, healthy and stalled members', () => {
    const stalled = memberWith(2, { report: reportWith(2, { applied: 40 }) });
    const ensemble = ensembleWith({
      members: [memberWith(1), stalled, memberWith(3)],
      health: lagging(2),
    });
    const observation = observationWith({ ensemble, samples: [{ atMs: 22_000, ensemble }] });
    expect(evaluate({ probe: 'process', with: { member: 2 }, tolerance: 'up' }, observation).holds).toBe(
      true,
    );
    expect(
      evaluate({ probe: 'memberHealthy', with: { member: 2 }, tolerance: false }, observation).holds,
    ).toBe(true);
    expect(evaluate({ probe: 'applying', with: { member: 2 }, tolerance: true }, observation).found).toBe(
      'false',
    );
    expect(evaluate({ probe: 'applying', with: { member: 3 }, tolerance: true }, observation).found).toBe(
      'true',
    );
    expect(evaluate({ probe: 'lag', with: { member: 2 }, tolerance: 0 }, observation).found).toBe(
      '60 entries',
    );
  });

  it('measure the service from per-second workload samples', () => {
    const seconds = Array.from({ length: 30 }, (_, index) =>
      secondAt(index, { probe: index === 24 ? 'bad' : 'good' }),
    );
    const observation = observationWith({ workload: { ...observationWith().workload, seconds } });
    expect(evaluate({ probe: 'service', tolerance: { min: 5 } }, observation)).toEqual({
      holds: true,
      found: '5 s',
    });
    expect(evaluate({ probe: 'availability', tolerance: { min: 99 } }, observation)).toEqual({
      holds: false,
      found: '90 %',
    });
    expect(evaluate({ probe: 'slowdown', tolerance: { max: 1.5 } }, observation).found).toBe('1');
  });

  it('count only sessions that expired after the injection', () => {
    const countedIn = (second: number) => {
      const seconds = [secondAt(second, { expiredSessions: 1 })];
      const observation = observationWith({ workload: { ...observationWith().workload, seconds } });
      return evaluate({ probe: 'expiredSessions', tolerance: { min: 1 } }, observation);
    };
    expect([countedIn(10), countedIn(25)]).toEqual([
      { holds: false, found: '0' },
      { holds: true, found: '1' },
    ]);
  });

  it('detect a new incarnation, equal digests and an unresponsive link', () => {
    const withDeadLink = reportWith(3, {
      links: [{ id: 1, heardMsAgo: 9_000, roundTripMs: null, losses: 0 }],
      incarnation: 'b3',
    });
    const ensemble = ensembleWith({
      members: [memberWith(1), memberWith(2), memberWith(3, { report: withDeadLink })],
    });
    const observation = observationWith({ ensemble });
    expect(evaluate({ probe: 'incarnation', with: { member: 3 }, tolerance: 'new' }, observation).holds).toBe(
      true,
    );
    expect(
      evaluate({ probe: 'incarnation', with: { member: 2 }, tolerance: 'kept' }, observation).holds,
    ).toBe(true);
    expect(evaluate({ probe: 'silentLinks', tolerance: { includes: '1>3' } }, observation).holds).toBe(true);
    expect(evaluate({ probe: 'digests', tolerance: 'equal' }, observation).found).toBe('unknown');
    const later = ensembleWith({
      members: [1, 2, 3].map((id) => memberWith(id, { report: reportWith(id, { applied: 200 }) })),
    });
    expect(
      evaluate({ probe: 'digests', tolerance: 'equal' }, observationWith({ ensemble: later })).found,
    ).toBe('equal');
  });

  it('fail if the znode could not be read', () => {
    const gone = { probe: 'znode', with: { path: '/config' }, tolerance: null };
    const same = { probe: 'subtree', with: { path: '/config' }, tolerance: 'same' };
    expect(inEnglish(evaluate(gone))).toEqual({ holds: false, found: 'no value (read failed)' });
    expect(inEnglish(evaluate(same))).toEqual({ holds: false, found: 'no value (read failed)' });
    const read = observationWith({
      znodes: new Map([['/config', null]]),
      subtrees: new Map([['/config', 'same']]),
    });
    expect([evaluate(gone, read).holds, evaluate(same, read).holds]).toEqual([true, true]);
  });
});
