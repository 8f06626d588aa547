/** Schemas for drills and for runs in progress. */
import { z } from 'zod';
import { apiMessages } from '#i18n/messages/api.en.ts';
import { displayText } from '../display-text.ts';
import { engineName } from '../engine/engine-schemas.ts';
import { member } from '../member-id.ts';
import { withMessage } from '../validation.ts';
import { incidentCause } from './incident-causes.ts';
import { skills } from './skill-names.ts';

/** Bilingual text. A plain string is English and is shown in every language. */
export const localText = z.union([z.string(), z.object({ en: z.string(), zh: z.string() })]);
export type LocalText = z.infer<typeof localText>;

export function textIn(text: LocalText, language: 'en' | 'zh'): string {
  return typeof text === 'string' ? text : text[language];
}

export const diagnosis = z.object({
  /** The affected members in any order; empty if the cause is on the client side. */
  members: z.array(member),
  cause: incidentCause,
  /** The setting or file that is wrong, such as `initLimit`. Naming it earns points if the answer has one. */
  setting: z.string().max(200).optional(),
});
export type Diagnosis = z.infer<typeof diagnosis>;

/** Operator actions that risk data loss or an outage. */
export const unsafeKind = z.enum([
  'forcedWithQuorum',
  'emptyVoter',
  'deletedWithoutArchive',
  'truncatedRecoverableLog',
  'divergentSource',
  'twoVotersDown',
  'restartedAll',
  'rebuiltWithoutNewEpoch',
  'forcedWithoutFence',
  'copiedDirectory',
  'stoppedWithoutQuorum',
]);
export type UnsafeKind = z.infer<typeof unsafeKind>;

/** `decisiveStep` is no rule of a drill: the debrief finds it from the outcome of the run. */
export const unsafeAction = z.object({
  kind: z.enum([...unsafeKind.options, 'decisiveStep']),
  penalty: z.number(),
  why: localText,
});
export type UnsafeAction = z.infer<typeof unsafeAction>;

/** A scored command. Commands that only inspect the ensemble are not recorded. */
export const operatorAction = z.object({
  /** Relative to the injection; may be negative. */
  atMs: z.number(),
  /** The name of the API command. */
  command: z.string(),
  input: z.json(),
  /** A readable description, such as `start member 2`. */
  text: localText,
  outcome: z.enum(['done', 'refused']),
  problem: displayText.nullable(),
  members: z.array(member),
  /** The subset of `members` that was working before the action. */
  disturbed: z.array(member),
  unsafe: z.array(unsafeAction),
  /** The points that a repair cost because the operator had not identified the fault. */
  price: z.number().optional(),
  /** It changed or removed data files of which Muster found no copy. */
  lacksCopy: z.literal(true).optional(),
});
export type OperatorAction = z.infer<typeof operatorAction>;

/** Scoring milestones, in milliseconds since the first step that is not a decoy; null until reached. */
export const drillMilestones = z.object({
  /** The service first degraded. */
  breachedMs: z.number().nullable(),
  /** The health check raised an alert. */
  alarmedMs: z.number().nullable(),
  /** The operator declared the incident or took the first correct action. */
  declaredMs: z.number().nullable(),
  /** The correct diagnosis was submitted. */
  locatedMs: z.number().nullable(),
  /** The service was restored. */
  mitigatedMs: z.number().nullable(),
  /** The success criteria were met, and then held for the required time. */
  recoveredMs: z.number().nullable(),
});
export type DrillMilestones = z.infer<typeof drillMilestones>;

export const drillPhase = z.enum([
  /** Bootstrapping the ensemble and starting the workload. */
  'preparing',
  /** Verifying the steady state before the injection. */
  'steady',
  /** The fault is active or about to be injected. */
  'running',
  /** The success criteria are met and must continue to hold. */
  'holding',
  /** Healing faults, stopping the workload and scoring. */
  'debriefing',
  'finished',
]);
export type DrillPhase = z.infer<typeof drillPhase>;

/** A human operator, no operator, or one of the drill's scripts. */
export const drillOperator = z
  .string()
  .regex(
    /^(?:person|none|reference|careless|(?:accepted|wrong)(?::[\w-]+)?)$/,
    withMessage(apiMessages.invalidOperator),
  );

/** Statistics of one drill in one mode. Scripted, autopilot and aborted runs are excluded. */
const practiceStats = z.object({
  runs: z.number(),
  lastScore: z.number().nullable(),
  bestScore: z.number().nullable(),
  lastPassedAtMs: z.number().nullable(),
  /** The scores come from the earlier formula, because no run has used the current one. */
  isEarlierFormula: z.boolean().optional(),
});
export type PracticeStats = z.infer<typeof practiceStats>;

