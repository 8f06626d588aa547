import { expect, it } from 'vitest';
import { takesBack } from '../../check/workload/cuts.ts';
import { injectedAtMs, observationWith, sampleDrill, startedWallMs } from '../testing/sample.ts';
import { permittedCuts } from './loss.ts';

it('permits losing only writes acknowledged before the injection completed', () => {
  const broken = { drill: sampleDrill, savableZxid: '100', brokenAtMs: injectedAtMs + 2_000 };
  const [cut] = permittedCuts(observationWith(), broken);
  const isExcused = (zxid: number, atMs: number) =>
    cut !== undefined &&
    takesBack(
      { ...cut, termEnds: [], zxid: Number(cut.zxid) },
      { zxid, acknowledgedAtMs: startedWallMs + atMs },
    );
  expect(isExcused(101, injectedAtMs - 1_000)).toBe(true);
  expect(isExcused(100, injectedAtMs - 1_000)).toBe(false);
  // A write between two restores.
  expect(isExcused(2 ** 33, injectedAtMs + 60_000)).toBe(false);
  expect(permittedCuts(observationWith(), { ...broken, savableZxid: null })).toEqual([]);
});

it('extends the loss window to the end of the run if the loss has a penalty', () => {
  const drill = { expectedLoss: { kind: 'backup', price: 15 } } as const;
  const seen = observationWith();
  const [cut] = permittedCuts(seen, { drill, savableZxid: '100', brokenAtMs: injectedAtMs });
  expect(cut?.toMs).toBe(seen.wallMs);
});
