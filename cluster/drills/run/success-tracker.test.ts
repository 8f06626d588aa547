import { expect, it } from 'vitest';
import type { DigestComparison } from '../digests.ts';
import { drillFile } from '../drill-file.ts';
import {
  ensembleWith,
  memberWith,
  minimalDrillFile,
  observationWith,
  reportWith,
  unsafeRestart,
} from '../testing/sample.ts';
import { SuccessTracker } from './success-tracker.ts';

it('dates the recovery from when the other checks passed, even if digests match only later', () => {
  const success = [
    { probe: 'health', tolerance: 'healthy' },
    { probe: 'digests', tolerance: 'equal' },
  ];
  const drill = drillFile.parse({ ...minimalDrillFile, success });
  const request = { run: 'T01-1', drill, seed: '1', operator: 'person', autopilot: false, holdMs: null };
  const tracker = new SuccessTracker({ request, holdMs: 1_000 });
  // The members have no applied index in common.
  const members = [31, 32, 33].map((applied, index) =>
    memberWith(index + 1, { report: reportWith(index + 1, { applied, checkpoint: null }) }),
  );
  const identities = members.map(({ id, report }) => `${id}/${report?.incarnation}`).join();
  const update = (nowMs: number, result: DigestComparison['result'] | null) => {
    const comparison = result === null ? null : { result, index: 1_000, identities };
    const observation = observationWith({ nowMs, ensemble: ensembleWith({ members }), comparison });
    return [tracker.update(observation, { variables: new Map(), injectionEndMs: 0 }), tracker.heldSinceMs];
  };
  expect(update(20_000, null)).toEqual([false, 20_000]);
  expect(update(25_000, null)).toEqual([false, 20_000]);
  expect(update(26_000, 'equal')).toEqual([true, 20_000]);
  expect(update(27_000, 'different')).toEqual([false, null]);
});

it.each([
  ['a brief interruption', { untilMs: 44_000, actions: 0 }, 20_000],
  ['a long interruption', { untilMs: 50_000, actions: 0 }, 50_000],
  ['an interruption after an action', { untilMs: 44_000, actions: 1 }, 44_000],
])(
  'restarts the hold after %s, and dates the recovery accordingly',
  (_name, { untilMs, actions }, expected) => {
    const drill = drillFile.parse({
      ...minimalDrillFile,
      success: [{ probe: 'health', tolerance: 'healthy' }],
    });
    const request = { run: 'T01-1', drill, seed: '1', operator: 'person', autopilot: false, holdMs: null };
    const tracker = new SuccessTracker({ request, holdMs: 30_000 });
    const update = (nowMs: number, level: 'healthy' | 'noQuorum') => {
      const ensemble = ensembleWith({ health: { ...ensembleWith({}).health, level } });
      const taken = Array.from({ length: nowMs > 20_000 ? actions : 0 }, () => unsafeRestart(0));
      tracker.update(observationWith({ nowMs, ensemble, actions: taken }), {
        variables: new Map(),
        injectionEndMs: 0,
      });
    };
    update(20_000, 'healthy');
    update(40_000, 'noQuorum');
    expect(tracker.recoveredAtMs).toBeNull();
    update(untilMs, 'healthy');
    expect([tracker.heldSinceMs, tracker.recoveredAtMs]).toEqual([untilMs, expected]);
  },
);

it('describes the service to the operator, and keeps the exact checks for the debrief', () => {
  const success = ['/features/eager', '/features/audit'].map((path) => ({
    probe: 'znode',
    with: { path },
    tolerance: 'off',
  }));
  const drill = drillFile.parse({ ...minimalDrillFile, success });
  const request = { run: 'T01-1', drill, seed: '1', operator: 'person', autopilot: false, holdMs: null };
  const tracker = new SuccessTracker({ request, holdMs: 1_000 });
  const znodes = new Map([['/features/eager', 'off']]);
  tracker.update(observationWith({ znodes }), { variables: new Map(), injectionEndMs: 0 });
  expect(tracker.conditions.map(({ text, isMet }) => [String(text), isMet])).toEqual([
    ['The data that applications depend on is correct', false],
  ]);
  expect(tracker.unmetChecks).toEqual([success[1]]);
});
