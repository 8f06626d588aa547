/** Schemas for drill reports, scores and run history. */
import { z } from 'zod';
import { displayText } from '../display-text.ts';
import { engineName } from '../engine/engine-schemas.ts';
import { faultRecord } from '../faults/faults.ts';
import { ensembleEvent } from '../history/ensemble-event.ts';
import { lanes } from '../history/timeline.ts';
import { member } from '../member-id.ts';
import { workloadSecond, workloadVerdict } from '../workload/workload.ts';
import {
  decisionMade,
  diagnosis,
  drillMilestones,
  drillOperator,
  drillRunView,
  isUnsafe,
  localText,
  operatorAction,
} from './drills.ts';

/** Scores of different formulas are not comparable. */
const formula = z.number();
export const currentFormula = 8;

export const scorePart = z.object({
  /** `penalties` is present only if there are any, and its points are negative. */
  part: z.enum(['safety', 'recovery', 'detection', 'availability', 'economy', 'penalties']),
  points: z.number(),
  of: z.number(),
  /** The breakdown of this part's points. */
  reasons: z.array(
    z.object({
      /** What is judged, such as `recoveryTime`. */
      kind: z.string(),
      points: z.number(),
      of: z.number(),
      why: localText,
    }),
  ),
});
export type ScorePart = z.infer<typeof scorePart>;

export const drillScore = z.object({
  formula,
  /** An integer from 0 to 100. */
  total: z.number(),
  parts: z.array(scorePart),
  /** Why the score is capped, if it is. */
  cappedBy: localText.nullable(),
  /** The penalty for unsafe actions. */
  unsafePoints: z.number(),
});
export type DrillScore = z.infer<typeof drillScore>;

/** The times that an experienced operator needs. */
const parTimes = z.object({ detectMs: z.number(), locateMs: z.number(), recoverMs: z.number() });
export type ParTimes = z.infer<typeof parTimes>;

export const injectedStep = z.object({
  /** Relative to the injection; negative for an earlier decoy. */
  atMs: z.number(),
  what: localText,
  members: z.array(member),
  /** A harmless step that is meant to look suspicious. */
  decoy: z.boolean(),
});
export type InjectedStep = z.infer<typeof injectedStep>;

/** The summary of a finished run. */
export const pastRun = z.object({
  run: z.string(),
  drill: z.string(),
  engine: engineName,
  startedAtMs: z.number(),
  operator: drillOperator,
  autopilot: z.boolean(),
  unassisted: z.boolean(),
  assisted: drillRunView.shape.assisted,
  formula,
  result: z.enum(['passed', 'failed', 'aborted']),
  isUnsafe,
  /** 0 to 100. */
  total: z.number(),
  /** Measured from the first symptom; null if the incident was never detected. */
  detectMs: z.number().nullable(),
  /** Measured from the incident declaration. */
  locateMs: z.number().nullable(),
  /** Measured from the first symptom. */
  recoverMs: z.number().nullable(),
  /** Lost acknowledged writes, of which `excess` were avoidable; null if they could not be checked. */
  lost: z.number().nullable(),
  excess: z.number().nullable(),
  unsafePoints: z.number(),
});
export type PastRun = z.infer<typeof pastRun>;

/** Whether a person completed the run without the autopilot or an incident. Only such runs count as practice. */
export function isPracticeRun({ operator, autopilot, assisted, result }: PastRun): boolean {
  return operator === 'person' && !autopilot && !assisted && result !== 'aborted';
}

export type Headline = PastRun['result'] | 'recoveredUnsafely';

/** What a person is shown in place of `result`, which stays `passed` after lasting harm or a skipped precaution. Takes a summary or a report. */
export function headlineOf(
  run: Pick<PastRun, 'result'> & (Pick<PastRun, 'isUnsafe'> | SafetyFindings),
): Headline {
  const wasUnsafe = 'isUnsafe' in run ? run.isUnsafe : isUnsafeReport(run);
  return run.result === 'passed' && wasUnsafe ? 'recoveredUnsafely' : run.result;
}

export function countSafePasses(runs: readonly PastRun[], drill: string): number {
  return runs.filter((run) => run.drill === drill && isPracticeRun(run) && headlineOf(run) === 'passed')
    .length;
}

