/** Builds the report, including result and score, from the record of a finished run. */

import type { DrillReport, DrillScore } from '#api/drills/drill-report.ts';
import type { Diagnosis, LocalText, OperatorAction } from '#api/drills/drills.ts';
import { isPlannedWork } from '#api/drills/incident-causes.ts';
import type { EngineName } from '#api/engine/engines.ts';
import { findingText } from '#api/findings/findings.ts';
import { reportMessages } from '#i18n/messages/report.en.ts';
import { durationMs } from '../duration.ts';
import { composeOn, localTextOn } from '../localize.ts';
import { votersOf } from '../members.ts';
import { findMistakes } from '../mistakes/find-mistakes.ts';
import { membersOfRoles } from '../roles.ts';
import { resolveLocal, type Variables } from '../variables.ts';
import { availabilityOf, avoidableDowntime } from './availability.ts';
import { type Consistency, consistencyOf, divergenceOf } from './consistency.ts';
import { needlessElections, needlessExpirations } from './disruption.ts';
import { compareWithReference } from './economy.ts';
import { lossOf, lossPenaltyOf, unknownLossReason } from './loss.ts';
import { computeMilestones, incidentSeconds } from './milestones.ts';
import { firstSymptomMs, responseTimes } from './response-times.ts';
import { hasNamedSetting, type RunRecord } from './run-record.ts';
import { computeScore } from './score.ts';

/** Finding the cause without assistance takes longer. */
const unassistedParFactor = 2;
/** An extended par stays within this share of the time limit. */
const parShareOfLimitMax = 0.8;
const findingsMax = 3;

export function evaluateRun(played: RunRecord): DrillReport {
  const loss = lossOf(played);
  const { mistakes, actions, ...writes } = findMistakes(played, loss);
  const record = { ...played, actions };
  const { drill, verdict, reportedAtMs, injectedAtMs } = record;
  const moments = computeMilestones(record);
  const relativeTimes = sinceInjection(record);
  const par = effectivePars(record, moments);
  const availability = availabilityOf(incidentSeconds(record, record.recoveredAtMs ?? record.endedAtMs));
  const problems = failureReasons(record, { loss, consistency: consistencyOf(verdict) });
  const score = scoreRun(record, { moments, par, loss, problems });
  const isAborted = record.ending.kind === 'aborted';
  return {
    format: 3,
    engine: drill.engines[0],
    ...runMetadata(record),
    ...(record.assisted && { assisted: true }),
    result: isAborted ? 'aborted' : problems.length === 0 ? 'passed' : 'failed',
    problems,
    mistakes: [...mistakes],
    ...writes,
    ...unmetAtEnd(record),
    moments,
    firstSymptomMs: firstSymptomMs(moments),
    ...(reportedAtMs === null || injectedAtMs === null ? {} : { reportedMs: reportedAtMs - injectedAtMs }),
    par,
    availability,
    loss,
    verdict,
    answer: correctDiagnosis(record),
    evidence: [...record.evidence],
    hintsTaken: record.hintsTaken,
    hints: drill.hints.slice(0, record.hintsTaken).map((text) => resolveRoles(text, record)),
    blast: [...compareWithReference(record).blast],
    ...relativeTimes,
    checks: (record.checks ?? []).map((check) => ({ ...check, atMs: check.atMs - zeroMsOf(record) })),
    commands: record.commands.map((command) => ({ ...command, atMs: command.atMs - zeroMsOf(record) })),
    ...(record.decision && {
      decision: { ...record.decision, atMs: record.decision.atMs - zeroMsOf(record) },
    }),
    ...(record.wasMachineSlow && { wasMachineSlow: true }),
    skippedPrecautions: [...record.skippedPrecautions],
    ...(record.lanes && { lanes: record.lanes }),
    ...(record.endState === null ? {} : { endState: record.endState }),
    ...(record.application && { application: record.application }),
    ...(record.relevantRemark === null ? {} : { relevantRemark: record.relevantRemark }),
    faults: [...record.faults],
    timeline: [...record.timeline],
    seconds: [...record.seconds],
    score,
    autopilotTold: [...record.autopilotLog],
    drill: {
      ...drillMetadata(record),
      accepted: drill.accepted.map((text) => resolveRoles(text, record)),
    },
  };
}

