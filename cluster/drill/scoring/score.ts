/**
 * Scores a run out of 100: safety 40, recovery 25, detection 15, availability 10, economy 10. A safety
 * violation caps the sum at 40, and penalties for unsafe actions are then subtracted.
 */
import type { DrillScore, ParTimes, ScorePart } from '../../api/drill-report.ts';
import type { LocalText } from '../../api/drills.ts';
import { bilingual } from '../../base/i18n/chinese.ts';
import type { DisplayText } from '../../base/i18n/message.ts';
import { reportMessages } from '../../base/i18n/messages/report.en.ts';
import type { Consistency } from './consistency.ts';

export interface ScoreInput {
  readonly par: ParTimes;
  /** From the first symptom to recovery; null if the ensemble did not recover. */
  readonly recoverMs: number | null;
  /** From the first symptom to the declaration. `locateMs` runs from there to the correct diagnosis. */
  readonly detectMs: number | null;
  readonly locateMs: number | null;
  readonly falseAlarms: number;
  readonly wrongDiagnoses: number;
  readonly lost: number;
  /** Penalty for a loss that the drill accepts but another solution avoids. */
  readonly lossPenalty: number;
  /** Writes whose loss was avoidable; null if unknown. */
  readonly excessLoss: number | null;
  readonly consistency: Consistency;
  readonly phantoms: number;
  /** The original number of voters, all healthy and with identical data. */
  readonly isMembershipRestored: boolean;
  /** Fraction of seconds with service, 0 to 1. */
  readonly availability: number;
  /** Actions beyond the number in the reference solution. */
  readonly unnecessaryActions: number;
  readonly hintsTaken: number;
  /** Number of healthy members disrupted unnecessarily. */
  readonly disruptedMembers: number;
  readonly unsafePoints: number;
}

const capPoints = 40;

interface Reason {
  readonly points: number;
  readonly of: number;
  readonly why: DisplayText;
}

export function computeScore(input: ScoreInput): DrillScore {
  const parts = [
    scoreSafety(input),
    scoreRecovery(input),
    scoreDetection(input),
    scoreAvailability(input),
    scoreEconomy(input),
  ];
  const sum = parts.reduce((subtotal, { points }) => subtotal + points, 0);
  const cappedBy = capReason(input);
  const capped = cappedBy === null ? sum : Math.min(sum, capPoints);
  const total = Math.round(Math.min(100, Math.max(0, capped - input.unsafePoints)));
  return { total, parts, cappedBy, unsafePoints: input.unsafePoints };
}

function capReason({ excessLoss, phantoms, consistency }: ScoreInput): LocalText | null {
  if (excessLoss !== null && excessLoss > 0)
    return bilingual(reportMessages.avoidableLoss({ count: excessLoss }));
  if (phantoms > 0) return bilingual(reportMessages.phantomValues({ count: phantoms }));
  return consistency === 'inconsistent' ? bilingual(reportMessages.inconsistent) : null;
}

function scoreSafety(input: ScoreInput): ScorePart {
  const { consistency, phantoms, isMembershipRestored } = input;
  const consistencyPoints = { consistent: 10, undecided: 5, noHistory: 0, inconsistent: 0 }[consistency];
  return buildPart('safety', 40, [
    scoreLoss(input),
    phantoms > 0
      ? award(0, 10, reportMessages.phantomValues({ count: phantoms }))
      : award(consistencyPoints, 10, reportMessages[consistency]),
    isMembershipRestored
      ? award(10, 10, reportMessages.membershipRestored)
      : award(0, 10, reportMessages.membershipNotRestored),
  ]);
}

function scoreLoss({ lost, lossPenalty, excessLoss }: ScoreInput): Reason {
  if (excessLoss === null) return award(0, 20, reportMessages.lossUnknown);
  if (excessLoss > 0) return award(0, 20, reportMessages.avoidableLoss({ count: excessLoss }));
  if (lost === 0) return award(20, 20, reportMessages.noLoss);
  const message = lossPenalty > 0 ? reportMessages.penalizedLoss : reportMessages.unavoidableLoss;
  return award(20 - lossPenalty, 20, message({ count: lost }));
}

