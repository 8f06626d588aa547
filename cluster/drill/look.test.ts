import { describe, expect, it } from 'vitest';
import type { EnsembleView } from '../api/ensemble.ts';
import { inEnglish } from '../base/testing/in-english.ts';
import type { Check } from './drill-steps.ts';
import { checkText, look } from './look.ts';
import {
  ensembleWith,
  memberWith,
  observationWith,
  reportWith,
  sampleCast,
  secondAt,
} from './testing/sample.ts';

const see = (check: Omit<Check, 'with'> & { with?: Check['with'] }, observation = observationWith()) =>
  look({ with: {}, ...check }, observation, sampleCast);

function lagging(member: number): EnsembleView['health'] {
  const reason = { kind: 'memberLagging', member, behind: 60, sinceMs: 0 } as const;
  return { ...ensembleWith().health, reasons: [reason] };
}

describe('evaluating a check', () => {
  it('compares with a value, a range, a choice, and the items of a list', () => {
    expect(see({ probe: 'health', tolerance: 'healthy' })).toEqual({ holds: true, found: 'healthy' });
    expect(see({ probe: 'working', tolerance: { min: 4 } })).toEqual({ holds: false, found: '3' });
    expect(see({ probe: 'leader', tolerance: { noneOf: [null, '$leader'] } })).toEqual({
      holds: false,
      found: '1',
    });
    expect(see({ probe: 'leader', tolerance: { oneOf: ['$leader', '$other'] } }).holds).toBe(true);
    expect(see({ probe: 'voters', tolerance: { includes: '$other' } })).toEqual({
      holds: true,
      found: '1, 2, 3',
    });
    expect(see({ probe: 'voters', tolerance: { excludes: 4 } }).holds).toBe(true);
    expect(see({ probe: 'voters', tolerance: { min: 3, max: 3 } }).holds).toBe(true);
  });

  it('fails with a reason if a variable resolves to no member', () => {
    const observation = observationWith({ ensemble: ensembleWith({ leader: null }) });
    const found = see({ probe: 'process', with: { member: '$leaderNow' }, tolerance: 'up' }, observation);
    expect(inEnglish(found)).toMatchObject({ holds: false, found: expect.stringContaining('member') });
  });

  it('formats a check on one line', () => {
    expect(checkText({ probe: 'lag', with: { member: '$other' }, tolerance: { max: 5 } })).toBe(
      'lag ($other) ≤ 5',
    );
    expect(checkText({ probe: 'leader', with: {}, tolerance: { noneOf: [null, 2] } })).toBe(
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
    const observation = observationWith({ ensemble, looks: [{ atMs: 22_000, ensemble }] });
    expect(see({ probe: 'process', with: { member: 2 }, tolerance: 'up' }, observation).holds).toBe(true);
    expect(see({ probe: 'works', with: { member: 2 }, tolerance: false }, observation).holds).toBe(true);
    expect(see({ probe: 'applies', with: { member: 2 }, tolerance: true }, observation).found).toBe('false');
    expect(see({ probe: 'applies', with: { member: 3 }, tolerance: true }, observation).found).toBe('true');
    expect(see({ probe: 'lag', with: { member: 2 }, tolerance: 0 }, observation).found).toBe('60 entries');
  });

  it('measure the service from per-second workload samples', () => {
    const seconds = Array.from({ length: 30 }, (_, at) =>
      secondAt(at, { probe: at === 24 ? 'bad' : 'good' }),
    );
    const observation = observationWith({ workload: { ...observationWith().workload, seconds } });
    expect(see({ probe: 'service', tolerance: { min: 5 } }, observation)).toEqual({
      holds: true,
      found: '5 s',
    });
    expect(see({ probe: 'availability', tolerance: { min: 99 } }, observation)).toEqual({
      holds: false,
      found: '90 %',
    });
    expect(see({ probe: 'slowdown', tolerance: { max: 1.5 } }, observation).found).toBe('1');
  });

  it('count only sessions that expired after the injection', () => {
    const countedIn = (second: number) => {
      const seconds = [secondAt(second, { expiredSessions: 1 })];
      const observation = observationWith({ workload: { ...observationWith().workload, seconds } });
      return see({ probe: 'expiredSessions', tolerance: { min: 1 } }, observation);
    };
    expect([countedIn(10), countedIn(25)]).toEqual([
      { holds: false, found: '0' },
      { holds: true, found: '1' },
    ]);
  });

  it('detect a new incarnation, equal digests and an unresponsive link', () => {
    const quiet = reportWith(3, {
      links: [{ id: 1, heardMsAgo: 9_000, roundTripMs: null, losses: 0 }],
      incarnation: 'b3',
    });
    const ensemble = ensembleWith({
      members: [memberWith(1), memberWith(2), memberWith(3, { report: quiet })],
    });
    const observation = observationWith({ ensemble });
    expect(see({ probe: 'incarnation', with: { member: 3 }, tolerance: 'new' }, observation).holds).toBe(
      true,
    );
    expect(see({ probe: 'incarnation', with: { member: 2 }, tolerance: 'kept' }, observation).holds).toBe(
      true,
    );
    expect(see({ probe: 'silentLinks', tolerance: { includes: '1>3' } }, observation).holds).toBe(true);
    expect(see({ probe: 'digests', tolerance: 'equal' }, observation).found).toBe('unknown');
    const later = ensembleWith({
      members: [1, 2, 3].map((id) => memberWith(id, { report: reportWith(id, { applied: 200 }) })),
    });
    expect(see({ probe: 'digests', tolerance: 'equal' }, observationWith({ ensemble: later })).found).toBe(
      'equal',
    );
  });

  it('fail if the znode could not be read', () => {
    const gone = { probe: 'znode', with: { path: '/config' }, tolerance: null };
    const same = { probe: 'subtree', with: { path: '/config' }, tolerance: 'same' };
    expect(inEnglish(see(gone))).toEqual({ holds: false, found: 'no value (read failed)' });
    expect(inEnglish(see(same))).toEqual({ holds: false, found: 'no value (read failed)' });
    const read = observationWith({
      znodes: new Map([['/config', null]]),
      subtrees: new Map([['/config', { now: 'a', before: 'a' }]]),
    });
    expect([see(gone, read).holds, see(same, read).holds]).toEqual([true, true]);
  });
});
