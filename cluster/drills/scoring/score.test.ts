// @module-tag sampled
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { computeScore, type ScoreInput } from './score.ts';

const ms = fc.option(fc.integer({ min: 0, max: 10_000_000 }));
const parMs = fc.integer({ min: 1, max: 600_000 });
const count = fc.oneof(fc.constant(0), fc.integer({ min: 0, max: 200 }));
const anyInput: fc.Arbitrary<ScoreInput> = fc.record({
  engine: fc.constant('raft'),
  par: fc.record({ detectMs: parMs, locateMs: parMs, recoverMs: parMs }),
  recoverMs: ms,
  detectMs: ms,
  locateMs: ms,
  hasLastingHarm: fc.boolean(),
  needlessChanges: count,
  untimedBecause: fc.option(fc.constant('Guided.')),
  isCheckIncomplete: fc.boolean(),
  isDecisionWrong: fc.boolean(),
  needlessElections: count,
  needlessExpirations: count,
  falseAlarms: count,
  alertDelayMs: fc.constant(0),
  skippedPrecautions: fc.subarray([{ kind: 'saveLastCopy' as const }, { kind: 'waitForRejoin' as const }]),
  wrongDiagnoses: count,
  setting: fc.option(fc.record({ name: fc.constant('initLimit'), isNamed: fc.boolean() })),
  repairPrice: fc.constantFrom(0, 10),
  lost: count,
  lossPenalty: fc.constantFrom(0, 15, 20),
  excessLoss: fc.option(count),
  consistency: fc.constantFrom('consistent', 'inconsistent', 'undecided', 'noHistory'),
  phantoms: count,
  isMembershipRestored: fc.boolean(),
  avoidableDowntime: count,
  requiresDiagnosis: fc.boolean(),
  hasPassed: fc.boolean(),
  unassisted: fc.boolean(),
  hasUsedDoctor: fc.boolean(),
  unnecessaryActions: count,
  unmatchedActions: fc.constant([]),
  pricedActions: fc.constant([]),
  disruptiveActions: fc.constant([]),
  hintsTaken: fc.integer({ min: 0, max: 3 }),
  disruptedMembers: fc.integer({ min: 0, max: 7 }),
  unsafePoints: fc.integer({ min: 0, max: 100 }),
});

const perfect: ScoreInput = {
  engine: 'raft',
  par: { detectMs: 5_000, locateMs: 5_000, recoverMs: 20_000 },
  recoverMs: 5_000,
  setting: null,
  repairPrice: 0,
  detectMs: 1_000,
  locateMs: 1_000,
  hasLastingHarm: false,
  needlessChanges: 0,
  untimedBecause: null,
  isCheckIncomplete: false,
  isDecisionWrong: false,
  needlessElections: 0,
  needlessExpirations: 0,
  falseAlarms: 0,
  alertDelayMs: 0,
  skippedPrecautions: [],
  wrongDiagnoses: 0,
  lost: 0,
  lossPenalty: 0,
  excessLoss: 0,
  consistency: 'consistent',
  phantoms: 0,
  isMembershipRestored: true,
  avoidableDowntime: 0,
  requiresDiagnosis: true,
  hasPassed: true,
  unassisted: false,
  hasUsedDoctor: false,
  unnecessaryActions: 0,
  unmatchedActions: [],
  pricedActions: [],
  disruptiveActions: [],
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
      expect(parts.reduce((sum, { points }) => sum + points, 0)).toBe(total);
      for (const { points, of, reasons } of parts) {
        expect((points >= 0 || of === 0) && points <= of).toBe(true);
        expect(reasons.reduce((sum, reason) => sum + reason.points, 0)).toBeCloseTo(points, 6);
        expect(reasons.reduce((sum, reason) => sum + reason.of, 0)).toBe(of);
      }
    }),
  );
});

it('gives a failed run at most 50, and a harmful run no more than any idle run', () => {
  const idle = {
    hasPassed: false,
    hasLastingHarm: false,
    unsafePoints: 0,
    hintsTaken: 0,
    hasUsedDoctor: false,
    repairPrice: 0,
  };
  const harm = fc.constantFrom(
    { unsafePoints: 1 },
    { excessLoss: 1 },
    { disruptedMembers: 1 },
    { hasLastingHarm: true },
  );
  fc.assert(
    fc.property(anyInput, anyInput, harm, (input, other, damage) => {
      expect(computeScore({ ...input, hasPassed: false }).total).toBeLessThanOrEqual(50);
      expect(computeScore({ ...input, ...damage, hasPassed: false }).total).toBeLessThanOrEqual(
        computeScore({ ...other, ...idle }).total,
      );
    }),
  );
  expect(computeScore({ ...perfect, hasPassed: false }).total).toBe(50);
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

it('charges more for help in unassisted mode', () => {
  const helped = { ...perfect, hintsTaken: 2, hasUsedDoctor: true };
  expect(
    [perfect, helped, { ...helped, unassisted: true }].map((input) => computeScore(input).total),
  ).toEqual([100, 98, 80]);
});

it('reduces the recovery points at twice the par time', () => {
  const { parts } = computeScore({ ...perfect, recoverMs: 40_000 });
  expect(parts.find(({ part }) => part === 'recovery')).toMatchObject({
    points: 11,
    reasons: [{ why: { en: 'Recovered in 40 s; par is 20 s. Full marks need 7 s or less.' } }],
  });
});

it('applies the penalty for accepted loss only if writes were lost', () => {
  expect(computeScore({ ...perfect, lossPenalty: 15 }).total).toBe(100);
  expect(computeScore({ ...perfect, lossPenalty: 15, lost: 3 }).total).toBe(85);
  expect(computeScore({ ...perfect, lost: 3 }).total).toBe(100);
});

it('gives a run that skips a precaution at most 70, with at most 10 for safety', () => {
  fc.assert(
    fc.property(anyInput, (input) => {
      const { total, parts } = computeScore({ ...input, skippedPrecautions: [{ kind: 'copyFirst' }] });
      expect(total).toBeLessThanOrEqual(70);
      expect(parts.find(({ part }) => part === 'safety')?.points).toBeLessThanOrEqual(10);
    }),
  );
});