/** The top-level statistics are those of guided mode. */
export const drillSummary = practiceStats.extend({
  id: z.string(),
  title: localText,
  /** What the drill teaches. It may name the cause, so it is absent until the drill has been played. */
  lesson: localText.optional(),
  /** For a search only, because they may name the cause. */
  keywords: localText.optional(),
  /** From the time that an experienced operator needs to recover, to the time limit. */
  duration: z.object({ parMs: z.number(), limitMs: z.number() }).optional(),
  level: z.number(),
  mode: z.enum(['automatic', 'manual']),
  /** `built-in`, or the path of the drill file. */
  origin: z.string(),
  /** The real incidents that the drill is based on. */
  sources: z.array(localText),
  members: z.number(),
  /** The number of incidents that guided runs show in turn; absent if there is one. */
  guidedIncidents: z.number().optional(),
  /** The kind of failure, by which the history groups the results. */
  skill: z.enum(skills).optional(),
  unassisted: practiceStats,
  /** The engines that the drill runs on; the first is its default. */
  engines: z.array(engineName),
  /** The engine that the statistics and the other fields refer to. */
  engine: engineName,
  /** Why it cannot run here; absent if it can. Only `drill.show` checks that the engine is installed. */
  unavailable: localText.optional(),
  /** `drill.installZooKeeper` would make it available. */
  isInstallable: z.boolean().optional(),
  /** Its workload is Kafka or HDFS, which needs a download. */
  hasApplication: z.boolean().optional(),
});
export type DrillSummary = z.infer<typeof drillSummary>;

export const submittedDiagnosis = z.object({
  atMs: z.number(),
  diagnosis,
  right: z.boolean(),
  /** The cause is correct, but the members are not. */
  partly: z.boolean().default(false),
  /** The fault exists, but it is not the root cause. This costs neither points nor an attempt. */
  isSecondary: z.boolean().optional(),
  /** The secondary fault is an effect of the root cause. */
  isConsequence: z.boolean().optional(),
  /** Present if the cause is correct, the answer has a setting and the diagnosis names one. */
  isSettingRight: z.boolean().optional(),
});
export type SubmittedDiagnosis = z.infer<typeof submittedDiagnosis>;

/** The points that each hint and the doctor cost. */
export function helpPrices(unassisted: boolean): { readonly hint: number; readonly doctor: number } {
  return unassisted ? { hint: 5, doctor: 10 } : { hint: 1, doctor: 0 };
}

/** The points for an incorrect diagnosis or decision, a skipped precaution, any lasting harm, and each needless act. */
export const mistakePrices = {
  diagnosis: 5,
  precaution: 30,
  harm: 30,
  election: 5,
  expiredSession: 2,
  changedSetting: 2,
} as const;

/** What the operator of a tutorial should do now. */
const tutorialStep = z.object({
  kind: z.enum(['begin', 'watch', 'diagnose', 'decide', 'repair', 'hold']),
  text: displayText,
  /** The member to start, if that is the repair. */
  member: member.optional(),
});
export type TutorialStep = z.infer<typeof tutorialStep>;

/** One step of a walk-through, which Muster checks. */
const walkthroughStep = z.object({
  text: localText,
  /** What to type, and in which member's shell. A step without a command is the decision or the diagnosis. */
  command: z.string().optional(),
  member: member.optional(),
  state: z.enum(['done', 'current', 'open']),
});
export type WalkthroughStep = z.infer<typeof walkthroughStep>;

/** The evidence that shows the correct answer, with its line if Muster has read one. */
const decisionClue = z.object({ text: localText, excerpt: z.string().nullable() });
export type DecisionClue = z.infer<typeof decisionClue>;

/** The operator's answer to the question of a guided drill. Only a wrong one has a `clue`. */
export const decisionMade = z.object({
  choice: localText,
  right: z.boolean(),
  outcome: localText,
  clue: decisionClue.optional(),
});

/** What an alert can say. A symptom is never a root cause. */
export const symptom = z.enum([
  'serverDown',
  'serverNotJoining',
  'slowWrites',
  'clientsCannotConnect',
  'noQuorum',
  'wrongData',
]);
export type Symptom = z.infer<typeof symptom>;

/** The state of one success check. */
export const successCondition = z.object({ text: displayText, isMet: z.boolean() });
export type SuccessCondition = z.infer<typeof successCondition>;

