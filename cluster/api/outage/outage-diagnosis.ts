/** The result of diagnosing a ZooKeeper outage from logs and other files (`muster diagnose`). */
import { z } from 'zod';
import { displayText } from '../display-text.ts';
import { processLogLevels } from '../history/process-logs.ts';
import { outageCauses } from './outage-causes.ts';
import { planStep, repairPlan } from './repair-plan.ts';

const outageCause = z.enum(outageCauses);

/** A line of the input. `line` starts at 1, and is null for a fact about a whole file, such as its size. */
const evidenceLine = z.object({
  /** A file in an archive is named `ARCHIVE:PATH`. */
  file: z.string(),
  line: z.number().nullable(),
  /** Control characters are escaped. */
  text: z.string(),
});
export type EvidenceLine = z.infer<typeof evidenceLine>;

const diagnosedCause = z.object({
  cause: outageCause,
  /** `resolved`: a recovery follows the last evidence. */
  state: z.enum(['active', 'resolved']),
  /** The id of the affected server; null if it is unknown or if no single server is affected. */
  member: z.number().nullable(),
  /** The name of that server. A stored report may lack it. */
  server: displayText.optional(),
  title: displayText,
  what: displayText,
  /** The likeliest fix, with any condition for its safety. Null for a consequence or a resolved cause. */
  fix: displayText.nullable(),
  /** The other explanations, the likeliest first. */
  alternatives: z.array(displayText),
  evidence: z.array(evidenceLine),
  /** The listed cause that explains this one. */
  consequenceOf: outageCause.nullable(),
  /** The time of the cause's first evidence, in the form of `logEntry.at`. */
  firstAt: z.number().nullable(),
  lastAt: z.number().nullable(),
  /** The steps of the plan if this cause needs a server to be started or its data to be changed. */
  steps: z.array(planStep),
  /** The runbook page, and the built-in drill that practises this cause. */
  page: z.string(),
  drill: z.string().nullable(),
});
export type DiagnosedCause = z.infer<typeof diagnosedCause>;

/** Messages that show no cause. */
const logNote = z.object({
  kind: z.enum(['explained', 'notUnderstood']),
  what: displayText,
  evidence: z.array(evidenceLine),
});
export type LogNote = z.infer<typeof logNote>;

/** `down`: the process exited. `unknown`: it runs, but the log does not show its role. */
export const loggedRoles = [
  'leader',
  'follower',
  'observer',
  'standalone',
  'looking',
  'down',
  'unknown',
] as const;
export type LoggedRole = (typeof loggedRoles)[number];

const serverHistory = z.object({
  member: z.number().nullable(),
  /** The container, host or file name. It is unique in a diagnosis. */
  name: z.string(),
  version: z.string().nullable(),
  /** Consecutive periods, oldest first. */
  roles: z.array(
    z.object({ from: z.number(), to: z.number(), role: z.enum(loggedRoles), epoch: z.number().nullable() }),
  ),
  /** The times at which the process started. */
  starts: z.array(z.number()),
});
export type ServerHistory = z.infer<typeof serverHistory>;

const logEntry = z.object({
  file: z.string(),
  /** The first of its lines. An entry includes the stack trace that follows its message. */
  line: z.number(),
  /** The `name` of a server or client. */
  source: z.string(),
  member: z.number().nullable(),
  /** Epoch milliseconds. Most layouts have no time zone; their times are read as UTC and must be shown as UTC. */
  at: z.number().nullable(),
  level: z.enum(processLogLevels),
  text: z.string(),
  /** The cause for which this entry is evidence. */
  cause: outageCause.nullable(),
});

/** One statement in the summary of the logs. `incomplete` says that the others are based on a part of a log. */
const activity = z.object({
  kind: z.enum(['withoutQuorum', 'elections', 'restarts', 'expiredSessions', 'warning', 'incomplete']),
  member: z.number().nullable(),
  count: z.number(),
  /** The start of the period, in the form of `logEntry.at`. */
  from: z.number().nullable(),
  to: z.number().nullable(),
  what: displayText,
  /** One occurrence of a warning. */
  example: z.string().nullable(),
});
export type Activity = z.infer<typeof activity>;

/** What Muster lacks to name a cause. `collect` reads it from the servers, and `report` saves a file for asking others. */
const missingEvidence = z.object({ what: displayText, actions: z.array(z.enum(['collect', 'report'])) });
export type MissingEvidence = z.infer<typeof missingEvidence>;

export const inputKinds = [
  'serverLog',
  'clientLog',
  'scriptOutput',
  'configuration',
  'dynamicConfiguration',
  'myid',
  'fourLetterWord',
  'listing',
  'dataFile',
  'manifest',
  'containers',
] as const;
export type InputKind = (typeof inputKinds)[number];

export const outageDiagnosis = z.object({
  /** `active`: a cause is active. `resolved`: all causes are history. `unknown`: the evidence shows no cause. */
  verdict: z.enum(['active', 'resolved', 'unknown']),
  summary: displayText,
  /** The fix of the first cause. */
  fix: displayText.nullable(),
  /** Active causes come first, and among them the most fundamental. */
  causes: z.array(diagnosedCause),
  notes: z.array(logNote),
  /** The repair plan, or null if nothing needs to be done. */
  plan: repairPlan.nullable(),
  /** Whether every server serves all transactions of the earlier copies. Null if none were given. */
  isVerified: z.boolean().nullable(),
  /** `isVerified` in words, with the reasons and anything that was given up. */
  verification: displayText.nullable(),
  /** Settings that can lead to an outage. They are not causes. */
  risks: z.array(
    z.object({
      risk: z.string(),
      member: z.number().nullable(),
      server: displayText.optional(),
      what: displayText,
      evidence: z.array(evidenceLine),
    }),
  ),
  activity: z.array(activity),
  /**
   * The evidence to obtain next. It is null if the cause is known, or if nothing is missing. A diagnosis that release
   * 0.4 stored lacks it.
   */
  nextStep: missingEvidence.nullable().default(null),
  /** The evidence that is missing, with the commands that collect it. */
  missing: z.array(planStep),
  servers: z.array(serverHistory),
  inputs: z.array(z.object({ file: z.string(), kinds: z.array(z.enum(inputKinds)) })),
  unrecognized: z.array(z.object({ file: z.string(), reason: displayText })),
  /** The host, container and pod names in the input, for a report that replaces them. */
  hosts: z.array(z.string()),
  /** The merged log, oldest first: the evidence with its context, and the end of each log. */
  log: z.object({ entries: z.array(logEntry), omitted: z.number() }),
});
export type OutageDiagnosis = z.infer<typeof outageDiagnosis>;
