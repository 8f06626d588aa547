/** The schema of a background job, such as a backup or a recovery, which runs in a separate process. */
import { z } from 'zod';

export const runningJobView = z.object({
  id: z.string(),
  /** Such as `takeBackup`. */
  kind: z.string(),
  /** The job only prepares a plan. */
  isPreview: z.boolean().optional(),
  startedAtMs: z.number(),
  /** The unit depends on the job; null if progress is not measurable. */
  progress: z.object({ done: z.number(), total: z.number() }).nullable(),
  /** The job can be cancelled safely. */
  mayEnd: z.boolean(),
});
export type RunningJobView = z.infer<typeof runningJobView>;
