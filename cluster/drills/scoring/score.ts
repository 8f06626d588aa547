/**
 * Scores a run out of 100: safety 40, recovery 25, detection 15, availability 10, economy 10. Penalties
 * form a sixth, negative part. All points are integers, so the parts add up to the total.
 */

import type { DrillScore, ParTimes, ScorePart, SkippedPrecaution } from '#api/drills/drill-report.ts';
import { currentFormula } from '#api/drills/drill-report.ts';
import { helpPrices, type LocalText, mistakePrices } from '#api/drills/drills.ts';
import type { EngineName } from '#api/engine/engines.ts';
import { durationText } from '#base/duration-text.ts';
import type { DisplayText } from '#i18n/message.ts';
import { drillMessages } from '#i18n/messages/drill.en.ts';
import { reportMessages } from '#i18n/messages/report.en.ts';
import { composeOn, localTextOn } from '../localize.ts';
import type { Consistency } from './consistency.ts';

export interface ScoreInput {
  readonly engine: EngineName;
  readonly par: ParTimes;
  /** From the first symptom to recovery; null if the ensemble did not recover. */
  readonly recoverMs: number | null;
  /** From the first symptom to the declaration. `locateMs` runs from there to the correct diagnosis. */
  readonly detectMs: number | null;
  readonly locateMs: number | null;
  /** The part of `detectMs` and of its par in which the operator had to wait for the alert. */
  readonly alertDelayMs: number;
  readonly skippedPrecautions: readonly Pick<SkippedPrecaution, 'kind'>[];
  readonly hasLastingHarm: boolean;
  readonly needlessChanges: number;
  /** Why the time that the operator took costs nothing; null if it is scored. */
  readonly untimedBecause: DisplayText | null;
  /** Muster's own check of the data failed after a recovery, which does not lower the score. */
  readonly isCheckIncomplete: boolean;
  readonly isDecisionWrong: boolean;
  readonly needlessElections: number;
  readonly needlessExpirations: number;
  readonly falseAlarms: number;
  readonly wrongDiagnoses: number;
  /** The setting that the diagnosis should name; null if the answer has none. */
  readonly setting: { readonly name: string; readonly isNamed: boolean } | null;
  readonly lost: number;
  /** Penalty for a loss that the drill accepts but another solution avoids. */
  readonly lossPenalty: number;
  /** Writes whose loss was avoidable; null if unknown. */
  readonly excessLoss: number | null;
  readonly consistency: Consistency;
  readonly phantoms: number;
  /** The original number of voters, all healthy and with identical data. */
  readonly isMembershipRestored: boolean;
  /** In seconds. */
  readonly avoidableDowntime: number;
  readonly requiresDiagnosis: boolean;
  readonly hasPassed: boolean;
  readonly unassisted: boolean;
  readonly hasUsedDoctor: boolean;
  /** Actions beyond the number in the reference solution. */
  readonly unnecessaryActions: number;
  /** The actions without a counterpart in the reference solution. */
  readonly unmatchedActions: readonly LocalText[];
  readonly hintsTaken: number;
  /** The price of a repair that preceded the diagnosis. */
  readonly repairPrice: number;
  readonly pricedActions: readonly LocalText[];
  /** Number of healthy members disrupted unnecessarily. */
  readonly disruptedMembers: number;
  readonly disruptiveActions: readonly LocalText[];
  readonly unsafePoints: number;
}

const failedMax = 50;
/** Doing nothing earns these points for safety. They also cap a harmful run, which thus never ranks higher. */
const harmlessPoints = 10;
/** A part of the points for the diagnosis. */
const settingPoints = 3;
const downtimeSecondsPerPoint = 5;
/** The highest penalty for needless elections, and for expired sessions. */
const disruptionPointsMax = 15;
const changedSettingsPointsMax = 10;

interface Reason {
  readonly points: number;
  readonly of: number;
  readonly why: DisplayText;
  /** The actions that cost the points. They are listed after `why`. */
  readonly actions?: readonly LocalText[];
}