function unmetAtEnd({ drill, ending, unmetConditions, after }: RunRecord): Pick<DrillReport, 'unmet'> {
  if (ending.kind !== 'notRecovered' || unmetConditions.length === 0) return {};
  const findings =
    after?.health.reasons.slice(0, findingsMax).map((finding) => findingText(finding, after.engine)) ?? [];
  return {
    unmet: {
      conditions: unmetConditions.map((text) => localTextOn(drill.engines[0], text)),
      findings: findings.map((text) => localTextOn(drill.engines[0], text)),
    },
  };
}

function scoreRun(
  record: RunRecord,
  { moments, par, loss, problems }: Pick<DrillReport, 'moments' | 'par' | 'loss' | 'problems'>,
): DrillScore {
  const { drill, verdict, hintsTaken, hasUsedDoctor, unassisted, wasMachineSlow } = record;
  const { actions, declaredAtMs } = sinceInjection(record);
  const { setting } = record.decision === undefined ? correctDiagnosis(record) : {};
  const untimedBecause = wasMachineSlow
    ? reportMessages.machineSlow
    : unassisted
      ? null
      : reportMessages.guidedUntimed;
  const hasRootCause = !isPlannedWork(drill.diagnosis.answer);
  const economy = compareWithReference(record);
  const isDisruptive = ({ disturbed }: OperatorAction) => disturbed.some((id) => economy.blast.includes(id));
  const isHarmful = (action: OperatorAction) => action.unsafe.length > 0 || isDisruptive(action);
  return computeScore({
    engine: drill.engines[0],
    par,
    ...responseTimes(moments),
    alertDelayMs: alertDelayMs(record, moments),
    skippedPrecautions: record.skippedPrecautions,
    hasLastingHarm: (record.endState?.harm ?? []).length > 0,
    needlessChanges: record.endState?.needlessChanges.length ?? 0,
    untimedBecause,
    isCheckIncomplete: isCheckIncomplete(record),
    isDecisionWrong: record.decision?.right === false,
    needlessElections: needlessElections(record),
    needlessExpirations: wasMachineSlow ? 0 : needlessExpirations(record, record.actions.filter(isHarmful)),
    falseAlarms: declaredAtMs.filter((atMs) => atMs < 0).length,
    wrongDiagnoses: record.diagnoses.filter(
      ({ right, partly, isSecondary }) => hasRootCause && !right && !partly && !isSecondary,
    ).length,
    setting: setting === undefined ? null : { name: setting, isNamed: hasNamedSetting(record.diagnoses) },
    lost: loss?.lost ?? 0,
    lossPenalty: lossPenaltyOf(drill),
    excessLoss: loss?.excess ?? null,
    consistency: consistencyOf(verdict),
    phantoms: verdict?.phantom ?? 0,
    isMembershipRestored: isMembershipRestored(record),
    avoidableDowntime: wasMachineSlow
      ? 0
      : avoidableDowntime(incidentSeconds(record, record.recoveredAtMs ?? record.endedAtMs), {
          deadlineMs: unassisted ? firstSymptomMs(moments) + par.recoverMs : Number.POSITIVE_INFINITY,
          harmfulAtMs: actions.filter(isHarmful).map(({ atMs }) => atMs),
        }),
    requiresDiagnosis: drill.diagnosis.required && hasRootCause,
    hasPassed: problems.length === 0,
    unassisted,
    hasUsedDoctor,
    hintsTaken,
    pricedActions: actions.filter(({ price = 0 }) => price > 0).map(({ text }) => text),
    repairPrice: Math.max(0, ...actions.map(({ price = 0 }) => price)),
    unnecessaryActions: economy.excess,
    unmatchedActions: economy.unmatched.map(({ text }) => text),
    disruptedMembers: economy.blast.length,
    disruptiveActions: actions.filter(isDisruptive).map(({ text }) => text),
    unsafePoints: actions.flatMap(({ unsafe }) => unsafe).reduce((sum, { penalty }) => sum + penalty, 0),
  });
}

