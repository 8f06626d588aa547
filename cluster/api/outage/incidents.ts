/** Schemas and commands for incidents: the saved evidence, plan and progress of an outage. No input is a shell command. */

import { z } from 'zod';
import { displayText } from '../display-text.ts';
import { terminalKey } from '../ensemble/terminal.ts';
import { hostsRequest } from '../remote/connections.ts';
import { copiesComparison } from './data-copies.ts';
import { outageDiagnosis } from './outage-diagnosis.ts';
import { rehearsalCheck, rehearsalView } from './rehearsal.ts';
import { deploymentNames, planPhases, planStep, repairPlan, supervisorNames } from './repair-plan.ts';
import { restartCheck } from './restart-check.ts';
import { serviceReport } from './service-report.ts';

/** The name of its folder. */
export const incidentId = z.string().regex(/^\w[\w.-]{0,99}$/);
/** The folder of one round of evidence. The first dropped files are in `files`. */
export const collectionName = z.string().regex(/^(?:files|evidence-\d{1,6})$/);
/** A value that matches this pattern needs no quoting, so it can replace a placeholder at any depth of a command. */
export const placeholderValue = /^(?:[\w/][\w./:@-]{0,300})?$/;
export const placeholderValues = z.record(
  z.string().regex(/^[A-Z_]{1,20} \d{0,3}$/),
  z.string().regex(placeholderValue),
);

/** What a person has stated or decided. Each has the meaning of the option of `muster diagnose`. */
export const incidentChoices = z.object({
  survivor: z
    .string()
    .regex(/^[A-Z]{1,2}$/)
    .optional(),
  without: z.array(z.number().int().nonnegative()).max(32).optional(),
  deployment: z.enum(deploymentNames).optional(),
  supervisor: z.enum(supervisorNames).optional(),
  stopped: z.boolean().optional(),
});
export type IncidentChoices = z.infer<typeof incidentChoices>;

/** The servers of a rolling restart. All servers are checked in any case. */
export const restartSelection = z.object({
  /** Names or ids. By default, every server is restarted. */
  only: z.array(z.string().min(1).max(300)).min(1).max(32).readonly().optional(),
  onlyPending: z.boolean().optional(),
  /** These servers are not restarted, and need not be serving. */
  without: incidentChoices.shape.without,
  /** The check starts no trial server, so a changed command or setting is unknown. */
  withoutTrial: z.boolean().optional(),
  /** Each server may lose what one has lost in the previous run. */
  acceptsLosses: z.boolean().optional(),
});
export type RestartSelection = z.infer<typeof restartSelection>;

const phaseName = z.enum(planPhases);

const incidentPhase = z.object({
  name: phaseName,
  text: displayText,
  /** `ticked`: a person has stated that it is done. `shared`: a person has done some of its steps. */
  state: z.enum(['pending', 'running', 'done', 'ticked', 'shared', 'failed']),
  /** The steps for a person who runs the phase by hand. */
  steps: z.array(planStep),
  /** The steps that Muster has begun, with the end of their output. */
  output: z.array(z.object({ text: displayText, output: z.string() })),
});
export type IncidentPhase = z.infer<typeof incidentPhase>;

const incidentPlan = repairPlan
  .pick({ kind: true, confirm: true, choices: true, isOptional: true, summary: true })
  .extend({
    /** A key that is equal for two plans that treat the data in the same way. */
    method: z.string(),
    /** The part of the summary that says what it gives up. */
    loss: z.array(displayText).readonly(),
    phases: z.array(incidentPhase),
    needsHistory: z.boolean(),
    needsDeployment: z.boolean(),
    /** A disk is foreign. `without` is the choice that leaves it out, or empty if the others would have no quorum. */
    foreignDisk: z.object({ without: z.array(z.number()) }).optional(),
  });
export type IncidentPlan = z.infer<typeof incidentPlan>;

const question = z.object({
  /** An answer names it, so that a late one cannot apply to another plan. */
  id: z.string(),
  /** `request` asks a person to act, and `helper` for the permission to create a container or pod. */
  kind: z.enum([...planPhases, 'request', 'helper']),
  texts: z.array(displayText),
});
export type IncidentQuestion = z.infer<typeof question>;

export const incidentAnswer = z.object({
  question: z.string().max(64),
  answer: z.enum(['yes', 'no', 'ticked']),
});
export type IncidentAnswer = z.infer<typeof incidentAnswer>;

