/**
 * The schema of built-in and custom drill files. The terms probe, tolerance, method and rollbacks follow
 * Chaos Toolkit. Targets, arguments and texts may contain `$name` variables (see `variables.ts`).
 */

import { z } from 'zod';
import { applicationCommand } from '#api/drills/drill-authoring.ts';
import { localText, symptom, unsafeKind } from '#api/drills/drills.ts';
import { incidentCause } from '#api/drills/incident-causes.ts';
import { engineName } from '#api/engine/engine-schemas.ts';
import { autopilotPolicy } from '#api/ensemble/autopilot.ts';
import { settingsUpdate } from '#api/ensemble/settings.ts';
import { componentRepair } from '#api/faults/faults.ts';
import { safeguards } from '#api/faults/safeguards.ts';
import { workloadRequest } from '#api/workload/workload.ts';
import { bilingual } from '#i18n/chinese.ts';
import { drillMessages } from '#i18n/messages/drill.en.ts';
import {
  check,
  memberDiagnosis,
  methodStep,
  plainCommand,
  preparationStep,
  scriptStep,
} from './drill-steps.ts';
import { duration } from './duration.ts';
import { evidence } from './evidence.ts';

const roleName = z
  .string()
  .regex(/^[a-z][A-Za-z0-9]*$/, 'use letters and digits, starting with a lowercase letter');

const healthyCheck = { probe: 'health', tolerance: 'healthy' } as const;

const size = z.union([z.literal(1), z.literal(3), z.literal(5), z.literal(7)]);
const scriptName = z.string().regex(/^[\w-]+$/);

const ensemble = z.strictObject({
  size: size.default(3).describe('Number of members.'),
  engine: z.literal('raft').optional().describe('Has no effect; use `engines`.'),
  settings: settingsUpdate
    .default({})
    .describe('Settings that differ from the defaults, as in `muster settings`.'),
  safeguards: safeguards
    .prefault({})
    .describe('Safeguards to disable, so that the drill can demonstrate their purpose.'),
});

const unsafeRule = z.strictObject({
  action: unsafeKind.describe('The unsafe action.'),
  penalty: z
    .number()
    .min(0)
    .max(40)
    .optional()
    .describe('Penalty in points; 0 allows the action. Omit it for the default penalty.'),
  why: localText.describe('Explanation shown in the report.'),
  unless: z
    .array(check)
    .default([])
    .describe('No penalty applies if all these checks pass just before the action. Empty: no exemption.'),
});

const precaution = z.strictObject({
  kind: z
    .enum(['saveLastCopy', 'startNewestFirst'])
    .describe(
      '`saveLastCopy`: the data is copied before it can be overwritten by a leader; `startNewestFirst`: no member with older data is started before it.',
    ),
  members: z.array(z.string()).min(1).describe('The members with the newest data. One of them suffices.'),
});

const wrongScript = z.strictObject({
  name: scriptName.describe('The NAME in `muster drill run ID --operator wrong:NAME`.'),
  why: localText.describe('Why operators make this mistake, and its consequences.'),
  steps: z.array(scriptStep).describe('The steps of the script.'),
  expectedFindings: z
    .array(z.union([unsafeKind, z.literal('excessLoss'), z.literal('notRecovered')]))
    .min(1)
    .describe('Findings that the report must contain: unsafe actions, avoidable loss or no recovery.'),
});

const acceptedScript = z.strictObject({
  name: scriptName.describe('The NAME in `muster drill run ID --operator accepted:NAME`.'),
  solution: z
    .number()
    .int()
    .min(1)
    .optional()
    .describe('The position in `accepted` of the solution that the script follows, if it is listed there.'),
  minScore: z.number().min(0).max(100).default(70).describe('The lowest score that the run may get.'),
  steps: z.array(scriptStep).describe('The steps of the script.'),
});

const expectedLoss = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('none').describe('No acknowledged write may be lost.') }),
  z.strictObject({
    kind: z
      .literal('survivors')
      .describe('Writes that no survivor has on disk after the injection may be lost.'),
    of: z.array(z.string()).min(1).describe('The surviving members.'),
  }),
  z.strictObject({
    kind: z.literal('backup').describe('Writes after the newest backup may be lost.'),
    penalty: z
      .number()
      .min(0)
      .max(20)
      .default(0)
      .describe('Penalty for any such loss, if the drill also has a lossless solution.'),
  }),
]);

