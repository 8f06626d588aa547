/**
 * The console's HTTP endpoint that diagnoses files. One POST carries a line of JSON that lists the files, followed
 * by their contents in that order. The response is one `DiagnosisEvent` per line. Closing the connection cancels.
 */

import { z } from 'zod';
import { diagnosisReportErrors } from '#i18n/messages/diagnosis-report.en.ts';
import { type ApiError, apiError } from '../errors.ts';
import { incidentId } from './incidents.ts';
import { outageDiagnosis } from './outage-diagnosis.ts';

export const diagnosisPath = '/diagnosis';

export const uploadLimits = {
  /** The browser keeps every file open during the request. */
  filesMax: 2_000,
  gibibytesMax: 8,
  timeoutMs: 15 * 60_000,
} as const;

/** A backslash separates folders on Windows. */
const isPlainSegment = (segment: string) => !/^\.{0,2}$|[\\\0]/.test(segment);

const uploadedFile = z.object({
  /** A relative path with `/` as the separator. A final `/` marks an empty folder. */
  name: z
    .string()
    .max(1_024)
    .refine((name) => name.replace(/\/$/, '').split('/').every(isPlainSegment), 'expected a relative path'),
  bytes: z.number().int().nonnegative(),
  modifiedAtMs: z.number().optional(),
});
export type UploadedFile = z.infer<typeof uploadedFile>;

/**
 * A null `id` creates an incident. The files are more of the `current` evidence, were collected after a repair
 * (`next`), or are a `backup` whose data must be kept.
 */
const uploadTarget = z.object({
  id: incidentId.nullable(),
  role: z.enum(['current', 'next', 'backup']),
  /** The name of the connection in whose console a new incident is created. */
  connection: z.string().max(40).optional(),
});
export type UploadTarget = z.infer<typeof uploadTarget>;

/** With `open`, the files and these local paths are opened as data directories in a console of their own. */
export const uploadManifest = z
  .object({
    files: z.array(uploadedFile),
    open: z.array(z.string().max(4_096)).max(100).optional(),
    /** The console that `open` requests runs servers on copies of the files. */
    rehearse: z.boolean().optional(),
    /** Keeps the files in an incident. */
    incident: uploadTarget.optional(),
  })
  .refine(({ files, open = [] }) => files.length + open.length > 0, 'expected at least one file');
export type UploadManifest = z.infer<typeof uploadManifest>;

/** The last event is `done`, `opened`, `stored` or `failed`. */
export const diagnosisEvent = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('progress'), done: z.number(), total: z.number() }),
  z.object({ kind: z.literal('done'), diagnosis: outageDiagnosis }),
  z.object({ kind: z.literal('opened'), address: z.string() }),
  z.object({ kind: z.literal('stored'), id: incidentId }),
  z.object({ kind: z.literal('failed'), error: apiError }),
]);
export type DiagnosisEvent = z.infer<typeof diagnosisEvent>;

export function totalBytes(files: readonly UploadedFile[]): number {
  return files.reduce((sum, { bytes }) => sum + bytes, 0);
}

/**
 * The error for an upload that is too large, or null if the files are within the limits. The page checks this before
 * it sends anything.
 */
export function uploadLimitError(files: readonly UploadedFile[]): ApiError | null {
  const { filesMax, gibibytesMax } = uploadLimits;
  if (files.length > filesMax) return diagnosisReportErrors.tooManyFiles({ filesMax });
  return totalBytes(files) > gibibytesMax * 2 ** 30 ? diagnosisReportErrors.tooLarge({ gibibytesMax }) : null;
}