export const runEnding = z.object({
  /** `planned`: a dry run. `blocked` needs a decision or access, and `waiting` an action of a person. */
  outcome: z.enum(['verified', 'planned', 'declined', 'blocked', 'waiting', 'failed', 'interrupted']),
  texts: z.array(displayText).readonly(),
  /** It precedes `texts`. */
  report: serviceReport.optional(),
  /** A refused rolling restart can continue without the servers with these ids. */
  without: z.array(z.number()).optional(),
  /** A rolling restart has ended at a server that lost something, and can continue if that is accepted. */
  hasLosses: z.boolean().optional(),
  /** The servers that run with a change that has failed. The next rolling restart must include them. */
  undoOn: z.array(z.string()).readonly().optional(),
  /** A rolling restart cannot continue before a recovery. */
  needsRecovery: z.boolean().optional(),
});
export type RunEnding = z.infer<typeof runEnding>;

const serverState = z.enum(['serving', 'running', 'stopped', 'unknown']);

const incidentServer = z.object({
  id: z.number().nullable(),
  /** The state in the latest evidence. */
  state: serverState,
  hasData: z.boolean(),
  /** The state after the steps that have run since. */
  lastState: serverState,
  /** The name of its host or container. */
  name: z.string().optional(),
  /** The server's name in a sentence. */
  label: displayText.optional(),
  clientPort: z.string().optional(),
  /** The server's `dataDir` and `dataLogDir`. */
  folders: z.array(z.string()),
});
export type IncidentServer = z.infer<typeof incidentServer>;

export const incidentProgress = z.object({
  /** The first cause of the outage. */
  title: displayText.nullable().default(null),
  /** Counts the diagnoses. */
  revision: z.number().default(0),
  /** The last evidence that shows the outage before any repair, and the last of all. */
  outage: collectionName.nullable().default(null),
  latest: collectionName.nullable().default(null),
  hasChanges: z.boolean().default(false),
  hasDataFiles: z.boolean().default(false),
  /** The first failed probe, if its connection was monitored. */
  detectedAtMs: z.number().nullable().default(null),
  /** When a step last installed recovered data on a server. */
  restoredAtMs: z.number().optional(),
  servers: z.array(incidentServer).default([]),
  /** The phases that were begun under earlier plans, oldest first. Their steps have no commands. */
  earlierPhases: z.array(incidentPhase).default([]),
  plan: incidentPlan.nullable().default(null),
  activity: displayText.nullable().default(null),
  question: question.nullable().default(null),
  /** The problems of the current or last run. */
  notices: z.array(displayText).default([]),
  ending: runEnding.nullable().default(null),
  /** What was decided and done, oldest first. */
  events: z.array(z.object({ atMs: z.number(), text: displayText })).default([]),
  /** The rehearsed copies, or null outside a rehearsal. `revision` is that of the rehearsed diagnosis. */
  copies: rehearsalView.extend({ revision: z.number() }).nullable().default(null),
  check: rehearsalCheck.nullable().default(null),
});
export type IncidentProgress = z.infer<typeof incidentProgress>;

const incidentSummary = z.object({
  id: incidentId,
  title: displayText,
  connection: z.string().nullable(),
  createdAtMs: z.number(),
  state: z.enum(['open', 'verified', 'replaced', 'unreadable']),
  /** The saved connection that has its name or one of its hosts. */
  connectionId: z.string().optional(),
  /** The data folder of the local ensemble that it concerns. */
  dataFolder: z.string().optional(),
  /** The state of the repair. It is present if a repair was begun and is not verified. */
  repair: z.object({ isRunning: z.boolean(), servers: z.array(incidentServer) }).optional(),
});
export type IncidentSummary = z.infer<typeof incidentSummary>;

const incidentView = incidentSummary.extend({
  folder: z.string(),
  /** `foreign`: it was created in another home, so Muster never reaches its hosts. */
  origin: z.enum(['own', 'foreign', 'sample']),
  sources: z.array(z.string()),
  sudo: z.boolean(),
  /** The name that must be typed before a server is changed. */
  protectedName: z.string().nullable(),
  choices: incidentChoices,
  values: placeholderValues,
  /** `elsewhere` is the CLI or another Muster process. */
  run: z.enum(['none', 'here', 'elsewhere']),
  progress: incidentProgress,
  /** `address` is that of its console, while its servers exist. */
  rehearsal: z
    .object({ progress: incidentProgress, isRunning: z.boolean(), address: z.string().nullable() })
    .nullable(),
});
export type IncidentView = z.infer<typeof incidentView>;