/** A part of the score before its reasons are worded. The keys of `reasons` become their kinds. */
interface Part {
  readonly part: ScorePart['part'];
  readonly of: number;
  readonly points: number;
  readonly reasons: Readonly<Record<string, Reason>>;
}

export function computeScore(input: ScoreInput): DrillScore {
  const others = [scoreRecovery(input), scoreDetection(input), scoreAvailability(input), scoreEconomy(input)];
  const parts = [scoreSafety(input, sumOf(others)), ...others];
  const sum = sumOf(parts);
  const cap = scoreCap(input);
  const penalties = scorePenalties(input, sum, cap);
  return {
    formula: currentFormula,
    total: sum + penalties.points,
    parts: (penalties.points === 0 ? parts : [...parts, penalties]).map((part) =>
      wordPart(part, input.engine),
    ),
    cappedBy: cap && localTextOn(input.engine, cap.why),
    unsafePoints: input.unsafePoints,
  };
}

interface Cap {
  readonly maximum: number;
  readonly why: DisplayText;
}

function scoreCap(input: ScoreInput): Cap | null {
  if (input.hasPassed) return null;
  const { unsafePoints, excessLoss, phantoms, consistency, disruptedMembers } = input;
  const isHarmful =
    input.hasLastingHarm ||
    consistency === 'inconsistent' ||
    [unsafePoints, excessLoss ?? 0, phantoms, disruptedMembers].some((count) => count > 0);
  return isHarmful
    ? { maximum: harmlessPoints, why: reportMessages.harmfulCap({ maximum: harmlessPoints }) }
    : { maximum: failedMax, why: reportMessages.failedCap({ maximum: failedMax }) };
}

function scorePenalties(input: ScoreInput, sum: number, cap: Cap | null): Part {
  const prices = helpPrices(input.unassisted);
  const reasons: [string, Reason][] = [];
  let remaining = sum;
  const deduct = (kind: string, penalty: number, reason: Pick<Reason, 'why' | 'actions'>) => {
    const points = Math.min(remaining, Math.ceil(penalty));
    if (points <= 0) return;
    remaining -= points;
    reasons.push([kind, { points: -points, of: 0, ...reason }]);
  };
  // Mistakes that did no harm must not rank a run below a harmful one.
  const limited = (penalty: number) => Math.min(penalty, remaining - harmlessPoints);
  deduct('wrongDiagnoses', limited(input.wrongDiagnoses * mistakePrices.diagnosis), {
    why: reportMessages.wrongDiagnoses({ count: input.wrongDiagnoses }),
  });
  if (input.isDecisionWrong)
    deduct('decision', limited(mistakePrices.diagnosis), { why: reportMessages.wrongDecision });
  deduct(
    'settings',
    limited(Math.min(input.needlessChanges * mistakePrices.changedSetting, changedSettingsPointsMax)),
    {
      why: reportMessages.needlessChanges({ count: input.needlessChanges }),
    },
  );
  const forDisruption = (count: number, price: number) =>
    limited(Math.min(count * price, disruptionPointsMax));
  deduct('elections', forDisruption(input.needlessElections, mistakePrices.election), {
    why: reportMessages.needlessElections({ count: input.needlessElections }),
  });
  deduct('expiredSessions', forDisruption(input.needlessExpirations, mistakePrices.expiredSession), {
    why: reportMessages.needlessExpirations({ count: input.needlessExpirations }),
  });
  deduct('hints', input.hintsTaken * prices.hint, {
    why: reportMessages.hintsUsed({ count: input.hintsTaken }),
  });
  if (input.hasUsedDoctor) deduct('doctor', prices.doctor, { why: reportMessages.doctorUsed });
  deduct('repairs', input.repairPrice, { why: drillMessages.blindRepair, actions: input.pricedActions });
  if (cap !== null) deduct('cap', remaining - cap.maximum, { why: cap.why });
  deduct('unsafe', input.unsafePoints, { why: reportMessages.actedUnsafely });
  return buildPart('penalties', 0, Object.fromEntries(reasons));
}