type SafetyFindings = Pick<DrillReport, 'skippedPrecautions' | 'endState'>;

export function isUnsafeReport({ skippedPrecautions, endState }: SafetyFindings): boolean {
  return skippedPrecautions.length > 0 || (endState?.harm ?? []).length > 0;
}

const observedEvidence = z.object({
  text: localText,
  source: z.enum(['log', 'word', 'files', 'check']),
  /** When it first appeared, relative to the injection; null if it did not appear in this run. */
  atMs: z.number().nullable(),
  /** The matching line or value. */
  excerpt: z.string().nullable(),
  /** It distinguishes the root cause from other causes of the same symptom. */
  isDecisive: z.boolean().optional(),
});
export type ObservedEvidence = z.infer<typeof observedEvidence>;

const skippedPrecaution = z.object({
  kind: z.enum(['saveLastCopy', 'startNewestFirst', 'waitForRejoin', 'copyFirst', 'exportTree']),
  /** What the operator did, and what it could have cost in this run. */
  what: localText,
  risk: localText,
});
export type SkippedPrecaution = z.infer<typeof skippedPrecaution>;

/** The state in which the operator left the ensemble, compared with its state before the fault. */
const endState = z.object({
  harm: z.array(
    z.object({
      kind: z.enum(['znodes', 'restart', 'membership', 'settings', 'service', 'cause']),
      what: localText,
      /** The members, or the first znode, that it concerns. */
      members: z.array(member).optional(),
      path: z.string().optional(),
      /** The temporary folder that holds a member's data. */
      folder: z.string().optional(),
    }),
  ),
  /** What could not be checked. It is neither harm nor evidence that there is none. */
  unknown: z.array(localText),
  /** The tree was compared with its state before the fault. */
  isTreeCompared: z.boolean(),
  /** Every member was restarted, and then served the same tree and the clients' requests. */
  hasRestarted: z.boolean(),
  /** The changed settings that the repair did not need. */
  needlessChanges: z.array(localText),
  /** Everything else that the operator left different. It costs no points. */
  differences: z.array(localText),
});
export type EndState = z.infer<typeof endState>;

/** The decisive step of an outcome that has failed. Its times are relative to the injection. */
const mistake = z.object({
  outcome: z.enum(['nothingWasLost', 'serviceIsBack', 'survivesRestart']),
  sentence: localText,
  /** Null if the evidence does not single out a step. */
  advice: localText.nullable(),
  /** The time of that action. Null if a step was left out, or if the evidence does not single one out. */
  atMs: z.number().nullable(),
  /** The times of the actions among which the evidence does not decide. */
  candidatesAtMs: z.array(z.number()),
});
export type Mistake = z.infer<typeof mistake>;

/** Where the avoidably lost writes were during the run. */
const writesAtRisk = z.object({
  count: z.number(),
  /** Each lasts until the next. `isBypassed`: a quorum served clients without them. */
  locations: z.array(z.object({ atMs: z.number(), holders: z.array(member), isBypassed: z.boolean() })),
  /** A copy that had them at the end. A path in the ensemble's folder is relative to it. */
  copy: z.string().nullable(),
});
export type WritesAtRisk = z.infer<typeof writesAtRisk>;

const typedCommand = z.object({ atMs: z.number(), member: member.nullable(), text: z.string() });
export type TypedCommand = z.infer<typeof typedCommand>;