const incident = z.object({ id: incidentId });
/** `revision` only keeps a page from showing a cached response. */
const ofCollection = incident.extend({ collection: collectionName, revision: z.number() });
const hostsInput = hostsRequest.extend({ connection: z.string().max(40).nullable() });
/** These commands change no server. Some wait for a run to end. */
const local = { access: 'read', timeoutMinutes: 3, output: z.null() } as const;

export const incidentCommands = {
  'incident.list': {
    description: 'Lists the incidents, newest first.',
    access: 'read',
    input: z.object({}),
    output: z.array(incidentSummary),
  },
  'incident.measure': {
    description: 'Returns the bytes that each incident occupies on the disk.',
    ...local,
    input: z.object({}),
    output: z.record(z.string(), z.number()),
  },
  'incident.read': {
    description: 'Returns an incident with its plan and progress.',
    access: 'read',
    input: incident,
    output: incidentView,
  },
  'incident.diagnosis': {
    description: 'Returns the diagnosis of one round of evidence.',
    access: 'read',
    input: ofCollection,
    output: outageDiagnosis,
  },
  'incident.compare': {
    description: 'Compares the data files in one round of evidence.',
    access: 'read',
    timeoutMinutes: 60,
    input: ofCollection,
    output: z.object({ paths: z.array(z.string()), comparison: copiesComparison }),
  },
  'incident.checkKey': {
    description: 'Tells whether a key allows reaching hosts.',
    access: 'read',
    input: z.object({ key: terminalKey }),
    output: z.boolean(),
  },
  'incident.collect': {
    description:
      'Collects the hosts, plans, and waits before the first phase. A null id finds or creates the incident.',
    ...local,
    input: hostsInput.extend({ id: incidentId.nullable() }),
    output: incident,
  },
  'incident.restart': {
    description:
      'Checks whether the hosts are safe to restart. Unless it only checks, it then waits for approval.',
    ...local,
    input: hostsInput.extend({ onlyChecks: z.boolean(), selection: restartSelection.optional() }),
    output: incident,
  },
  'incident.readRestart': {
    description: 'Returns the last check of these hosts, and their last rolling restart.',
    access: 'read',
    input: hostsInput.pick({ sources: true }),
    output: z.object({ check: restartCheck.nullable(), incident: incidentView.nullable() }),
  },
  'incident.answer': {
    description: 'Answers the question of a run on real servers, such as whether to run the next phase.',
    access: 'write',
    drill: { isScored: false },
    input: incident.extend({ ...incidentAnswer.shape, key: terminalKey, name: z.string().max(100) }),
    output: z.null(),
  },
  'incident.pause': {
    description: 'Interrupts the run of an incident, so that it can be continued later or from the CLI.',
    ...local,
    // A server that was stopped for a restart is started first.
    timeoutMinutes: 11,
    input: incident,
  },
  'incident.decide': {
    description: 'Saves choices or accepts a loss, and plans again from the latest evidence.',
    ...local,
    input: incident.extend({
      key: terminalKey,
      choices: incidentChoices,
      confirm: z.string().max(64).nullable(),
    }),
  },
  'incident.tick': {
    description:
      'Records whether a person has done a phase. The last one diagnoses the evidence that it has collected.',
    ...local,
    input: incident.extend({ phase: phaseName, isDone: z.boolean() }),
  },
  'incident.fill': {
    description: 'Saves the values of the placeholders in the displayed commands. Muster never runs them.',
    ...local,
    input: incident.extend({ values: placeholderValues }),
  },
  'incident.rehearse': {
    description: 'Runs the plan on local servers with copies of the data.',
    ...local,
    input: incident.extend({ isStepwise: z.boolean() }),
  },
  'incident.answerRehearsal': {
    description: 'Answers the question of a rehearsal.',
    ...local,
    input: incident.extend(incidentAnswer.shape),
  },
  'incident.endRehearsal': {
    description: 'Stops the servers of a rehearsal and deletes their files. Its result stays.',
    ...local,
    input: incident,
  },
  'incident.sample': {
    description: 'Opens an incident with generated evidence.',
    ...local,
    input: z.object({}),
    output: incident,
  },
  'incident.delete': {
    description: 'Deletes an incident with its evidence and safety copies.',
    ...local,
    access: 'write',
    drill: { isScored: false },
    input: incident,
  },
} as const;

/** The commands of an incident concern no ensemble of a console, so the protection of its connection does not apply. */
export const isIncidentCommand = (name: string): boolean => Object.hasOwn(incidentCommands, name);