/** `otherPoints` is the sum of the other parts. */
function scoreSafety(input: ScoreInput, otherPoints: number): Part {
  const { consistency, phantoms, unsafePoints } = input;
  const isConsistent =
    consistency === 'consistent' || (input.isCheckIncomplete && consistency !== 'inconsistent');
  const reasons: Record<string, Reason> = {
    loss: scoreLoss(input),
    unsafe:
      unsafePoints > 0
        ? award(0, harmlessPoints, reportMessages.actedUnsafely)
        : award(harmlessPoints, harmlessPoints, reportMessages.actedSafely),
    consistency:
      phantoms > 0
        ? award(0, 5, reportMessages.phantomValues({ count: phantoms }))
        : award(isConsistent ? 5 : 0, 5, reportMessages[consistency]),
    membership: input.isMembershipRestored
      ? award(5, 5, reportMessages.membershipRestored)
      : award(0, 5, reportMessages.membershipNotRestored),
  };
  if (input.hasLastingHarm) {
    const points = Math.min(mistakePrices.harm, sumOf(Object.values(reasons)));
    reasons['lastingHarm'] = { points: -points, of: 0, why: reportMessages.harmRemains };
  }
  // A skipped precaution that did no harm must not rank a run below a harmful one.
  const pointsMin = Math.max(0, harmlessPoints - otherPoints);
  for (const { kind } of input.skippedPrecautions) {
    const points = Math.min(mistakePrices.precaution, sumOf(Object.values(reasons)) - pointsMin);
    const why = reportMessages.precautionSkipped({ precaution: reportMessages[kind] });
    if (points > 0) reasons[kind] = { points: -points, of: 0, why };
  }
  return buildPart('safety', 40, reasons);
}

function scoreLoss({ lost, lossPenalty, excessLoss, isCheckIncomplete }: ScoreInput): Reason {
  if (excessLoss === null) return award(isCheckIncomplete ? 20 : 0, 20, reportMessages.lossUnknown);
  if (excessLoss > 0) return award(0, 20, reportMessages.avoidableLoss({ count: excessLoss }));
  if (lost === 0) return award(20, 20, reportMessages.noLoss);
  const message = lossPenalty > 0 ? reportMessages.penalizedLoss : reportMessages.unavoidableLoss;
  return award(20 - lossPenalty, 20, message({ count: lost }));
}

function scoreRecovery({ recoverMs, par, untimedBecause }: ScoreInput): Part {
  if (recoverMs !== null && untimedBecause !== null)
    return buildPart('recovery', 25, { recoveryTime: award(25, 25, untimedBecause) });
  return buildPart('recovery', 25, {
    recoveryTime:
      recoverMs === null
        ? award(0, 25, reportMessages.notRecovered)
        : scoreTime(recoverMs, { of: 25, parMs: par.recoverMs }, reportMessages.recoveredIn),
  });
}

function scoreDetection(input: ScoreInput): Part {
  const { detectMs, locateMs, falseAlarms, alertDelayMs, setting, par, recoverMs } = input;
  if (!input.requiresDiagnosis && recoverMs !== null)
    return buildPart('detection', 15, { diagnosisTime: award(15, 15, reportMessages.noDiagnosisRequired) });
  // A declaration alone shows no skill, because the operator knows that an incident is coming.
  if (detectMs === null || locateMs === null) {
    const why = input.requiresDiagnosis ? reportMessages.notDiagnosed : reportMessages.notRecovered;
    return buildPart('detection', 15, { diagnosisTime: award(0, 15, why) });
  }
  const named = setting === null ? {} : { setting: scoreSetting(setting) };
  const of = setting === null ? 8 : 8 - settingPoints;
  if (input.untimedBecause !== null)
    return buildPart('detection', 15, {
      diagnosisTime: award(7 + of, 7 + of, input.untimedBecause),
      ...named,
    });
  const detected = scoreTime(
    detectMs,
    { of: 7, parMs: par.detectMs, freeMs: alertDelayMs },
    reportMessages.detectedIn,
  );
  const diagnosed = scoreTime(locateMs, { of, parMs: par.locateMs }, reportMessages.diagnosedIn);
  return buildPart('detection', 15, {
    detectionTime: deductFalseAlarms(detected, falseAlarms),
    diagnosisTime: diagnosed,
    ...named,
  });
}