/** The complete record of a finished run, and the only input for rendering reports. */
export const drillReport = z.object({
  format: z.literal(3),
  run: z.string(),
  engine: engineName,
  drill: z.object({
    id: z.string(),
    title: localText,
    lesson: localText.optional(),
    level: z.number(),
    mode: z.enum(['automatic', 'manual']),
    sources: z.array(localText),
    briefing: localText,
    symptoms: localText,
    question: localText,
    /** The accepted solutions. */
    accepted: z.array(localText),
    /** The steps of the reference solution. */
    reference: z.array(localText),
    /** The same incident on Apache ZooKeeper. */
    zookeeper: localText.optional(),
  }),
  operator: drillOperator,
  /** The run started with the autopilot, or the autopilot acted during it. */
  autopilot: z.boolean(),
  unassisted: z.boolean(),
  assisted: drillRunView.shape.assisted,
  surprise: z.boolean(),
  seed: z.string(),
  startedAtMs: z.number(),
  /** Wall-clock time; null if the run ended before the injection. */
  injectedAtMs: z.number().nullable(),
  endedAtMs: z.number(),
  /** Periods of system sleep, in wall time. Durations, `injectedAtMs`, `seconds` and `timeline` exclude them. */
  sleeps: z.array(z.object({ fromMs: z.number(), toMs: z.number() })).optional(),
  /** `passed` requires a correct diagnosis or a decision, a recovery, no avoidable loss and no unsafe action. */
  result: z.enum(['passed', 'failed', 'aborted']),
  /** Why the run did not pass. */
  problems: z.array(localText),
  /** The gravest comes first. */
  mistakes: z.array(mistake),
  writesAtRisk: writesAtRisk.optional(),
  /** Without a recovery: the success conditions that were not met at the end, and the first health findings. */
  unmet: z.object({ conditions: z.array(localText), findings: z.array(localText) }).optional(),
  moments: drillMilestones,
  /** The moment from which the response times count, relative to the injection. */
  firstSymptomMs: z.number(),
  /** When the operator received the drill's alert, relative to the injection; absent if never or unknown. */
  reportedMs: z.number().optional(),
  /** The drill's par times, or the reference solution's times on this machine where those are longer. */
  par: parTimes.extend({ measuredRuns: z.number() }),
  /** Measured from injection to recovery. */
  availability: z.object({
    /** The fraction of seconds with a successful probe. */
    slots: z.number(),
    /** The fraction of successful requests. Unknown outcomes count as failed. */
    requests: z.number(),
    /** The longest time without an acknowledged write. */
    longestOutageMs: z.number(),
  }),
  /** Null if data loss could not be checked. */
  loss: z
    .object({
      lost: z.number(),
      unavoidable: z.number(),
      excess: z.number(),
      /** The time from the last surviving write to the last lost write. */
      seconds: z.number(),
    })
    .nullable(),
  verdict: workloadVerdict.nullable(),
  diagnoses: drillRunView.shape.diagnoses,
  /** Relative to the injection; negative for a premature declaration. */
  declaredAtMs: z.array(z.number()),
  answer: diagnosis,
  evidence: z.array(observedEvidence),
  hintsTaken: z.number(),
  /** The text of the revealed hints. */
  hints: z.array(localText),
  actions: z.array(operatorAction),
  /** The operator's checks and copies in the console, which are not scored. */
  checks: z.array(z.object({ atMs: z.number(), text: localText })),
  /** What the operator typed in the drill's terminal, or with a null member at the CLI's prompt. */
  commands: z.array(typedCommand),
  /** Present if the operator made the decision of a guided drill. */
  decision: decisionMade.extend({ atMs: z.number(), question: localText }).optional(),
  /** The machine was too slow for the times of this run to be scored. */
  wasMachineSlow: z.literal(true).optional(),
  skippedPrecautions: z.array(skippedPrecaution),
  /** Absent if the end state was not checked, as in an aborted run. */
  endState: endState.optional(),
  /** Whether the drill's own application has recovered. It does not change the score. */
  application: z.object({ answer: z.enum(['yes', 'no', 'unknown']), reasons: z.array(localText) }).optional(),
  /** The remark in the user reports, if it pointed to the cause. */
  relevantRemark: localText.optional(),
  /** Blast radius: working members that the operator disrupted but the reference solution does not. */
  blast: z.array(member),
  /** Includes decoys. */
  injected: z.array(injectedStep),
  faults: z.array(faultRecord),
  timeline: z.array(ensembleEvent),
  /** The states of the writes and the members until the end of the run, in wall time. Absent if no ensemble has started. */
  lanes: lanes.optional(),
  seconds: z.array(workloadSecond),
  score: drillScore,
  /** The autopilot's actions and escalations. */
  autopilotTold: z.array(displayText),
});
export type DrillReport = z.infer<typeof drillReport>;
