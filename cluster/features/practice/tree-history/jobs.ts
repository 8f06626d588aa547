/** The job that answers questions about the past of a tree until it is ended. */
import { z } from 'zod';
import { apiError } from '#api/errors.ts';
import { defineJobs } from '#control/jobs/jobs.ts';
import { historySource } from '#features/shared/tree-files/source.ts';

/** Arrives as a reply. */
export const historyQuestion = z.object({
  id: z.number(),
  source: historySource,
  name: z.string(),
  input: z.unknown(),
});

/** Is reported as the `part` of a progress message. Null says that the job is ready. */
export const historyAnswer = z
  .union([z.object({ id: z.number(), error: apiError }), z.object({ id: z.number(), value: z.unknown() })])
  .nullable();

export const historyJobs = defineJobs({
  serveHistory: { input: z.object({ isLive: z.boolean() }), output: z.null() },
});