/** Converts run-clock times to times since the injection. Without an injection, all are negative. */
export function sinceInjection(
  record: Pick<
    RunRecord,
    'injectedAtMs' | 'endedAtMs' | 'declaredAtMs' | 'diagnoses' | 'actions' | 'injected'
  >,
): Pick<DrillReport, 'declaredAtMs' | 'diagnoses' | 'actions' | 'injected'> {
  const zeroMs = zeroMsOf(record);
  const shift = <Item extends { readonly atMs: number }>(items: readonly Item[]): Item[] =>
    items.map((item) => ({ ...item, atMs: item.atMs - zeroMs }));
  return {
    declaredAtMs: record.declaredAtMs.map((atMs) => atMs - zeroMs),
    diagnoses: shift(record.diagnoses),
    actions: shift(record.actions),
    injected: shift(record.injected),
  };
}

function zeroMsOf({ injectedAtMs, endedAtMs }: Pick<RunRecord, 'injectedAtMs' | 'endedAtMs'>): number {
  return injectedAtMs ?? endedAtMs + 1;
}

function runMetadata(
  record: RunRecord,
): Pick<
  DrillReport,
  | 'run'
  | 'operator'
  | 'autopilot'
  | 'unassisted'
  | 'surprise'
  | 'seed'
  | 'startedAtMs'
  | 'injectedAtMs'
  | 'endedAtMs'
> {
  const { run, operator, autopilot, seed, startedWallMs, injectedAtMs, endedWallMs } = record;
  return {
    run,
    operator,
    autopilot,
    unassisted: record.unassisted,
    surprise: record.surprise,
    seed,
    startedAtMs: startedWallMs,
    injectedAtMs: injectedAtMs === null ? null : startedWallMs + injectedAtMs,
    endedAtMs: endedWallMs,
  };
}

function drillMetadata(record: RunRecord): Omit<DrillReport['drill'], 'accepted'> {
  const { id, title, lesson, level, mode, sources, briefing, symptoms, diagnosis, zookeeper } = record.drill;
  return {
    id,
    title,
    ...(lesson === undefined ? {} : { lesson }),
    level,
    mode,
    sources: [...sources],
    briefing: resolveRoles(briefing, record),
    symptoms: resolveRoles(symptoms, record),
    question: resolveRoles(diagnosis.question, record),
    reference: [...record.reference],
    ...(zookeeper === undefined ? {} : { zookeeper: resolveRoles(zookeeper, record) }),
  };
}

function resolveRoles(text: LocalText, { roles }: { readonly roles: Variables }): LocalText {
  return resolveLocal(text, roles, null);
}

function correctDiagnosis({ drill, roles }: RunRecord): Diagnosis {
  const {
    members,
    cause,
    settings: [setting],
  } = drill.diagnosis.answer;
  return {
    members: [...membersOfRoles(members, roles)],
    cause,
    ...(setting === undefined ? {} : { setting }),
  };
}

/** An unassisted operator is told to wait for the alert, which follows the last step of the injection. */
function alertDelayMs({ unassisted }: RunRecord, moments: DrillReport['moments']): number {
  return unassisted ? Math.max(0, (moments.alarmedMs ?? 0) - firstSymptomMs(moments)) : 0;
}