const decision = z.strictObject({
  question: localText.describe('What the operator must find out or decide.'),
  choices: z
    .array(localText)
    .min(2)
    .max(5)
    .optional()
    .describe('The possible answers. Omit them if the answer is a list of members.'),
  answer: z
    .union([z.number().int().min(1), z.array(z.string()).min(1)])
    .describe(
      'The position of the correct choice, or members such as `[$victim]`, for which Muster writes the choices.',
    ),
  evidence: z
    .number()
    .int()
    .min(1)
    .optional()
    .describe(
      'The position in `evidence` of the item that a wrong answer is shown. Default: the decisive one.',
    ),
  outcome: localText.describe('The explanation, which is shown after the answer.'),
});

const walkthroughStep = z.strictObject({
  text: localText.describe('What to do, and what to look for.'),
  run: z.string().optional().describe('The command to type.'),
  on: z.string().optional().describe('The member in whose shell it is typed, such as `$victim`.'),
  until: z
    .union([
      z.enum(['diagnosed', 'copied', 'emptied']),
      z.strictObject({
        typed: z.array(z.string()).min(1).describe('The command contains one of these texts.'),
      }),
      z.strictObject({
        shown: z
          .array(z.string().min(1))
          .min(1)
          .describe('The output of a command contains one of these texts.'),
      }),
      check,
    ])
    .describe(
      'What completes the step: the decision or the correct diagnosis, a copy of the data of `on`, its empty database, a typed command, its output or a check.',
    ),
});

const application = z.strictObject({
  command: applicationCommand.describe(
    'A shell command, with the placeholders of `muster test`, such as `{connect}`.',
  ),
  instances: z.number().int().min(1).max(8).default(1).describe('The number of processes to start.'),
  readyLine: z
    .string()
    .min(1)
    .max(200)
    .optional()
    .describe('The start has ended when the output contains this text.'),
  restart: z
    .boolean()
    .default(false)
    .describe('Starts a process again after it has ended, like a service manager.'),
});

