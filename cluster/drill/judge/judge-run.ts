/** Builds the report, including result and score, from the record of a finished run. */
import type { DrillReport } from '../../api/drill-report.ts';
import type { Diagnosis, LocalText } from '../../api/drills.ts';
import { bilingual } from '../../base/i18n/chinese.ts';
import { reportMessages } from '../../base/i18n/messages/report.en.ts';
import { castMembers } from '../cast.ts';
import { durationMs } from '../duration.ts';
import { composeBilingual } from '../localize.ts';
import { votersOf } from '../members.ts';
import { type Names, resolveLocal } from '../names.ts';
import { availabilityOf } from './availability.ts';
import { type Consistency, consistencyOf } from './consistency.ts';
import { needlessActs } from './economy.ts';
import { lossOf, lossPriceOf, whyUnseen } from './loss.ts';
import { momentsOf, secondsOfTrouble } from './moments.ts';
import type { RunRecord } from './run-record.ts';
import { scoreOf } from './score.ts';
import { timesOf } from './times.ts';

export function judgeRun(record: RunRecord): DrillReport {
  const { drill, injectedAtMs, verdict, actions } = record;
  const moments = momentsOf(record);
  const since = sinceInjection(record);
  const loss = lossOf(record);
  const par = parsOf(record);
  const trouble = secondsOfTrouble(record, record.recoveredAtMs ?? record.overAtMs);
  const availability = availabilityOf(trouble);
  const consistency = consistencyOf(verdict);
  const economy = needlessActs(record);
  const unsafePoints = actions.flatMap(({ unsafe }) => unsafe).reduce((sum, { weight }) => sum + weight, 0);
  const score = scoreOf({
    par,
    ...timesOf(moments),
    falseAlarms: since.declaredAtMs.filter((atMs) => atMs < 0).length,
    wrongDiagnoses: record.diagnoses.filter(({ right, partly }) => !right && !partly).length,
    lost: loss?.lost ?? 0,
    lossPrice: lossPriceOf(drill),
    excessLoss: loss?.excess ?? null,
    consistency,
    phantoms: verdict?.phantom ?? 0,
    membershipRight: isMembershipRight(record),
    availability: injectedAtMs === null ? 0 : availability.slots,
    needlessActions: economy.actions,
    hintsTaken: record.hintsTaken,
    blast: economy.blast.length,
    unsafePoints,
  });
  const problems = problemsOf(record, { loss, consistency });
  const isAborted = record.ending.kind === 'aborted';
  return {
    format: 2,
    ...whatWasRun(record),
    result: isAborted ? 'aborted' : problems.length === 0 ? 'passed' : 'failed',
    problems,
    moments,
    par,
    availability,
    loss,
    verdict,
    answer: answerOf(record),
    hintsTaken: record.hintsTaken,
    hints: drill.hints.slice(0, record.hintsTaken).map((text) => told(text, record)),
    blast: [...economy.blast],
    ...since,
    faults: [...record.faults],
    timeline: [...record.timeline],
    seconds: [...record.seconds],
    score,
    autopilotTold: record.autopilotTold.map(String),
    drill: {
      ...drillWords(record),
      accepted: drill.accepted.map((text) => told(text, record)),
    },
  };
}

/** Converts run-clock times to times since the injection. Without an injection, all are negative. */
export function sinceInjection(
  record: Pick<
    RunRecord,
    'injectedAtMs' | 'overAtMs' | 'declaredAtMs' | 'diagnoses' | 'actions' | 'injected'
  >,
): Pick<DrillReport, 'declaredAtMs' | 'diagnoses' | 'actions' | 'injected'> {
  const zeroMs = record.injectedAtMs ?? record.overAtMs + 1;
  const moved = <Item extends { readonly atMs: number }>(items: readonly Item[]): Item[] =>
    items.map((item) => ({ ...item, atMs: item.atMs - zeroMs }));
  return {
    declaredAtMs: record.declaredAtMs.map((atMs) => atMs - zeroMs),
    diagnoses: moved(record.diagnoses),
    actions: moved(record.actions),
    injected: moved(record.injected),
  };
}

function whatWasRun(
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

function drillWords(record: RunRecord): Omit<DrillReport['drill'], 'accepted'> {
  const { id, title, level, mode, grounding, briefing, symptoms, diagnosis } = record.drill;
  return {
    id,
    title,
    level,
    mode,
    grounding: [...grounding],
    briefing: told(briefing, record),
    symptoms: told(symptoms, record),
    question: told(diagnosis.question, record),
  };
}

function told(text: LocalText, { cast }: { readonly cast: Names }): LocalText {
  return resolveLocal(text, cast, null);
}

function answerOf({ drill, cast }: RunRecord): Diagnosis {
  const { members, cause } = drill.diagnosis.answer;
  return { members: [...castMembers(members, cast)], cause };
}

/** Extends the drill's par times on a machine where even the reference script is slower. */
function parsOf({ drill: { par }, measured }: RunRecord): DrillReport['par'] {
  return {
    detectMs: Math.max(durationMs(par.detect), measured?.detectMs ?? 0),
    locateMs: Math.max(durationMs(par.locate), measured?.locateMs ?? 0),
    recoverMs: Math.max(durationMs(par.recover), measured?.recoverMs ?? 0),
    measuredRuns: measured?.measuredRuns ?? 0,
  };
}

/** The original number of voters, all healthy and with identical data. */
function isMembershipRight({ before, after, digests, ending }: RunRecord): boolean {
  if (before === null || after === null) return false;
  // A recovered run has already passed the hold period, which outweighs one later sample.
  const isAtWork = ending.kind === 'recovered' || after.health.working === after.health.total;
  const isWhole = votersOf(after).length === votersOf(before).length;
  return isAtWork && isWhole && digests === 'equal';
}

function problemsOf(
  record: RunRecord,
  { loss, consistency }: { readonly loss: DrillReport['loss']; readonly consistency: Consistency },
): LocalText[] {
  const { ending, verdict, actions } = record;
  const problems: LocalText[] = ending.kind === 'recovered' ? [] : [ending.why];
  const unseen = loss === null && ending.kind !== 'aborted' ? whyUnseen(record) : null;
  if (unseen !== null) problems.push(bilingual(unseen));
  if (loss !== null && loss.excess > 0)
    problems.push(bilingual(reportMessages.avoidableLoss({ count: loss.excess })));
  if (verdict !== null && verdict.phantom > 0)
    problems.push(bilingual(reportMessages.phantomValues({ count: verdict.phantom })));
  if (verdict !== null && verdict.duplicate > 0)
    problems.push(bilingual(reportMessages.duplicateValues({ count: verdict.duplicate })));
  if (consistency === 'inconsistent' || consistency === 'undecided')
    problems.push(bilingual(reportMessages[consistency]));
  for (const { text, unsafe } of actions) {
    const [worst] = unsafe;
    if (worst !== undefined) problems.push(unsafeProblem(text, worst.why));
  }
  return problems;
}

function unsafeProblem(action: LocalText, reason: LocalText): LocalText {
  return composeBilingual((translate) =>
    reportMessages.unsafeAction({ action: translate(action), reason: translate(reason) }),
  );
}
