/** API commands for drills. */

import { z } from 'zod';
import { engineName } from '../engine/engine-schemas.ts';
import { ensembleView } from '../ensemble/ensemble.ts';
import { incidentId } from '../outage/incidents.ts';
import { drillAuthoringCommands } from './drill-authoring.ts';
import { campaignCommands } from './drill-campaigns.ts';
import { drillReport, pastRun } from './drill-report.ts';
import { drillSharingCommands, playerName } from './drill-sharing.ts';
import {
  decisionMade,
  diagnosis,
  drillOperator,
  drillRunView,
  drillSummary,
  localText,
  submittedDiagnosis,
  successCondition,
} from './drills.ts';
import { incidentCause } from './incident-causes.ts';
import { approval, savedDrillCommands } from './saved-drills.ts';

export const drillBriefing = z.object({
  summary: drillSummary,
  briefing: localText,
  members: z.number(),
  question: localText,
  isPlannedWork: drillRunView.shape.isPlannedWork,
  hints: z.number(),
  isSelfPaced: z.boolean().optional(),
  limitMs: z.number(),
  /** The names of the drill's scripted incorrect responses. */
  wrongWays: z.array(z.string()),
  /** The names of the scripts of other accepted solutions. */
  acceptedWays: z.array(z.string()).optional(),
  hasAutopilot: z.boolean(),
  /** The shell command of the drill's application, for which `drill.start` needs an `approval`. */
  command: z.string().optional(),
  /** The faults and solutions; null unless requested. */
  spoilers: z
    .object({
      /** One line per injection step. */
      method: z.array(localText),
      answer: z.object({ members: z.array(z.string()), cause: incidentCause }),
      accepted: z.array(localText),
      unsafe: z.array(localText),
    })
    .nullable(),
});
export type DrillBriefing = z.infer<typeof drillBriefing>;

const drillRequest = z.object({
  /** An id from `drill.list`; null picks a surprise drill. */
  drill: z.string().max(100).nullable(),
  /** Restricts a surprise drill to this level. */
  level: z.number().int().min(1).max(5).optional(),
  /** Restricts a surprise drill to the last track of the course. */
  final: z.boolean().optional(),
  /** Defaults to the drill's first engine, or to Raft for a surprise drill. */
  engine: engineName.optional(),
  unassisted: z.boolean().optional(),
  operator: drillOperator.default('person'),
  autopilot: z.boolean().default(false),
  /** A tutorial then injects its fault only after `drill.begin`. */
  waitsForBegin: z.boolean().optional(),
  approval,
  /** Null picks a random seed. */
  seed: z.string().max(100).nullable().default(null),
  /** How long the success criteria must hold; null uses the drill's value. */
  holdMs: z.number().int().min(0).max(600_000).nullable().default(null),
});

const noInputOrOutput = { input: z.object({}), output: z.null() } as const;

