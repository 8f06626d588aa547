import fc from 'fast-check';
import { expect, it } from 'vitest';
import { type ScoreFacts, scoreOf } from './score.ts';

const ms = fc.option(fc.integer({ min: 0, max: 10_000_000 }));
const parMs = fc.integer({ min: 1, max: 600_000 });
const count = fc.integer({ min: 0, max: 200 });
const anyFacts: fc.Arbitrary<ScoreFacts> = fc.record({
  par: fc.record({ detectMs: parMs, locateMs: parMs, recoverMs: parMs }),
  recoverMs: ms,
  detectMs: ms,
  locateMs: ms,
  falseAlarms: count,
  wrongDiagnoses: count,
  lost: count,
  lossPrice: fc.constantFrom(0, 15, 20),
  excessLoss: fc.option(count),
  consistency: fc.constantFrom('consistent', 'inconsistent', 'undecided', 'noHistory'),
  phantoms: count,
  membershipRight: fc.boolean(),
  availability: fc.double({ min: 0, max: 1, noNaN: true }),
  needlessActions: count,
  hintsTaken: fc.integer({ min: 0, max: 3 }),
  blast: fc.integer({ min: 0, max: 7 }),
  unsafePoints: fc.integer({ min: 0, max: 100 }),
});

const perfect: ScoreFacts = {
  par: { detectMs: 5_000, locateMs: 5_000, recoverMs: 20_000 },
  recoverMs: 20_000,
  detectMs: 5_000,
  locateMs: 5_000,
  falseAlarms: 0,
  wrongDiagnoses: 0,
  lost: 0,
  lossPrice: 0,
  excessLoss: 0,
  consistency: 'consistent',
  phantoms: 0,
  membershipRight: true,
  availability: 1,
  needlessActions: 0,
  hintsTaken: 0,
  blast: 0,
  unsafePoints: 0,
};

it('is an integer from 0 to 100 whose parts add up', () => {
  fc.assert(
    fc.property(anyFacts, (facts) => {
      const { total, parts } = scoreOf(facts);
      expect(Number.isInteger(total) && total >= 0 && total <= 100).toBe(true);
      expect(parts.reduce((sum, { of }) => sum + of, 0)).toBe(100);
      for (const { points, of, reasons } of parts) {
        expect(points >= 0 && points <= of).toBe(true);
        expect(reasons.reduce((sum, reason) => sum + reason.points, 0)).toBeCloseTo(points, 6);
        expect(reasons.reduce((sum, reason) => sum + reason.of, 0)).toBe(of);
      }
    }),
  );
});

it('is capped at 40 by avoidable loss, a phantom value or an inconsistent history', () => {
  fc.assert(
    fc.property(anyFacts, (facts) => {
      const { total, cappedBy } = scoreOf(facts);
      const isGated =
        (facts.excessLoss ?? 0) > 0 || facts.phantoms > 0 || facts.consistency === 'inconsistent';
      expect(cappedBy !== null).toBe(isGated);
      if (isGated) expect(total).toBeLessThanOrEqual(40);
    }),
  );
});

it('never increases with a penalty, a hint or a longer recovery', () => {
  fc.assert(
    fc.property(anyFacts, fc.integer({ min: 1, max: 50 }), (facts, more) => {
      const { total } = scoreOf(facts);
      expect(scoreOf({ ...facts, unsafePoints: facts.unsafePoints + more }).total).toBeLessThanOrEqual(total);
      expect(scoreOf({ ...facts, hintsTaken: facts.hintsTaken + more }).total).toBeLessThanOrEqual(total);
      if (facts.recoverMs === null) return;
      expect(scoreOf({ ...facts, recoverMs: facts.recoverMs + more * 1_000 }).total).toBeLessThanOrEqual(
        total,
      );
    }),
  );
});

it('awards 100 for a run at par and subtracts unsafe-action penalties', () => {
  expect(scoreOf(perfect).total).toBe(100);
  expect(scoreOf({ ...perfect, unsafePoints: 16 }).total).toBe(84);
  expect(scoreOf({ ...perfect, excessLoss: 1, lost: 1, unsafePoints: 10 }).total).toBe(30);
});

it('halves the recovery points at twice the par time', () => {
  const { parts } = scoreOf({ ...perfect, recoverMs: 40_000 });
  expect(parts.find(({ part }) => part === 'recovery')).toMatchObject({
    points: 12.5,
    reasons: [{ why: { en: 'Recovered in 40 s; par is 20 s.' } }],
  });
});

it('applies the penalty for accepted loss only if writes were lost', () => {
  expect(scoreOf({ ...perfect, lossPrice: 15 }).total).toBe(100);
  expect(scoreOf({ ...perfect, lossPrice: 15, lost: 3 }).total).toBe(85);
  expect(scoreOf({ ...perfect, lost: 3 }).total).toBe(100);
});