/** Extends the drill's par times in unassisted mode, and on a machine where even the reference script is slower. */
function effectivePars(record: RunRecord, moments: DrillReport['moments']): DrillReport['par'] {
  const {
    drill: { par, limit },
    measured,
    unassisted,
  } = record;
  const extend = (own: string, measuredMs = 0) => {
    const extendedMs = Math.max((unassisted ? unassistedParFactor : 1) * durationMs(own), measuredMs);
    return Math.max(durationMs(own), Math.min(extendedMs, parShareOfLimitMax * durationMs(limit)));
  };
  return {
    detectMs: Math.max(durationMs(par.detect) + alertDelayMs(record, moments), measured?.detectMs ?? 0),
    locateMs: extend(par.locate, measured?.locateMs),
    recoverMs: extend(par.recover, measured?.recoverMs),
    measuredRuns: measured?.measuredRuns ?? 0,
  };
}

/** The original number of voters, all healthy and with identical data. */
function isMembershipRestored({ before, after, digests, ending }: RunRecord): boolean {
  if (before === null || after === null) return false;
  // A recovered run has already passed the hold period, which outweighs one later sample.
  const areAllHealthy = ending.kind === 'recovered' || after.health.working === after.health.total;
  const hasAllVoters = votersOf(after).length === votersOf(before).length;
  return (
    areAllHealthy &&
    hasAllVoters &&
    (digests === 'equal' || (digests === 'unknown' && ending.kind === 'recovered'))
  );
}

/** The ensemble served its clients to the end, so only Muster can have failed to verify their history. */
function isCheckIncomplete({ ending, verdict }: RunRecord): boolean {
  return ending.kind === 'recovered' && ['noHistory', 'undecided'].includes(consistencyOf(verdict));
}

function failureReasons(
  record: RunRecord,
  { loss, consistency }: { readonly loss: DrillReport['loss']; readonly consistency: Consistency },
): LocalText[] {
  const { ending, verdict, actions } = record;
  const problems: LocalText[] = ending.kind === 'recovered' ? [] : [ending.why];
  if (record.failedCondition !== null)
    problems.push(localTextOn(record.drill.engines[0], record.failedCondition));
  const needsDiagnosis = record.requiresDiagnosis && !record.autopilot && ending.kind !== 'aborted';
  if (needsDiagnosis && record.decision === undefined && !record.diagnoses.some(({ right }) => right))
    problems.push(localTextOn(record.drill.engines[0], reportMessages.notDiagnosed));
  const unverified =
    loss === null && ending.kind !== 'aborted' && !isCheckIncomplete(record)
      ? unknownLossReason(verdict)
      : null;
  if (unverified !== null) problems.push(localTextOn(record.drill.engines[0], unverified));
  if (loss !== null && loss.excess > 0)
    problems.push(localTextOn(record.drill.engines[0], reportMessages.avoidableLoss({ count: loss.excess })));
  if (verdict?.application !== undefined && verdict.application.lostCount !== 0)
    problems.push(localTextOn(record.drill.engines[0], verdict.application.summary));
  if (verdict !== null && verdict.phantom > 0)
    problems.push(
      localTextOn(record.drill.engines[0], reportMessages.phantomValues({ count: verdict.phantom })),
    );
  if (verdict !== null && verdict.duplicate > 0)
    problems.push(
      localTextOn(record.drill.engines[0], reportMessages.duplicateValues({ count: verdict.duplicate })),
    );
  if (consistency === 'inconsistent')
    problems.push(localTextOn(record.drill.engines[0], divergenceOf(verdict) ?? reportMessages.inconsistent));
  return [...problems, ...unsafeProblems(actions, record.drill.engines[0])];
}

/** Names each unsafe action with its first reason. A decisive step does not fail a run: its outcome does. */
export function unsafeProblems(actions: RunRecord['actions'], engine: EngineName): LocalText[] {
  return actions.flatMap(({ text, unsafe }) =>
    unsafe
      .filter(({ kind }) => kind !== 'decisiveStep')
      .slice(0, 1)
      .map(({ why }) =>
        composeOn(engine, (translate) =>
          reportMessages.unsafeAction({ action: translate(text), reason: translate(why) }),
        ),
      ),
  );
}
