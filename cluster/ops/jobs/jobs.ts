/**
 * Heavy work on files, which a process of its own does (`bin/offline.ts`): what each job is asked, what it
 * answers, and the messages between. Both sides derive their types and their checks from this table.
 */
import { z } from 'zod';
import { displayText } from '../../api/display-text.ts';
import { type ApiError, apiError } from '../../api/errors.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import { backupJobs } from '../backup/jobs.ts';
import { fileDamage, fileEdit } from '../faults/file-edits.ts';
import { recoveryJobs } from '../recovery/jobs.ts';
import { treeJobs } from '../znodes/jobs.ts';

export const offlineJobs = {
  ...backupJobs,
  ...recoveryJobs,
  ...treeJobs,
  /** How files of a stopped member can be damaged; `problem`: why they cannot. Nothing is written. */
  planDamage: {
    input: z.object({ folder: z.string(), damage: fileDamage, seed: z.string() }),
    output: z.object({ edits: z.array(fileEdit), problem: displayText.nullable() }),
  },
} as const;

type Jobs = typeof offlineJobs;
export type JobName = keyof Jobs;
export type JobInput<Name extends JobName> = z.infer<Jobs[Name]['input']>;
export type JobOutput<Name extends JobName> = z.infer<Jobs[Name]['output']>;

const contract: {
  readonly [Name in JobName]: {
    readonly input: z.ZodType<JobInput<Name>>;
    readonly output: z.ZodType<JobOutput<Name>>;
  };
} = offlineJobs;

/** Sent to the program, once; the name `stop` after that asks it to end at the next good moment. */
const jobRequest = z.object({ name: z.string(), input: z.unknown() });
export type JobRequest = z.infer<typeof jobRequest>;

const jobMessage = z.discriminatedUnion('kind', [
  /** `part`: something that was found on the way. */
  z.object({
    kind: z.literal('progress'),
    done: z.number(),
    total: z.number(),
    part: z.unknown().optional(),
  }),
  /** The last one is one of these. */
  z.object({ kind: z.literal('done'), output: z.unknown() }),
  z.object({ kind: z.literal('failed'), error: apiError }),
]);
export type JobMessage = z.infer<typeof jobMessage>;

/** How far a job is, in a unit of its own, such as bytes. */
export type JobProgress = Omit<Extract<JobMessage, { readonly kind: 'progress' }>, 'kind'>;

/** Said by the job itself when it was called off. */
export const stopRequest: JobRequest = { name: 'stop', input: null };

/**
 * Tells how far a job is, and answers whether it is to go on. To be awaited: meanwhile the process notices when it
 * must end.
 */
export type TellProgress = (progress: JobProgress) => Promise<boolean>;

export function parseJobRequest(value: unknown): Result<JobRequest, string> {
  return checked(jobRequest, value);
}

export function parseJobMessage(value: unknown): Result<JobMessage, string> {
  return checked(jobMessage, value);
}

export function parseJobInput<Name extends JobName>(
  name: Name,
  input: unknown,
): Result<JobInput<Name>, string> {
  return checked(contract[name].input, input);
}

export function parseJobOutput<Name extends JobName>(
  name: Name,
  output: unknown,
): Result<JobOutput<Name>, string> {
  return checked(contract[name].output, output);
}

export function isJobName(name: string): name is JobName {
  return Object.hasOwn(offlineJobs, name);
}

/** What every job answers. */
export type JobOutcome<Name extends JobName> = Promise<Result<JobOutput<Name>, ApiError>>;

function checked<Value>(schema: z.ZodType<Value>, value: unknown): Result<Value, string> {
  const parsed = schema.safeParse(value);
  return parsed.success ? ok(parsed.data) : fail(z.prettifyError(parsed.error));
}