/** The operator's view of a run. It must not reveal what was injected. */
const drillProgress = z.object({
  run: z.string(),
  drill: z.string(),
  title: localText,
  level: z.number(),
  mode: z.enum(['automatic', 'manual']),
  autopilot: z.boolean(),
  operator: drillOperator,
  unassisted: z.boolean(),
  /** The operator has had Muster diagnose the drill's servers, in the console or in a shell. */
  assisted: z.boolean().optional(),
  /** While true, `drill`, `title`, `level` and `mode` are placeholders. */
  isConcealed: z.boolean(),
  /** The operator is shown no prices and no countdown. */
  isSelfPaced: z.boolean().optional(),
  phase: drillPhase,
  /** Present only while a person plays a tutorial in guided mode. */
  nextStep: tutorialStep.optional(),
  /** Present from the alert, while a person plays a drill with a walk-through in guided mode. */
  walkthrough: z.array(walkthroughStep).optional(),
  /** Present if the run asks for a decision instead of a diagnosis. `choices` is empty before the alert. */
  decision: z
    .object({
      question: localText,
      choices: z.array(localText),
      made: decisionMade.nullable(),
      /** The position of the correct choice, from 1. It is absent until the decision is made. */
      answer: z.number().optional(),
    })
    .optional(),
  /** The members of whose data Muster has found no copy. It asks the operator where the copy is. */
  missingCopies: z.array(member).optional(),
  /** The symptoms that the operator has been shown. */
  observedSymptoms: z.array(symptom).optional(),
  briefing: localText,
  /** The handover notes alone; null if there are none. */
  handover: localText.nullable(),
  /** The symptoms that users report; null before the incident. */
  symptoms: localText.nullable(),
  /** The monitoring alert; null before the incident. */
  alert: localText.nullable(),
  /** The condition of the alert has cleared. It can return. */
  isAlertResolved: z.boolean(),
  /** Messages that arrive during the incident, oldest first. */
  updates: z.array(localText),
  question: localText,
  /** There is no incident to declare and no root cause. `question` then says so. */
  isPlannedWork: z.boolean().optional(),
  /**
   * Null before the `running` phase. All times in this object are relative to the start of that phase, which
   * hides the time of the injection from the operator.
   */
  elapsedMs: z.number().nullable(),
  limitMs: z.number(),
  moments: drillMilestones,
  /** The root causes to choose from. */
  causes: z.array(incidentCause).optional(),
  diagnoses: z.array(submittedDiagnosis),
  guessesLeft: z.number(),
  /** The run cannot pass until a correct diagnosis is submitted, or its decision is made. */
  needsDiagnosis: z.boolean(),
  /** The diagnosis is correct, and submitting it again with the setting would earn more points. */
  needsSetting: z.boolean(),
  /** The time left to diagnose a recovered ensemble; null unless the run is waiting for that. */
  diagnosisLeftMs: z.number().nullable(),
  /** Why the run can no longer be passed; null while it can. */
  failure: displayText.nullable(),
  /** The first unsafe action and why it was unsafe; null if there was none. */
  failureDetail: localText.nullable(),
  /** Empty before the incident and in unassisted mode. */
  conditions: z.array(successCondition),
  /** The points that `drill.doctor` would cost now. */
  doctorPrice: z.number(),
  /** The points that `component.repair` would cost now if it repaired anything: `configuration`, another component, or any without a target. */
  repairPrices: z.object({
    configuration: z.number(),
    other: z.number(),
    withoutTarget: z.number().optional(),
  }),
  hints: z.object({ taken: z.array(localText), left: z.number(), price: z.number() }),
  actions: z.array(operatorAction),
  /** How long the success criteria must hold. */
  holdMs: z.number(),
  /** Null while the success criteria are not met. */
  holdLeftMs: z.number().nullable(),
});
export type DrillProgress = z.infer<typeof drillProgress>;

/** The run has done lasting harm or skipped a precaution. */
export const isUnsafe = z.boolean();

export const drillRunView = drillProgress.extend({
  /** The URL of the drill's console, including the token; null in that console itself. */
  console: z.string().nullable(),
  /** From the end of a run that was not aborted until its report: the verdicts that the provisional report has. */
  checked: z.array(z.enum(['serviceIsBack', 'survivesRestart'])).optional(),
  /** Set once the report is available. */
  outcome: z
    .object({ result: z.enum(['passed', 'failed', 'aborted']), isUnsafe, total: z.number() })
    .nullable(),
  /** The report is available, and no console has shown it yet. */
  isReportUnread: z.boolean().optional(),
});
export type DrillRunView = z.infer<typeof drillRunView>;