export const drillCommands = {
  'drill.list': {
    description: 'Lists the drills of one engine, or all drills on their default engines.',
    access: 'read',
    input: z.object({ engine: engineName.optional() }),
    output: z.array(drillSummary),
  },
  'drill.show': {
    description: 'Returns a drill’s briefing.',
    access: 'read',
    input: z.object({
      drill: z.string().max(100),
      engine: engineName.optional(),
      spoilers: z.boolean().default(false),
      /** Returns the briefing and question of unassisted mode, which do not suggest the cause. */
      unassisted: z.boolean().optional(),
    }),
    output: drillBriefing,
  },
  'drill.start': {
    description: 'Starts a drill in a separate ensemble with its own console.',
    access: 'write',
    drill: { isForbiddenToOperators: true, isScored: false },
    timeoutMinutes: 2,
    input: drillRequest,
    output: z.object({
      run: z.string(),
      /** The console URL, including the token. */
      console: z.string(),
      dataFolder: z.string(),
    }),
  },
  'drill.read': {
    description: 'Returns the current or last drill run, or null.',
    access: 'read',
    input: z.object({}),
    output: drillRunView.nullable(),
  },
  'drill.installZooKeeper': {
    description: 'Downloads Apache ZooKeeper with Maven, for the drills on that engine.',
    access: 'write',
    drill: { isScored: false },
    timeoutMinutes: 20,
    ...noInputOrOutput,
  },
  'drill.begin': {
    description: 'Starts the timer of a tutorial that is waiting for its operator.',
    access: 'write',
    drill: { isScored: false },
    ...noInputOrOutput,
  },
  'drill.declare': {
    description: 'Declares an incident, which records the time to detect.',
    access: 'write',
    drill: { isScored: false },
    ...noInputOrOutput,
  },
  'drill.diagnose': {
    description: 'Submits a diagnosis.',
    access: 'write',
    drill: { isScored: false },
    input: diagnosis,
    output: submittedDiagnosis
      .omit({ atMs: true, diagnosis: true })
      .extend({ guessesLeft: z.number(), needsSetting: z.boolean() }),
  },
  'drill.decide': {
    description:
      'Answers the question of a guided drill with the number of a choice, and returns the outcome.',
    access: 'write',
    drill: { isScored: false },
    input: z.object({ choice: z.number().int().min(1) }),
    output: decisionMade,
  },
  'drill.locateCopy': {
    description:
      'Names the folder or file with a copy that Muster has not found. Null means that there is none.',
    access: 'write',
    drill: { isScored: false },
    input: z.object({ path: z.string().min(1).max(4_096).nullable() }),
    output: z.null(),
  },
  'drill.hint': {
    description: 'Reveals the next hint, at a penalty.',
    access: 'write',
    drill: { isScored: false },
    input: z.object({}),
    output: z.object({ hint: localText, left: z.number() }),
  },
  'drill.doctor': {
    description: 'Returns the findings and success conditions, at a penalty in unassisted mode.',
    access: 'write',
    drill: { isScored: false },
    input: z.object({}),
    output: z.object({ ensemble: ensembleView, conditions: z.array(successCondition) }),
  },
  'drill.assist': {
    description:
      "Marks a run as assisted by Muster's diagnosis. An incident needs a guided run, and is deleted with it.",
    access: 'write',
    drill: { isScored: false },
    input: z.object({ incident: incidentId.optional() }),
    output: z.null(),
  },
  'drill.finish': {
    description:
      'Gives up: ends the run with a score and a debrief. It fails, unless the ensemble has recovered and completes its hold period.',
    access: 'write',
    drill: { isScored: false },
    ...noInputOrOutput,
  },
  'drill.abort': {
    description: 'Aborts the drill run.',
    access: 'write',
    drill: { isScored: false },
    timeoutMinutes: 1,
    ...noInputOrOutput,
  },
  'drill.history': {
    description:
      'Lists past runs of one drill or of all, newest first. With `player`, they are imported results.',
    access: 'read',
    input: z.object({ drill: z.string().max(100).nullable().default(null), player: playerName.optional() }),
    output: z.array(pastRun),
  },
  'drill.report': {
    description: 'Returns a run’s report.',
    access: 'read',
    input: z.object({ run: z.string().max(200) }),
    output: drillReport,
  },
  'drill.document': {
    description: 'Returns a report as self-contained HTML or Markdown, also for runs of other versions.',
    access: 'read',
    input: z.object({
      run: z.string().max(200),
      /** Another run to compare with, step by step. */
      beside: z.string().max(200).nullable().default(null),
      format: z.enum(['html', 'md']),
      language: z.enum(['en', 'zh']),
      /** While the run is being verified, an HTML page with what is known so far is returned instead of an error. */
      provisional: z.boolean().optional(),
    }),
    output: z.object({
      text: z.string(),
      isProvisional: z.literal(true).optional(),
      /** The report includes commands that the operator typed. */
      hasCommands: z.boolean().optional(),
      /** The run has failed or was unsafe, so the drill is worth repeating. */
      hasFailed: z.boolean().optional(),
      /** The options that reproduce the run; null for a stored report of another version. */
      order: z
        .object({
          drill: z.string(),
          engine: engineName,
          seed: z.string(),
          operator: drillOperator,
          autopilot: z.boolean(),
          unassisted: z.boolean(),
          /** Present for a surprise drill. Start a run with this seed and no drill id to repeat the incident. */
          surpriseSeed: z.string().optional(),
        })
        .nullable(),
    }),
  },
  ...drillAuthoringCommands,
  ...savedDrillCommands,
  ...drillSharingCommands,
  ...campaignCommands,
} as const;