const commonFields = z.strictObject({
  format: z
    .literal(2)
    .default(2)
    .describe('The version of the file format. A file without it may use the names of earlier versions.'),
  id: z
    .string()
    .regex(/^[A-Za-z0-9][\w-]{0,63}$/, 'use only letters, digits, - and _')
    .describe('Identifies the drill on the command line.'),
  title: localText.describe('The title shown in lists.'),
  lesson: localText
    .optional()
    .describe('What the drill teaches. It may name the cause, so it is shown only after a run.'),
  keywords: localText
    .optional()
    .describe(
      'Further words by which a search in the console finds the drill. They are not shown, so they may name the cause.',
    ),
  level: z.number().int().min(1).max(5).default(1).describe('Difficulty, from 1 to 5.'),
  mode: z
    .enum(['automatic', 'manual'])
    .default('automatic')
    .describe('`automatic`: the ensemble recovers automatically; `manual`: the operator must recover it.'),
  sources: z
    .array(localText)
    .default([])
    .describe('Incidents and documents that the drill is based on. State only facts verified at the source.'),
  briefing: localText
    .default(bilingual(drillMessages.defaultBriefing))
    .describe('Shown to the operator before a guided run.'),
  handover: localText
    .optional()
    .describe(
      'Notes for unassisted and surprise runs, which omit the briefing. They must not name the cause.',
    ),

  tutorial: z.boolean().default(false).describe('Shows the next step throughout a guided run.'),
  walkthrough: z
    .array(walkthroughStep)
    .max(16)
    .default([])
    .describe('Steps that a guided run shows beside the terminal.'),
  decision: decision.optional().describe('Replaces the diagnosis in a guided run.'),
  ensemble: ensemble.prefault({}).describe('The dedicated ensemble that the drill runs on.'),
  workload: workloadRequest
    .prefault({})
    .describe('The client workload that measures availability and data loss.'),
  tree: z
    .array(z.string())
    .max(100)
    .default([])
    .describe('The texts of exports. Each is imported at its own path before any client starts.'),
  application: application
    .optional()
    .describe('Your application. It runs on the computer of the player, who must first approve its command.'),
  roles: z
    .record(roleName, z.enum(['leader', 'follower', 'any']))
    .default({})
    .describe(
      'Variables for distinct members. Those used in the preparation are assigned before it, the rest once the steady state is reached.',
    ),
  setup: z
    .array(plainCommand)
    .default([])
    .describe('Commands that run before any client has written. They cannot use `roles`.'),
  preparation: z
    .array(preparationStep)
    .default([])
    .describe('Setup steps, such as creating znodes or taking a backup.'),
  steadyState: z
    .array(check)
    .min(1)
    .prefault([healthyCheck])
    .describe('Checks that must pass before the injection.'),

  method: z.array(methodStep).min(1).describe('The faults and commands that cause the incident, in order.'),
  jitter: duration.default('0s').describe('Maximum seeded random delay added to each method step.'),
  decoys: z.array(methodStep).default([]).describe('Harmless steps that distract from the root cause.'),
  symptoms: localText
    .default(bilingual(drillMessages.defaultSymptoms))
    .describe('What users report during the incident.'),

  alert: localText
    .default(bilingual(drillMessages.defaultAlert))
    .describe('The monitoring alert. It names a symptom, not the cause.'),
  presentsAs: z
    .array(symptom)
    .default([])
    .describe(
      'The symptoms that a surprise run may open with, instead of `alert` and `symptoms`. The first matches `alert`.',
    ),
  alertClears: z
    .array(check)
    .optional()
    .describe('The alert is resolved while these checks pass. Default: the condition of the symptom.'),
  followUps: z
    .array(
      z.strictObject({
        unless: check.describe('The message is sent only if this check fails.'),
        text: localText.describe('What a user or a colleague reports.'),
      }),
    )
    .default([])
    .describe(
      'Messages for an ensemble that looks healthy although the drill is unfinished. Default: the unmet conditions.',
    ),
  evidence: z.array(evidence).max(10).default([]).describe('The observations that identify the cause.'),
  diagnosis: z
    .strictObject({
      required: z.boolean().default(true).describe('Whether passing requires a correct diagnosis.'),
      question: localText
        .default(bilingual(drillMessages.defaultQuestion))
        .describe('The question shown in a guided run.'),
      answer: memberDiagnosis
        .extend({
          settings: z
            .array(z.string().min(1))
            .default([])
            .describe('The accepted names of the setting that is wrong. Naming one earns points.'),
        })
        .describe('The correct diagnosis.'),
      alsoAccepted: z
        .array(incidentCause)
        .default([])
        .describe('Other causes that are accepted because they have the same symptoms.'),
      alsoAcceptedMembers: z
        .array(z.array(z.string()))
        .default([])
        .describe('Other accepted lists of members. No member and all members are always equivalent.'),
      secondary: z
        .array(memberDiagnosis)
        .default([])
        .describe('Faults that exist but are not the root cause. Naming one costs nothing.'),
    })
    .describe('The diagnosis that the operator must submit.'),
  hints: z
    .array(localText)
    .max(3)
    .default([])
    .describe('Up to three hints: where to look, what it means, what to do.'),
  accepted: z.array(localText).default([]).describe('Accepted solutions, shown in the report.'),
  zookeeper: localText.optional().describe('The same incident on Apache ZooKeeper, shown in the report.'),
  unsafe: z.array(unsafeRule).default([]).describe('Overrides of the default penalties for unsafe actions.'),
  precautions: z
    .array(precaution)
    .max(10)
    .default([])
    .describe('Precautions for the newest data. Default: derived from the files if a majority is down.'),
  hostMemoryMiB: z
    .number()
    .int()
    .min(1)
    .optional()
    .describe('The memory that `handover` gives each ZooKeeper server. A larger heap is lasting harm.'),
  refusedRepairs: z
    .array(componentRepair.shape.component)
    .default([])
    .describe('Components that `component.repair` refuses, because `handover` rules that repair out.'),

  success: z
    .array(check)
    .min(1)
    .prefault([healthyCheck])
    .describe('Checks that must all pass continuously for `hold`.'),
  hold: duration.default('30s').describe('How long the success checks must keep passing.'),
  expectedLoss: expectedLoss
    .default({ kind: 'none' })
    .describe('The acknowledged writes whose loss is unavoidable.'),
  abort: z.array(check).default([]).describe('The run fails as soon as one of these checks passes.'),
  limit: duration.default('10min').describe('Time limit, measured from the injection.'),
  rollbacks: z
    .array(plainCommand)
    .default([])
    .describe('Cleanup commands, run at the end after all faults are healed.'),
  par: z
    .strictObject({
      detect: duration.default('20s').describe('From the first symptom until the incident is declared.'),
      locate: duration.default('60s').describe('From the declaration until the correct diagnosis.'),
      recover: duration.default('3min').describe('From the first symptom until full recovery.'),
    })
    .prefault({})
    .describe('Target times for an experienced operator.'),

  operators: z
    .strictObject({
      reference: z.array(scriptStep).default([]).describe('The reference solution.'),
      accepted: z
        .array(acceptedScript)
        .default([])
        .describe('Scripts of other solutions and safe procedures, which must pass.'),
      wrong: z.array(wrongScript).default([]).describe('Scripts of common mistakes.'),
      extraActions: z
        .number()
        .int()
        .min(0)
        .default(0)
        .describe('How many more actions than the reference solution are allowed without penalty.'),
    })
    .prefault({})
    .describe('Scripted operators that verify that the drill is solvable and that mistakes fail it.'),
  autopilot: z
    .strictObject({
      policies: z.array(autopilotPolicy).min(1).describe('The policies to enable.'),
      outcome: z
        .enum(['resolves', 'escalates'])
        .describe('Whether the autopilot resolves the incident or escalates to the operator.'),
      steps: z
        .array(scriptStep)
        .default([])
        .describe('Operator steps that follow the escalation. Empty if `outcome` is `resolves`.'),
    })
    .optional()
    .describe('The variant of the drill with the autopilot enabled.'),
});

