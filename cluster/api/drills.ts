/** Drills as the console, the command line and the reports see them, and a run while it lasts. */
import { z } from 'zod';
import { member } from './member-id.ts';

/** A text in the languages of the console; a plain one is English, and shown in every language. */
export const localText = z.union([z.string(), z.object({ en: z.string(), zh: z.string() })]);
export type LocalText = z.infer<typeof localText>;

export function textIn(text: LocalText, language: 'en' | 'zh'): string {
  return typeof text === 'string' ? text : text[language];
}

/** What can be behind an incident, by the layer it lies in: the same list whatever the drill, so that it gives nothing away. */
export const causesByLayer = {
  process: ['processEnded', 'processPaused', 'starved', 'plannedWork'],
  network: ['partition', 'oneWayLink', 'partialLinks', 'slowLinks', 'unreliableLinks', 'clientLinks'],
  disk: [
    'diskFull',
    'diskFailing',
    'diskSlow',
    'damagedLog',
    'damagedSnapshot',
    'directoryLost',
    'writesLost',
  ],
  control: ['clockWrong', 'wrongConfiguration', 'wrongMembership', 'removedMemberBack', 'oldBackup'],
  store: ['applyStalled', 'divergence', 'overload', 'deletedByClient'],
} as const;
export const incidentCause = z.enum(Object.values(causesByLayer).flat());
export type IncidentCause = z.infer<typeof incidentCause>;

/** The operator's answer to "what is wrong, and where?". */
export const diagnosis = z.object({
  /** The members it lies with, in any order; none: with the clients. */
  members: z.array(member),
  cause: incidentCause,
});
export type Diagnosis = z.infer<typeof diagnosis>;

/** What an operator did that can cost data or service. */
export const unsafeKind = z.enum([
  'forcedWithQuorum',
  'emptyVoter',
  'wipedWithoutArchive',
  'cutLogWithPeer',
  'divergentSource',
  'twoVotersDown',
  'restartedAll',
  'restoredWithoutBump',
  'forcedWithoutFence',
  'copiedDirectory',
]);
export type UnsafeKind = z.infer<typeof unsafeKind>;

export const unsafeAct = z.object({ kind: unsafeKind, weight: z.number(), why: localText });
export type UnsafeAct = z.infer<typeof unsafeAct>;

/** One command that changes something. Looking is free and not listed. */
export const operatorAction = z.object({
  /** Since the injection; before it, negative. */
  atMs: z.number(),
  /** A command of the console API, and what went in. */
  command: z.string(),
  input: z.json(),
  /** As a person would say it, such as `start member 2`. */
  text: localText,
  outcome: z.enum(['done', 'refused']),
  /** Why it was refused. */
  problem: z.string().nullable(),
  /** Members it was about. */
  members: z.array(member),
  /** Those of them that worked until then. */
  disturbed: z.array(member),
  unsafe: z.array(unsafeAct),
});
export type OperatorAction = z.infer<typeof operatorAction>;

/**
 * The moments that the score is made of, in milliseconds since the injection: since the first step of the
 * method that is no decoy. Null: not yet, or never.
 */
export const drillMoments = z.object({
  /** The service was first felt to be bad. */
  breachedMs: z.number().nullable(),
  /** The product named the trouble by itself. */
  alarmedMs: z.number().nullable(),
  /** The operator declared the incident, or first did something right about it. */
  declaredMs: z.number().nullable(),
  /** The right diagnosis was submitted. */
  locatedMs: z.number().nullable(),
  /** The service was good again. */
  mitigatedMs: z.number().nullable(),
  /** From then on everything that success asks for was so, for as long as it had to hold. */
  recoveredMs: z.number().nullable(),
});
export type DrillMoments = z.infer<typeof drillMoments>;

export const drillPhase = z.enum([
  /** The ensemble is founded, the workload begins, everything is prepared. */
  'preparing',
  /** It has to work as it should before anything is broken. */
  'steady',
  /** Something is wrong, or about to be. */
  'running',
  /** Success, if it stays so. */
  'holding',
  /** Faults are undone, the workload ends, everything is judged. */
  'debriefing',
  'finished',
]);
export type DrillPhase = z.infer<typeof drillPhase>;

/** Who acts: a person, one of the drill's own scripts, or nobody. */
export const drillOperator = z
  .string()
  .regex(/^(?:person|none|reference|wrong(?::[\w-]+)?)$/, 'person, none, reference, wrong or wrong:NAME');

export const drillSummary = z.object({
  id: z.string(),
  title: localText,
  level: z.number(),
  mode: z.enum(['active', 'passive']),
  /** Where it comes from: `built-in`, or the path of its file. */
  origin: z.string(),
  /** The incidents behind it. */
  grounding: z.array(localText),
  members: z.number(),
  /** Of runs by persons. */
  runs: z.number(),
  lastScore: z.number().nullable(),
  bestScore: z.number().nullable(),
  lastPassedAtMs: z.number().nullable(),
  /** Why it cannot run on this operating system; absent if it can. */
  unavailable: localText.optional(),
});
export type DrillSummary = z.infer<typeof drillSummary>;

/** `partly`: the cause is right, and some of the members: the truth as far as it was seen. */
export const givenDiagnosis = z.object({
  atMs: z.number(),
  diagnosis,
  right: z.boolean(),
  partly: z.boolean().default(false),
});
export type GivenDiagnosis = z.infer<typeof givenDiagnosis>;

/** A run as its operator may see it: nothing here says what was injected. */
const drillProgress = z.object({
  run: z.string(),
  drill: z.string(),
  title: localText,
  level: z.number(),
  mode: z.enum(['active', 'passive']),
  autopilot: z.boolean(),
  operator: drillOperator,
  phase: drillPhase,
  briefing: localText,
  /** What users report, once something is wrong. */
  symptoms: localText.nullable(),
  question: localText,
  /**
   * Since the phase `running` began, as all times here; null before it. The injection comes some time after that,
   * and when it does is for the operator to notice.
   */
  elapsedMs: z.number().nullable(),
  limitMs: z.number(),
  moments: drillMoments,
  /** Answers given so far; whether the last one was right shows at once. */
  diagnoses: z.array(givenDiagnosis),
  hints: z.object({ taken: z.array(localText), left: z.number(), price: z.number() }),
  actions: z.array(operatorAction),
  /** For how long everything has to be as it should be, until the run is over. */
  holdMs: z.number(),
  /** How much longer it has to hold; null: it does not hold. */
  holdLeftMs: z.number().nullable(),
});
export type DrillProgress = z.infer<typeof drillProgress>;

/** The same, as a console shows it. */
export const drillRunView = drillProgress.extend({
  /** Address of the console of its ensemble, token included; null: it is this one. */
  console: z.string().nullable(),
  /** What came of it, once its report can be read. */
  outcome: z.object({ result: z.enum(['passed', 'failed', 'aborted']), total: z.number() }).nullable(),
});
export type DrillRunView = z.infer<typeof drillRunView>;
