import { expect, it } from 'vitest';
import type { Comparison } from '../digests.ts';
import { drillFile } from '../drill-file.ts';
import { ensembleWith, memberWith, observationWith, reportWith, smallest } from '../testing/sample.ts';
import { SuccessWatch } from './success-watch.ts';

it('dates the recovery from when the other checks passed, even if digests match only later', () => {
  const success = [
    { probe: 'health', tolerance: 'healthy' },
    { probe: 'digests', tolerance: 'equal' },
  ];
  const drill = drillFile.parse({ ...smallest, success });
  const request = { run: 'T01-1', drill, seed: '1', operator: 'person', autopilot: false, holdMs: null };
  const watch = new SuccessWatch({ request, holdMs: 1_000 });
  // The members have no applied index in common.
  const members = [31, 32, 33].map((applied, at) =>
    memberWith(at + 1, { report: reportWith(at + 1, { applied, checkpoint: null }) }),
  );
  const seats = members.map(({ id, report }) => `${id}/${report?.incarnation}`).join();
  const look = (nowMs: number, found: Comparison['found'] | null) => {
    const compared = found === null ? null : { found, place: 1_000, seats };
    const seen = observationWith({ nowMs, ensemble: ensembleWith({ members }), compared });
    return [watch.look(seen, { names: new Map(), brokenAtMs: 0 }), watch.heldSinceMs];
  };
  expect(look(20_000, null)).toEqual([false, 20_000]);
  expect(look(25_000, null)).toEqual([false, 20_000]);
  expect(look(26_000, 'equal')).toEqual([true, 20_000]);
  expect(look(27_000, 'different')).toEqual([false, null]);
});
