/** Heavy work on files that is under way, in processes of its own: backups, comparisons, plans, recoveries. */
import { z } from 'zod';

export const workUnderWay = z.object({
  id: z.string(),
  /** Such as `takeBackup`. */
  kind: z.string(),
  /** It only prepares a plan. */
  isPreview: z.boolean().optional(),
  startedAtMs: z.number(),
  /** In a unit of its own, such as znodes; null: nothing is counted. */
  progress: z.object({ done: z.number(), total: z.number() }).nullable(),
  /** It can be called off without leaving anything half done that matters. */
  mayEnd: z.boolean(),
});
export type WorkUnderWay = z.infer<typeof workUnderWay>;
