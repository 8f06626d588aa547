/** Builds the report, including result and score, from the record of a finished run. */
import type { DrillReport } from '../../api/drill-report.ts';
import type { Diagnosis, LocalText } from '../../api/drills.ts';
import { bilingual } from '../../base/i18n/chinese.ts';
import { reportMessages } from '../../base/i18n/messages/report.en.ts';
import { castMembers } from '../cast.ts';
import { durationMs } from '../duration.ts';
import { composeBilingual } from '../localize.ts';
import { votersOf } from '../members.ts';
import { resolveLocal, type Variables } from '../variables.ts';
import { availabilityOf } from './availability.ts';
import { type Consistency, consistencyOf } from './consistency.ts';
import { findUnnecessaryActions } from './economy.ts';
import { lossOf, lossPenaltyOf, unknownLossReason } from './loss.ts';
import { computeMilestones, incidentSeconds } from './milestones.ts';
import { responseTimes } from './response-times.ts';
import type { RunRecord } from './run-record.ts';
import { computeScore } from './score.ts';

export function evaluateRun(record: RunRecord): DrillReport {
  const { drill, injectedAtMs, verdict, actions } = record;
  const moments = computeMilestones(record);
  const relativeTimes = sinceInjection(record);
  const loss = lossOf(record);
  const par = effectivePars(record);
  const incident = incidentSeconds(record, record.recoveredAtMs ?? record.endedAtMs);
  const availability = availabilityOf(incident);
  const consistency = consistencyOf(verdict);
  const economy = findUnnecessaryActions(record);
  const unsafePoints = actions.flatMap(({ unsafe }) => unsafe).reduce((sum, { weight }) => sum + weight, 0);
  const score = computeScore({
    par,
    ...responseTimes(moments),
    falseAlarms: relativeTimes.declaredAtMs.filter((atMs) => atMs < 0).length,
    wrongDiagnoses: record.diagnoses.filter(({ right, partly }) => !right && !partly).length,
    lost: loss?.lost ?? 0,
    lossPenalty: lossPenaltyOf(drill),
    excessLoss: loss?.excess ?? null,
    consistency,
    phantoms: verdict?.phantom ?? 0,
    isMembershipRestored: isMembershipRestored(record),
    availability: injectedAtMs === null ? 0 : availability.slots,
    unnecessaryActions: economy.actions,
    hintsTaken: record.hintsTaken,
    disruptedMembers: economy.blast.length,
    unsafePoints,
  });
  const problems = failureReasons(record, { loss, consistency });
  const isAborted = record.ending.kind === 'aborted';
  return {
    format: 2,
    ...runMetadata(record),
    result: isAborted ? 'aborted' : problems.length === 0 ? 'passed' : 'failed',
    problems,
    moments,
    par,
    availability,
    loss,
    verdict,
    answer: correctDiagnosis(record),
    hintsTaken: record.hintsTaken,
    hints: drill.hints.slice(0, record.hintsTaken).map((text) => resolveCast(text, record)),
    blast: [...economy.blast],
    ...relativeTimes,
    faults: [...record.faults],
    timeline: [...record.timeline],
    seconds: [...record.seconds],
    score,
    autopilotTold: [...record.autopilotLog],
    drill: {
      ...drillMetadata(record),
      accepted: drill.accepted.map((text) => resolveCast(text, record)),
    },
  };
}

/** Converts run-clock times to times since the injection. Without an injection, all are negative. */
export function sinceInjection(
  record: Pick<
    RunRecord,
    'injectedAtMs' | 'endedAtMs' | 'declaredAtMs' | 'diagnoses' | 'actions' | 'injected'
  >,
): Pick<DrillReport, 'declaredAtMs' | 'diagnoses' | 'actions' | 'injected'> {
  const zeroMs = record.injectedAtMs ?? record.endedAtMs + 1;
  const shift = <Item extends { readonly atMs: number }>(items: readonly Item[]): Item[] =>
    items.map((item) => ({ ...item, atMs: item.atMs - zeroMs }));
  return {
    declaredAtMs: record.declaredAtMs.map((atMs) => atMs - zeroMs),
    diagnoses: shift(record.diagnoses),
    actions: shift(record.actions),
    injected: shift(record.injected),
  };
}