function scoreSetting({ name: setting, isNamed }: NonNullable<ScoreInput['setting']>): Reason {
  return isNamed
    ? award(settingPoints, settingPoints, drillMessages.settingNamed({ setting }))
    : award(0, settingPoints, drillMessages.settingNotNamed({ setting }));
}

function scoreAvailability({ recoverMs, avoidableDowntime: seconds }: ScoreInput): Part {
  return buildPart('availability', 10, {
    downtime:
      recoverMs === null
        ? award(0, 10, reportMessages.notRecovered)
        : award(
            10 - Math.ceil(seconds / downtimeSecondsPerPoint),
            10,
            reportMessages.avoidableDowntime({ seconds }),
          ),
  });
}

function scoreEconomy(input: ScoreInput): Part {
  const { recoverMs, unnecessaryActions: count, unmatchedActions, disruptedMembers } = input;
  // Otherwise doing nothing would earn full points.
  if (recoverMs === null)
    return buildPart('economy', 10, { extraActions: award(0, 10, reportMessages.notRecovered) });
  // After a different solution, only the number of actions is known to be too high.
  const isAmbiguous = count > 0 && unmatchedActions.length > count;
  const why = isAmbiguous
    ? reportMessages.unnecessaryAmong({ count, total: unmatchedActions.length })
    : reportMessages.unnecessaryActions({ count });
  return buildPart('economy', 10, {
    extraActions: { ...award(6 - count, 6, why), actions: count === 0 ? [] : unmatchedActions },
    disruption: {
      ...award(4 - 2 * disruptedMembers, 4, reportMessages.membersDisrupted({ count: disruptedMembers })),
      actions: input.disruptiveActions,
    },
  });
}

/** Full points up to a quarter of par, 85 % at par, and then inversely proportional to the time taken. */
function scoreTime(
  elapsedMs: number,
  { of, parMs, freeMs = 0 }: { readonly of: number; readonly parMs: number; readonly freeMs?: number },
  message: typeof reportMessages.recoveredIn,
): Reason {
  const ratio = (elapsedMs - freeMs) / Math.max(1, parMs - freeMs);
  const share = ratio <= 1 ? Math.min(1, 1.05 - 0.2 * ratio) : 0.85 / ratio;
  const times = { duration: durationText(elapsedMs), par: durationText(parMs) };
  const reason = award(of * share, of, message(times));
  if (reason.points === of) return reason;
  // Points are rounded, so full marks last until the share has fallen by half a point.
  const limit = durationText(Math.floor((freeMs + (parMs - freeMs) * (0.25 + 2.5 / of)) / 1_000) * 1_000);
  return { ...reason, why: reportMessages.withFullMarksTime({ result: reason.why, limit }) };
}

function deductFalseAlarms(reason: Reason, count: number): Reason {
  return count === 0
    ? reason
    : award(
        reason.points - 2 * count,
        reason.of,
        reportMessages.withFalseAlarms({ result: reason.why, count }),
      );
}

function buildPart(part: Part['part'], of: number, reasons: Part['reasons']): Part {
  return { part, of, points: sumOf(Object.values(reasons)), reasons };
}

function wordPart({ reasons, ...part }: Part, engine: EngineName): ScorePart {
  return {
    ...part,
    reasons: Object.entries(reasons).map(([kind, { why, actions = [], ...points }]) => ({
      kind,
      ...points,
      why: withActions(why, actions, engine),
    })),
  };
}

function sumOf(items: readonly { readonly points: number }[]): number {
  return items.reduce((sum, { points }) => sum + points, 0);
}

function withActions(result: DisplayText, actions: readonly LocalText[], engine: EngineName): LocalText {
  if (actions.length === 0) return localTextOn(engine, result);
  return composeOn(engine, (translate) => {
    const names = [...new Set(actions.map(translate))];
    const list = names.join(translate(reportMessages.actionSeparator));
    return reportMessages.withActions({ result, actions: list, count: names.length });
  });
}

function award(points: number, of: number, why: DisplayText): Reason {
  return { points: Math.round(Math.max(0, points)), of, why };
}
