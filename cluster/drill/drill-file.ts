/**
 * A drill as a file: data, the same for those that come with Muster and those that a team writes for itself.
 * Where Chaos Toolkit has a word for something (probe, tolerance, method, rollbacks), it is that word.
 *
 * `$name` stands for a member of the cast, in every target, argument and text; `names.ts` says what else does.
 */
import { z } from 'zod';
import { autopilotPolicy } from '../api/autopilot.ts';
import { incidentCause, localText, unsafeKind } from '../api/drills.ts';
import { safeguards } from '../api/faults.ts';
import { settingsUpdate } from '../api/settings.ts';
import { workloadRequest } from '../api/workload.ts';
import { check, methodStep, plainCommand, preparationStep, scriptStep } from './drill-steps.ts';
import { duration } from './duration.ts';

const castName = z.string().regex(/^[a-z][A-Za-z0-9]*$/, 'a name is letters and digits, small at first');

/** What stands in the place of texts that an author leaves out. */
const usual = {
  briefing: {
    en: 'Clients work on this ensemble. Something is about to go wrong: find out what, say so, and bring it back.',
    zh: '客户端正在使用这个集群。即将出现故障：请找出原因并说明，然后恢复集群。',
  },
  symptoms: { en: 'Something is not as it should be.', zh: '有些地方不正常。' },
  question: { en: 'Which members are concerned, and what is behind it?', zh: '是哪些成员？原因是什么？' },
};
const isHealthy = { probe: 'health', tolerance: 'healthy' } as const;

const ensemble = z.strictObject({
  size: z
    .union([z.literal(1), z.literal(3), z.literal(5), z.literal(7)])
    .default(3)
    .describe('Members.'),
  engine: z.literal('raft').default('raft').describe('What replicates.'),
  settings: settingsUpdate
    .default({})
    .describe('Settings that differ from the defaults, as in `muster settings`.'),
  safeguards: safeguards
    .prefault({})
    .describe('Guards of the product that are off in this drill, to show what they are for.'),
});

const unsafeRule = z.strictObject({
  action: unsafeKind.describe('The unsafe act.'),
  weight: z
    .number()
    .min(0)
    .max(40)
    .optional()
    .describe('Points it costs here; 0: it is in order here; left out: the usual ones.'),
  why: localText.describe('Why it is wrong here. For the debrief.'),
  unless: z
    .array(check)
    .default([])
    .describe('It does not count when all of this is so right before it. Empty: it always counts.'),
});

const wrongWay = z.strictObject({
  name: z
    .string()
    .regex(/^[\w-]+$/)
    .describe('As in `muster drill run ID --operator wrong:NAME`.'),
  why: localText.describe('Why somebody would do this, and what it leads to.'),
  steps: z.array(scriptStep).describe('What this operator does.'),
  finds: z
    .array(z.union([unsafeKind, z.literal('excessLoss'), z.literal('notRecovered')]))
    .min(1)
    .describe('What the debrief must find: unsafe acts, writes lost without need, or no recovery.'),
});

const expectedLoss = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('none').describe('Nothing may be lost.') }),
  z.strictObject({
    kind: z.literal('survivors').describe('What none of some members has on disk when everything is broken.'),
    of: z.array(z.string()).min(1).describe('These members.'),
  }),
  z.strictObject({
    kind: z.literal('backup').describe('Everything after the newest backup.'),
    price: z
      .number()
      .min(0)
      .max(20)
      .default(0)
      .describe('Points that it costs to lose any of it, where there is a way without that.'),
  }),
]);

