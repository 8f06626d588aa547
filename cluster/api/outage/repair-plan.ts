/** The ordered plan that repairs a ZooKeeper ensemble, as part of a diagnosis. */
import { z } from 'zod';
import { displayText } from '../display-text.ts';

export const deploymentNames = [
  'apache',
  'debian',
  'kafka',
  'official',
  'bitnami',
  'confluent',
  'strimzi',
  'pravega',
  'windows',
] as const;
export type DeploymentName = (typeof deploymentNames)[number];

/** What starts and stops the process. With `manual`, the plan gives no command for that. */
export const supervisorNames = ['script', 'systemd', 'docker', 'kubernetes', 'manual'] as const;
export type SupervisorName = (typeof supervisorNames)[number];

/** The phases of a plan, in the order in which they occur. */
export const planPhases = ['save', 'stop', 'repair', 'start', 'rejoin', 'verify'] as const;
export type PlanPhase = (typeof planPhases)[number];

export const planStep = z.object({
  phase: z.enum(planPhases),
  action: z.enum([
    'advice',
    'createFolder',
    'collect',
    'diagnose',
    'verify',
    'saveTree',
    'snapshot',
    'check',
    'stop',
    'copy',
    'setAside',
    'purge',
    'checkSpace',
    'writeEpochs',
    'writeMyid',
    'writeServerList',
    'swapFolders',
    'moveFiles',
    'clear',
    'recover',
    'export',
    'transfer',
    'install',
    'start',
    'wait',
    'previewImport',
    'import',
  ]),
  /** The server that the step concerns. Null for all, for none, or for one without an id. */
  member: z.number().nullable(),
  /** The name of that server. A stored report may lack it. */
  server: displayText.optional(),
  /** Where the command runs: on the operator's computer, on the host or in the container of `member`, or on a client. */
  runOn: z.enum(['local', 'server', 'client']),
  user: z.string().nullable(),
  /** `runOn` and `user` in words. */
  place: displayText,
  text: displayText,
  /**
   * The step's command for a POSIX shell. Values from the input are quoted. Except in advice, exit code 0 means that
   * the step succeeded.
   */
  command: z.string().nullable(),
  /** What the command checks before it changes anything. */
  checks: displayText.nullish(),
  expect: displayText.nullable(),
  otherwise: displayText.nullable(),
  /** The number of the step, from 1, at which to continue after a failure. Null means not to continue. */
  nextOnFailure: z.number().nullable(),
});
export type PlanStep = z.infer<typeof planStep>;

/** One way to deal with committed writes that the serving quorum lacks. `restore` stops the quorum. */
const planChoice = z.object({
  kind: z.enum(['import', 'discard', 'restore', 'newestList', 'otherList']),
  id: z.string(),
  /** The whole choice in sentences, including its notes. */
  text: displayText,
  /** What it loses or needs beyond that which its kind implies. */
  notes: z.array(displayText).readonly().optional(),
  /** Clients that have seen the missing writes stay refused until they are restarted. */
  refusesClients: z.boolean().optional(),
});
export type PlanChoice = z.infer<typeof planChoice>;

/** An id with this prefix confirms a server list, and not a loss. */
export const listIdPrefix = 'list-';
export const isListId = (id: string | null): boolean => id?.startsWith(listIdPrefix) === true;

export const repairPlan = z.object({
  /**
   * `repair` ends by verifying the data. `evidence` ends with another diagnosis. `blocked` needs a decision, or evidence
   * that could not be collected. `advice` neither starts a server nor changes its data.
   */
  kind: z.enum(['repair', 'evidence', 'blocked', 'advice']),
  /** The ids of the servers that hold every transaction in the evidence. */
  newest: z.array(z.number()),
  /** The ids of the servers that must not be started before a step says so. */
  doNotStart: z.array(z.number()),
  deployment: z.enum(deploymentNames).nullable(),
  /** If the repair would lose something: the id with which a person accepts that, as `--confirm`. */
  confirm: z.string().nullable(),
  /** If there are several ways to continue: the first has the id `confirm`, and a person confirms one of them. */
  choices: z.array(planChoice).readonly().optional(),
  /** The fix of each cause is enough, under the conditions in `summary`. */
  isOptional: z.boolean(),
  summary: z.array(displayText),
  steps: z.array(planStep),
});
export type RepairPlan = z.infer<typeof repairPlan>;
