/** The schema of an event. */

import { z } from 'zod';
import { displayText } from '../display-text.ts';
import { finding, healthReason } from '../findings/health.ts';
import { eventKinds } from './events.ts';

/** `kind` selects a row of the table in `events.ts`, and `facts` holds its parameters. */
export const ensembleEvent = z.object({
  sequence: z.number(),
  atMs: z.number(),
  /** When the views have shown it, if that is later than `atMs`. */
  reportedAtMs: z.number().optional(),
  level: z.enum(['info', 'warn', 'error']),
  kind: z.enum(eventKinds),
  member: z.number().nullable(),
  facts: z.record(z.string(), z.union([displayText, z.number(), z.boolean(), z.null()])),
  /** The related health finding; `facts.reason` is its English description. */
  finding: z.union([finding, healthReason]).optional(),
});
export type EnsembleEvent = z.infer<typeof ensembleEvent>;