function scoreRecovery({ recoverMs, par }: ScoreInput): ScorePart {
  return buildPart('recovery', 25, [
    recoverMs === null
      ? award(0, 25, reportMessages.notRecovered)
      : scoreTime(recoverMs, { of: 25, parMs: par.recoverMs }, reportMessages.recoveredIn),
  ]);
}

function scoreDetection({ detectMs, locateMs, falseAlarms, wrongDiagnoses, par }: ScoreInput): ScorePart {
  const detected =
    detectMs === null
      ? award(0, 7, reportMessages.notDeclared)
      : scoreTime(detectMs, { of: 7, parMs: par.detectMs }, reportMessages.detectedIn);
  const diagnosed =
    locateMs === null
      ? award(0, 8, reportMessages.notDiagnosed)
      : scoreTime(locateMs, { of: 8, parMs: par.locateMs }, reportMessages.diagnosedIn);
  return buildPart('detection', 15, [
    deductMistakes(detected, falseAlarms, reportMessages.withFalseAlarms),
    deductMistakes(diagnosed, wrongDiagnoses, reportMessages.withWrongDiagnoses),
  ]);
}

function scoreAvailability(input: ScoreInput): ScorePart {
  const percent = Math.floor(input.availability * 1_000) / 10;
  return buildPart('availability', 10, [
    award(10 * input.availability, 10, reportMessages.uptime({ percent })),
  ]);
}

function scoreEconomy({
  recoverMs,
  unnecessaryActions,
  hintsTaken,
  disruptedMembers,
}: ScoreInput): ScorePart {
  // Otherwise doing nothing would earn full points.
  if (recoverMs === null) return buildPart('economy', 10, [award(0, 10, reportMessages.notRecovered)]);
  return buildPart('economy', 10, [
    award(4 - unnecessaryActions, 4, reportMessages.unnecessaryActions({ count: unnecessaryActions })),
    award(3 - hintsTaken, 3, reportMessages.hintsUsed({ count: hintsTaken })),
    award(3 - disruptedMembers, 3, reportMessages.membersDisrupted({ count: disruptedMembers })),
  ]);
}

/** Full points up to the par time, then inversely proportional to the time taken. */
function scoreTime(
  elapsedMs: number,
  { of, parMs }: { readonly of: number; readonly parMs: number },
  message: typeof reportMessages.recoveredIn,
): Reason {
  const points = elapsedMs <= parMs ? of : (of * parMs) / elapsedMs;
  return award(points, of, message({ duration: formatSeconds(elapsedMs), par: formatSeconds(parMs) }));
}

function deductMistakes(
  reason: Reason,
  count: number,
  message: typeof reportMessages.withFalseAlarms,
): Reason {
  return count === 0
    ? reason
    : award(reason.points - count, reason.of, message({ result: reason.why, count }));
}

function buildPart(name: ScorePart['part'], of: number, reasons: readonly Reason[]): ScorePart {
  return {
    part: name,
    of,
    points: roundDown(reasons.reduce((sum, { points }) => sum + points, 0)),
    reasons: reasons.map((reason) => ({ ...reason, why: bilingual(reason.why) })),
  };
}

function award(points: number, of: number, why: DisplayText): Reason {
  return { points: roundDown(Math.max(0, points)), of, why };
}

/** Rounds down to a tenth, so that only a perfect result earns full points. */
function roundDown(points: number): number {
  return Math.floor(points * 10 + 1e-9) / 10;
}

function formatSeconds(ms: number): string {
  return ms < 10_000 ? `${(ms / 1_000).toFixed(1)} s` : `${Math.round(ms / 1_000)} s`;
}
