/** Chooses the one thing that the operator should do differently: the gravest mistake, or the largest deduction. */

import type { DrillReport, EndState, ScorePart, SkippedPrecaution } from '#api/drills/drill-report.ts';
import { type LocalText, textIn } from '#api/drills/drills.ts';
import { isPlannedWork } from '#api/drills/incident-causes.ts';
import { divergenceOf } from '../scoring/consistency.ts';
import { describeDiagnosis } from './events.ts';
import type { RenderContext } from './header.ts';
import type { ReportLabels } from './labels.ts';
import { longestPhase, type RecoveryPhase } from './recovery-phases.ts';
import { lostPoints, scoreRows } from './score-rows.ts';

interface Advice {
  readonly lead: string;
  readonly detail: string;
}

export function adviceFor(report: DrillReport, context: RenderContext): Advice {
  const advice = report.mistakes.find((mistake) => mistake.advice !== null)?.advice;
  if (advice != null) return { lead: textIn(advice, context.language), detail: safeRepair(report, context) };
  return report.result === 'passed' ? afterPass(report, context) : afterFailure(report, context);
}

/** The reasons for the result that the takeaways do not already give. */
export function otherProblems({ result, problems, injectedAtMs }: DrillReport): readonly LocalText[] {
  return result === 'failed' && injectedAtMs !== null ? [] : problems;
}

function safeRepair(
  {
    drill: {
      accepted: [solution],
    },
  }: DrillReport,
  { language, labels }: RenderContext,
): string {
  return solution === undefined ? '' : labels.safeRepair({ solution: textIn(solution, language).trim() });
}

/** For a run without a decisive step, and for a report from before the analysis of mistakes. */
function afterFailure(report: DrillReport, context: RenderContext): Advice {
  const { actions, loss, moments, problems, autopilot } = report;
  const { language, labels } = context;
  const translate = (text: LocalText = '') => textIn(text, language).trim();
  const solution = safeRepair(report, context);
  const withSolution = (lead: string, reason = '') => ({ lead, detail: `${reason} ${solution}`.trim() });

  const unsafe = actions.find((action) => action.unsafe.length > 0);
  if (unsafe !== undefined)
    return withSolution(
      labels.avoidAction({ action: translate(unsafe.text), time: labels.duration(Math.max(0, unsafe.atMs)) }),
    );
  if (loss !== null && loss.excess > 0)
    return withSolution(labels.protectData, labels.avoidableLoss({ count: loss.excess }));
  if (divergenceOf(report.verdict) !== null) return withSolution(labels.resynchronize);
  const [harm] = report.endState?.harm ?? [];
  if (harm !== undefined) return withSolution(labels[adviceByHarm[harm.kind]]);
  const isUndiagnosed = moments.locatedMs === null && !autopilot && !isPlannedWork(report.answer);
  const misdiagnosis = isUndiagnosed ? afterMisdiagnosis(report, context) : null;
  if (misdiagnosis !== null) return misdiagnosis;
  const [remaining] = report.unmet?.findings ?? [];
  if (remaining !== undefined && !isUndiagnosed)
    return withSolution(labels.repairRemaining({ finding: translate(remaining) }));
  if (moments.recoveredMs === null)
    return withSolution(isUndiagnosed ? labels.startFromEvidence : labels.completeRepair);
  if (isUndiagnosed) return { lead: labels.submitDiagnosis, detail: labels.notDiagnosed };
  return withSolution(labels.followSolution, translate(problems[0]));
}

/** Null if no incorrect diagnosis was submitted. */
function afterMisdiagnosis({ diagnoses }: DrillReport, { labels }: RenderContext): Advice | null {
  const mistake = diagnoses.findLast(({ right, isSecondary }) => !right && !isSecondary);
  if (mistake === undefined) return null;
  const diagnosis = describeDiagnosis(mistake.diagnosis);
  return mistake.partly
    ? { lead: labels.checkMembers, detail: labels.partialDiagnosis({ diagnosis }) }
    : { lead: labels.confirmCause, detail: labels.wrongDiagnosis({ diagnosis }) };
}