function runMetadata(
  record: RunRecord,
): Pick<
  DrillReport,
  'run' | 'operator' | 'autopilot' | 'seed' | 'startedAtMs' | 'injectedAtMs' | 'endedAtMs'
> {
  const { run, operator, autopilot, seed, startedWallMs, injectedAtMs, endedWallMs } = record;
  return {
    run,
    operator,
    autopilot,
    seed,
    startedAtMs: startedWallMs,
    injectedAtMs: injectedAtMs === null ? null : startedWallMs + injectedAtMs,
    endedAtMs: endedWallMs,
  };
}

function drillMetadata(record: RunRecord): Omit<DrillReport['drill'], 'accepted'> {
  const { id, title, level, mode, grounding, briefing, symptoms, diagnosis } = record.drill;
  return {
    id,
    title,
    level,
    mode,
    grounding: [...grounding],
    briefing: resolveCast(briefing, record),
    symptoms: resolveCast(symptoms, record),
    question: resolveCast(diagnosis.question, record),
  };
}

function resolveCast(text: LocalText, { cast }: { readonly cast: Variables }): LocalText {
  return resolveLocal(text, cast, null);
}

function correctDiagnosis({ drill, cast }: RunRecord): Diagnosis {
  const { members, cause } = drill.diagnosis.answer;
  return { members: [...castMembers(members, cast)], cause };
}

/** Extends the drill's par times on a machine where even the reference script is slower. */
function effectivePars({ drill: { par }, measured }: RunRecord): DrillReport['par'] {
  return {
    detectMs: Math.max(durationMs(par.detect), measured?.detectMs ?? 0),
    locateMs: Math.max(durationMs(par.locate), measured?.locateMs ?? 0),
    recoverMs: Math.max(durationMs(par.recover), measured?.recoverMs ?? 0),
    measuredRuns: measured?.measuredRuns ?? 0,
  };
}

/** The original number of voters, all healthy and with identical data. */
function isMembershipRestored({ before, after, digests, ending }: RunRecord): boolean {
  if (before === null || after === null) return false;
  // A recovered run has already passed the hold period, which outweighs one later sample.
  const areAllHealthy = ending.kind === 'recovered' || after.health.working === after.health.total;
  const hasAllVoters = votersOf(after).length === votersOf(before).length;
  return areAllHealthy && hasAllVoters && digests === 'equal';
}

function failureReasons(
  record: RunRecord,
  { loss, consistency }: { readonly loss: DrillReport['loss']; readonly consistency: Consistency },
): LocalText[] {
  const { ending, verdict, actions } = record;
  const problems: LocalText[] = ending.kind === 'recovered' ? [] : [ending.why];
  const unverified = loss === null && ending.kind !== 'aborted' ? unknownLossReason(record) : null;
  if (unverified !== null) problems.push(bilingual(unverified));
  if (loss !== null && loss.excess > 0)
    problems.push(bilingual(reportMessages.avoidableLoss({ count: loss.excess })));
  if (verdict !== null && verdict.phantom > 0)
    problems.push(bilingual(reportMessages.phantomValues({ count: verdict.phantom })));
  if (verdict !== null && verdict.duplicate > 0)
    problems.push(bilingual(reportMessages.duplicateValues({ count: verdict.duplicate })));
  if (consistency === 'inconsistent' || consistency === 'undecided')
    problems.push(bilingual(reportMessages[consistency]));
  for (const { text, unsafe } of actions) {
    const [violation] = unsafe;
    if (violation !== undefined) problems.push(unsafeProblem(text, violation.why));
  }
  return problems;
}

function unsafeProblem(action: LocalText, reason: LocalText): LocalText {
  return composeBilingual((translate) =>
    reportMessages.unsafeAction({ action: translate(action), reason: translate(reason) }),
  );
}
