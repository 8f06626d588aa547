/**
 * Scores a run out of 100: safety 40, recovery 25, detection 15, availability 10, economy 10. A safety
 * violation caps the sum at 40, and penalties for unsafe actions are then subtracted.
 */
import type { DrillScore, Pars, ScorePart } from '../../api/drill-report.ts';
import type { LocalText } from '../../api/drills.ts';
import { bilingual } from '../../base/i18n/chinese.ts';
import type { DisplayText } from '../../base/i18n/message.ts';
import { reportMessages } from '../../base/i18n/messages/report.en.ts';
import type { Consistency } from './consistency.ts';

export interface ScoreFacts {
  readonly par: Pars;
  /** From the first symptom to recovery; null if the ensemble did not recover. */
  readonly recoverMs: number | null;
  /** From the first symptom to the declaration. `locateMs` runs from there to the correct diagnosis. */
  readonly detectMs: number | null;
  readonly locateMs: number | null;
  readonly falseAlarms: number;
  readonly wrongDiagnoses: number;
  readonly lost: number;
  /** Penalty for a loss that the drill accepts but another solution avoids. */
  readonly lossPrice: number;
  /** Writes whose loss was avoidable; null if unknown. */
  readonly excessLoss: number | null;
  readonly consistency: Consistency;
  readonly phantoms: number;
  /** The original number of voters, all healthy and with identical data. */
  readonly membershipRight: boolean;
  /** Fraction of seconds with service, 0 to 1. */
  readonly availability: number;
  /** Actions beyond the number in the reference solution. */
  readonly needlessActions: number;
  readonly hintsTaken: number;
  /** Number of healthy members disrupted unnecessarily. */
  readonly blast: number;
  readonly unsafePoints: number;
}

const capPoints = 40;

interface Reason {
  readonly points: number;
  readonly of: number;
  readonly why: DisplayText;
}

export function scoreOf(facts: ScoreFacts): DrillScore {
  const parts = [safety(facts), recovery(facts), detection(facts), availability(facts), economy(facts)];
  const sum = parts.reduce((all, { points }) => all + points, 0);
  const cappedBy = capReason(facts);
  const capped = cappedBy === null ? sum : Math.min(sum, capPoints);
  const total = Math.round(Math.min(100, Math.max(0, capped - facts.unsafePoints)));
  return { total, parts, cappedBy, unsafePoints: facts.unsafePoints };
}

function capReason({ excessLoss, phantoms, consistency }: ScoreFacts): LocalText | null {
  if (excessLoss !== null && excessLoss > 0)
    return bilingual(reportMessages.avoidableLoss({ count: excessLoss }));
  if (phantoms > 0) return bilingual(reportMessages.phantomValues({ count: phantoms }));
  return consistency === 'inconsistent' ? bilingual(reportMessages.inconsistent) : null;
}

function safety(facts: ScoreFacts): ScorePart {
  const { consistency, phantoms, membershipRight } = facts;
  const consistencyPoints = { consistent: 10, undecided: 5, noHistory: 0, inconsistent: 0 }[consistency];
  return part('safety', 40, [
    scoreLoss(facts),
    phantoms > 0
      ? award(0, 10, reportMessages.phantomValues({ count: phantoms }))
      : award(consistencyPoints, 10, reportMessages[consistency]),
    membershipRight
      ? award(10, 10, reportMessages.membershipRestored)
      : award(0, 10, reportMessages.membershipNotRestored),
  ]);
}

function scoreLoss({ lost, lossPrice, excessLoss }: ScoreFacts): Reason {
  if (excessLoss === null) return award(0, 20, reportMessages.lossUnknown);
  if (excessLoss > 0) return award(0, 20, reportMessages.avoidableLoss({ count: excessLoss }));
  if (lost === 0) return award(20, 20, reportMessages.noLoss);
  const message = lossPrice > 0 ? reportMessages.penalizedLoss : reportMessages.unavoidableLoss;
  return award(20 - lossPrice, 20, message({ count: lost }));
}

function recovery({ recoverMs, par }: ScoreFacts): ScorePart {
  return part('recovery', 25, [
    recoverMs === null
      ? award(0, 25, reportMessages.notRecovered)
      : scoreTime(recoverMs, { of: 25, parMs: par.recoverMs }, reportMessages.recoveredIn),
  ]);
}

function detection({ detectMs, locateMs, falseAlarms, wrongDiagnoses, par }: ScoreFacts): ScorePart {
  const detected =
    detectMs === null
      ? award(0, 7, reportMessages.notDeclared)
      : scoreTime(detectMs, { of: 7, parMs: par.detectMs }, reportMessages.detectedIn);
  const diagnosed =
    locateMs === null
      ? award(0, 8, reportMessages.notDiagnosed)
      : scoreTime(locateMs, { of: 8, parMs: par.locateMs }, reportMessages.diagnosedIn);
  return part('detection', 15, [
    deductMistakes(detected, falseAlarms, reportMessages.withFalseAlarms),
    deductMistakes(diagnosed, wrongDiagnoses, reportMessages.withWrongDiagnoses),
  ]);
}

function availability(facts: ScoreFacts): ScorePart {
  const percent = Math.floor(facts.availability * 1_000) / 10;
  return part('availability', 10, [award(10 * facts.availability, 10, reportMessages.uptime({ percent }))]);
}

function economy({ recoverMs, needlessActions, hintsTaken, blast }: ScoreFacts): ScorePart {
  // Otherwise doing nothing would earn full points.
  if (recoverMs === null) return part('economy', 10, [award(0, 10, reportMessages.notRecovered)]);
  return part('economy', 10, [
    award(4 - needlessActions, 4, reportMessages.unnecessaryActions({ count: needlessActions })),
    award(3 - hintsTaken, 3, reportMessages.hintsUsed({ count: hintsTaken })),
    award(3 - blast, 3, reportMessages.membersDisrupted({ count: blast })),
  ]);
}

/** Full points up to the par time, then inversely proportional to the time taken. */
function scoreTime(
  elapsedMs: number,
  { of, parMs }: { readonly of: number; readonly parMs: number },
  message: typeof reportMessages.recoveredIn,
): Reason {
  const points = elapsedMs <= parMs ? of : (of * parMs) / elapsedMs;
  return award(points, of, message({ duration: seconds(elapsedMs), par: seconds(parMs) }));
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

function part(name: ScorePart['part'], of: number, reasons: readonly Reason[]): ScorePart {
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

function seconds(ms: number): string {
  return ms < 10_000 ? `${(ms / 1_000).toFixed(1)} s` : `${Math.round(ms / 1_000)} s`;
}