function afterPass(report: DrillReport, context: RenderContext): Advice {
  const { language, labels } = context;
  const [harm] = report.endState?.harm ?? [];
  if (harm !== undefined) return { lead: labels[adviceByHarm[harm.kind]], detail: '' };
  const [skipped] = report.skippedPrecautions;
  if (skipped !== undefined)
    return { lead: labels[skipped.kind], detail: howToSave(skipped, report, labels) };
  const longest = longestPhase(report);
  const { deductions } = scoreRows(report);
  // The operator cannot shorten the time that the ensemble itself needs.
  const avoidable = deductions
    .filter(({ part }) => part !== 'recovery' || longest?.phase !== 'afterRepair')
    // Nor can the operator avoid a deduction for what Muster could not check.
    .filter(({ kind }) => kind !== 'endStateUnknown')
    .sort((a, b) => lostPoints(b) - lostPoints(a));
  // A disruption of the clients matters more than a slow response, whatever their points.
  const largest =
    avoidable.find(({ kind }) => kind === 'elections' || kind === 'expiredSessions') ?? avoidable[0];
  if (largest === undefined) {
    const fullMarks = report.endState?.differences.length
      ? labels.reviewDifferences
      : labels.nothingToImprove;
    const harder = report.unassisted ? labels.trySurprise : labels.tryUnassisted;
    return {
      lead: deductions.length === 0 ? fullMarks : labels.onlyWaited,
      detail: report.unassisted && report.surprise ? '' : harder,
    };
  }
  const reason = textIn(largest.why, language);
  if (largest.kind === 'decision' && report.decision !== undefined)
    return { lead: labels.reviewDecision, detail: textIn(report.decision.outcome, language) };
  if (largest.part === 'recovery' && longest !== null && longest.phase !== 'afterRepair') {
    const { lead, name } = adviceByPhase[longest.phase];
    const duration = labels.duration(longest.durationMs);
    return { lead: labels[lead], detail: labels.longestPhase({ phase: labels[name], duration, reason }) };
  }
  const specific = adviceByKind.get(largest.kind);
  const isDiagnosis =
    largest.kind === 'wrongDiagnoses' || (largest.part === 'detection' && specific === undefined);
  const misdiagnosis = isDiagnosis ? afterMisdiagnosis(report, context) : null;
  return misdiagnosis ?? { lead: labels[specific ?? adviceByPart[largest.part]], detail: reason };
}

function howToSave({ kind }: SkippedPrecaution, { engine }: DrillReport, labels: ReportLabels): string {
  if (kind === 'copyFirst') return engine === 'zookeeper' ? labels.whereToCopy : labels.howToArchive;
  if (kind === 'exportTree') return labels.howToExport;
  return kind === 'saveLastCopy' ? labels.whereToCopy : '';
}

type PlainLabel = {
  [Key in keyof ReportLabels]: ReportLabels[Key] extends string ? Key : never;
}[keyof ReportLabels];

const adviceByPhase: Readonly<
  Record<Exclude<RecoveryPhase, 'afterRepair'>, Readonly<Record<'lead' | 'name', PlainLabel>>>
> = {
  detection: { lead: 'declareSooner', name: 'phaseDetection' },
  diagnosis: { lead: 'startFromEvidence', name: 'phaseDiagnosis' },
  beforeRepair: { lead: 'repairSooner', name: 'phaseBeforeRepair' },
  repair: { lead: 'planRepair', name: 'phaseRepair' },
};

const adviceByHarm: Readonly<Record<EndState['harm'][number]['kind'], PlainLabel>> = {
  znodes: 'keepZnodes',
  restart: 'keepRestartable',
  membership: 'keepMembership',
  settings: 'changeLess',
  service: 'verifyAsClient',
  cause: 'removeCause',
};

const adviceByKind = new Map<string, PlainLabel>([
  ['detectionTime', 'declareSooner'],
  ['setting', 'nameSetting'],
  ['membership', 'restoreVoters'],
  ['settings', 'changeLess'],
  ['elections', 'restartLeaderLast'],
  ['expiredSessions', 'keepSessions'],
  ['disruption', 'spareHealthyMembers'],
  ['repairs', 'repairByHand'],
  ['copyFirst', 'copyFirst'],
]);

const adviceByPart: Readonly<Record<ScorePart['part'], PlainLabel>> = {
  safety: 'protectData',
  recovery: 'completeRepair',
  detection: 'startFromEvidence',
  availability: 'restoreServiceFirst',
  economy: 'changeLess',
  penalties: 'workWithoutHelp',
};
