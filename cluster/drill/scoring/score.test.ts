import fc from 'fast-check';
import { expect, it } from 'vitest';
import { computeScore, type ScoreInput } from './score.ts';

const ms = fc.option(fc.integer({ min: 0, max: 10_000_000 }));
const parMs = fc.integer({ min: 1, max: 600_000 });
const count = fc.integer({ min: 0, max: 200 });
const anyInput: fc.Arbitrary<ScoreInput> = fc.record({
  par: fc.record({ detectMs: parMs, locateMs: parMs, recoverMs: parMs }),
  recoverMs: ms,
  detectMs: ms,
  locateMs: ms,
  falseAlarms: count,
  wrongDiagnoses: count,
  lost: count,
  lossPenalty: fc.constantFrom(0, 15, 20),
  excessLoss: fc.option(count),
  consistency: fc.constantFrom('consistent', 'inconsistent', 'undecided', 'noHistory'),
  phantoms: count,
  isMembershipRestored: fc.boolean(),
  availability: fc.double({ min: 0, max: 1, noNaN: true }),
  unnecessaryActions: count,
  hintsTaken: fc.integer({ min: 0, max: 3 }),
  disruptedMembers: fc.integer({ min: 0, max: 7 }),
  unsafePoints: fc.integer({ min: 0, max: 100 }),
});

const perfect: ScoreInput = {
  par: { detectMs: 5_000, locateMs: 5_000, recoverMs: 20_000 },
  recoverMs: 20_000,
  detectMs: 5_000,
  locateMs: 5_000,
  falseAlarms: 0,
  wrongDiagnoses: 0,
  lost: 0,
  lossPenalty: 0,
  excessLoss: 0,
  consistency: 'consistent',
  phantoms: 0,
  isMembershipRestored: true,
  availability: 1,
  unnecessaryActions: 0,
  hintsTaken: 0,
  disruptedMembers: 0,
  unsafePoints: 0,
};

it('is an integer from 0 to 100 whose parts add up', () => {
  fc.assert(
    fc.property(anyInput, (input) => {
      const { total, parts } = computeScore(input);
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
    fc.property(anyInput, (input) => {
      const { total, cappedBy } = computeScore(input);
      const isCapped =
        (input.excessLoss ?? 0) > 0 || input.phantoms > 0 || input.consistency === 'inconsistent';
      expect(cappedBy !== null).toBe(isCapped);
      if (isCapped) expect(total).toBeLessThanOrEqual(40);
    }),
  );
});

it('never increases with a penalty, a hint or a longer recovery', () => {
  fc.assert(
    fc.property(anyInput, fc.integer({ min: 1, max: 50 }), (input, increase) => {
      const { total } = computeScore(input);
      expect(
        computeScore({ ...input, unsafePoints: input.unsafePoints + increase }).total,
      ).toBeLessThanOrEqual(total);
      expect(computeScore({ ...input, hintsTaken: input.hintsTaken + increase }).total).toBeLessThanOrEqual(
        total,
      );
      if (input.recoverMs === null) return;
      expect(
        computeScore({ ...input, recoverMs: input.recoverMs + increase * 1_000 }).total,
      ).toBeLessThanOrEqual(total);
    }),
  );
});

it('awards 100 for a run at par and subtracts unsafe-action penalties', () => {
  expect(computeScore(perfect).total).toBe(100);
  expect(computeScore({ ...perfect, unsafePoints: 16 }).total).toBe(84);
  expect(computeScore({ ...perfect, excessLoss: 1, lost: 1, unsafePoints: 10 }).total).toBe(30);
});

it('halves the recovery points at twice the par time', () => {
  const { parts } = computeScore({ ...perfect, recoverMs: 40_000 });
  expect(parts.find(({ part }) => part === 'recovery')).toMatchObject({
    points: 12.5,
    reasons: [{ why: { en: 'Recovered in 40 s; par is 20 s.' } }],
  });
});

it('applies the penalty for accepted loss only if writes were lost', () => {
  expect(computeScore({ ...perfect, lossPenalty: 15 }).total).toBe(100);
  expect(computeScore({ ...perfect, lossPenalty: 15, lost: 3 }).total).toBe(85);
  expect(computeScore({ ...perfect, lost: 3 }).total).toBe(100);
});