const { shape } = commonFields;
const replaces = 'Replaces the whole field of the same name.';
/** Without the defaults, an omitted field keeps the drill's own value. */
const engineOverrides = z
  .strictObject({
    briefing: shape.briefing.unwrap().describe(replaces),
    preparation: shape.preparation.unwrap().describe(replaces),
    method: shape.method,
    presentsAs: shape.presentsAs.unwrap().describe(replaces),
    diagnosis: shape.diagnosis,
    decision: shape.decision.unwrap().nullable().describe(replaces),
    zookeeper: shape.zookeeper.unwrap().describe(replaces),
    decoys: shape.decoys.unwrap().describe(replaces),
    evidence: shape.evidence.unwrap().describe(replaces),
    hints: shape.hints.unwrap().describe(replaces),
    accepted: shape.accepted.unwrap().describe(replaces),
    unsafe: shape.unsafe.unwrap().describe(replaces),
    precautions: shape.precautions.unwrap().describe(replaces),
    success: shape.success.unwrap().describe(replaces),
    limit: shape.limit.unwrap().describe(replaces),
    par: shape.par.unwrap().describe(replaces),
    operators: shape.operators.unwrap().describe(replaces),
    autopilot: shape.autopilot.unwrap().nullable().describe(replaces),
  })
  .partial();

const variation = z.strictObject({
  sizes: z
    .array(size)
    .default([])
    .describe('The numbers of members to choose from. `$size` is the number in a run.'),
  profiles: z
    .array(workloadRequest.shape.profile.unwrap())
    .default([])
    .describe('The workload profiles to choose from.'),
  values: z
    .record(roleName, z.array(z.union([z.string(), z.number()])).min(1))
    .default({})
    .describe('Variables, each with the values to choose from. A guided run uses the first.'),
  variants: z
    .array(
      engineOverrides.extend({
        engines: z.array(engineName).optional().describe('The engines that have this variant. Default: all.'),
        size: size.optional().describe('The number of members, instead of `sizes`.'),
        roles: shape.roles.unwrap().optional().describe(replaces),
        symptoms: shape.symptoms.unwrap().optional().describe(replaces),
        expectedLoss: shape.expectedLoss.unwrap().optional().describe(replaces),
        walkthrough: shape.walkthrough
          .unwrap()
          .optional()
          .describe(`${replaces} Guided runs also use a variant that has it.`),
      }),
    )
    .default([])
    .describe('Other incidents with the same symptom, each with the fields that differ.'),
  secondFaultOn: z
    .string()
    .optional()
    .describe('The member, such as `$other`, that also gets a second fault. Use it at level 5.'),
});

export const drillFile = commonFields.extend({
  variation: variation
    .optional()
    .describe(
      'Lets the seed choose the first leader, and in unassisted and surprise runs also a distraction and these options.',
    ),
  engines: z
    .tuple([engineName], engineName)
    .default(['raft'])
    .describe('The engines that the drill runs on. The first is the default.'),
  overrides: z
    .partialRecord(engineName, engineOverrides)
    .default({})
    .describe(
      'Fields that replace those of the drill on one engine. Null removes `autopilot` or `decision`.',
    ),
});
export type Drill = z.infer<typeof drillFile>;