export const drillFile = z.strictObject({
  id: z
    .string()
    .regex(/^[A-Za-z0-9][\w-]{0,63}$/, 'an id is letters, digits, - and _')
    .describe('Names the drill on the command line.'),
  title: localText.describe('What it is called in lists.'),
  level: z.number().int().min(1).max(5).default(1).describe('How hard it is: 1 to 5.'),
  mode: z
    .enum(['active', 'passive'])
    .default('active')
    .describe(
      '`active`: the system recovers by itself, the operator shows restraint; `passive`: a person has to do it.',
    ),
  grounding: z
    .array(localText)
    .default([])
    .describe('Incidents and documents behind it. Only what was read at its source is told as a fact.'),
  briefing: localText.default(usual.briefing).describe('What the operator is told before it begins.'),

  ensemble: ensemble.prefault({}).describe('What the drill runs on. It has an ensemble of its own.'),
  workload: workloadRequest
    .prefault({})
    .describe('The clients that work meanwhile, and by which all is measured.'),
  cast: z
    .record(castName, z.enum(['leader', 'follower', 'any']))
    .default({})
    .describe(
      'Names for members, each another one: those that the preparation uses are chosen before it, the others when the steady state is reached.',
    ),
  preparation: z
    .array(preparationStep)
    .default([])
    .describe('Done before, such as znodes to create or a backup to take.'),
  steadyState: z
    .array(check)
    .min(1)
    .prefault([isHealthy])
    .describe('What has to be so before anything is broken.'),

  method: z.array(methodStep).min(1).describe('What goes wrong, in this order.'),
  jitter: duration.default('0s').describe('Every step of the method comes up to so much later, by the seed.'),
  decoys: z.array(methodStep).default([]).describe('Harmless things that look suspicious.'),
  symptoms: localText.default(usual.symptoms).describe('What users say once something is wrong.'),

  diagnosis: z
    .strictObject({
      question: localText.default(usual.question).describe('What the operator is asked.'),
      answer: z
        .strictObject({
          members: z.array(z.string()).describe('The members it lies with; none: with the clients.'),
          cause: incidentCause.describe('What is behind it.'),
        })
        .describe('The right answer.'),
      alsoRight: z
        .array(incidentCause)
        .default([])
        .describe('Other causes of the same members that nobody can tell from it by looking.'),
    })
    .describe('What the operator has to find out.'),
  hints: z
    .array(localText)
    .max(3)
    .default([])
    .describe('Up to three: where to look, what it shows, what to do. Each costs a point.'),
  accepted: z.array(localText).default([]).describe('Ways out that are right. For the debrief.'),
  unsafe: z
    .array(unsafeRule)
    .default([])
    .describe('Every unsafe act counts in every drill by its usual weight; here stands what differs.'),

  success: z
    .array(check)
    .min(1)
    .prefault([isHealthy])
    .describe('What has to be so at the end: all at once, for `hold` without a break.'),
  hold: duration.default('30s').describe('For how long success has to last.'),
  expectedLoss: expectedLoss
    .default({ kind: 'none' })
    .describe('Acknowledged writes that nobody could save.'),
  abort: z.array(check).default([]).describe('The run ends, failed, as soon as one of these is so.'),
  limit: duration.default('10min').describe('Longest time from the injection on.'),
  rollbacks: z
    .array(plainCommand)
    .default([])
    .describe('Done at the end, whatever happened, after every fault has been undone.'),
  par: z
    .strictObject({
      detect: duration.default('20s').describe('From the first symptom to the declaration.'),
      locate: duration.default('60s').describe('From the declaration to the right diagnosis.'),
      recover: duration.default('3min').describe('From the first symptom until everything is well.'),
    })
    .prefault({})
    .describe('What a practised operator needs.'),

  operators: z
    .strictObject({
      reference: z.array(scriptStep).default([]).describe('The way out, as it should be done.'),
      wrong: z.array(wrongWay).default([]).describe('Ways that people take and should not.'),
      spareChanges: z
        .number()
        .int()
        .min(0)
        .default(0)
        .describe('How many changes another right way takes more than the reference.'),
    })
    .prefault({})
    .describe('Scripted operators: they prove that the drill can be solved, and that wrong ways fail.'),
  autopilot: z
    .strictObject({
      policies: z.array(autopilotPolicy).min(1).describe('Policies that are on.'),
      outcome: z.enum(['solves', 'asks']).describe('It solves it, or says what it needs a person for.'),
      steps: z
        .array(scriptStep)
        .default([])
        .describe('Where it asks: what the scripted operator does once it has. Where it solves it: nothing.'),
    })
    .optional()
    .describe('The same drill with the autopilot on. Every passive drill has this twin.'),
});
export type Drill = z.infer<typeof drillFile>;
