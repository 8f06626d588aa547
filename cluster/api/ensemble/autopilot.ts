/** Schemas for the autopilot: automatic recovery policies that are enabled individually. */
import { z } from 'zod';
import { displayText } from '../display-text.ts';
import { healthReason } from '../findings/health.ts';

export const autopilotPolicy = z.enum([
  /** Restarts a crashed member with backoff, and stops trying if it keeps crashing. */
  'restartCrashed',
  /** Replaces a member whose data directory is missing or rejected, if the others have quorum. */
  'replaceLost',
  /** Moves leadership and clients off a member with a slow disk. A full disk triggers that without a policy. */
  'drainSlowDisk',
  /** Lets a member with a full disk serve read-only clients. */
  'readOnlyWhenFull',
  /** Takes and verifies backups, hourly if there is no schedule. */
  'backups',
  /** Replaces a member whose store differs from the majority's. */
  'replaceDiverged',
  'resumePaused',
  /** Restarts stalled members one at a time. */
  'restartStalled',
  /** Applies pending settings with a rolling restart, leader last. */
  'applySettings',
]);
export type AutopilotPolicy = z.infer<typeof autopilotPolicy>;

export const autopilotView = z.object({
  policies: z.array(
    z.object({
      policy: autopilotPolicy,
      on: z.boolean(),
      /** The current or most recent action, if any. */
      last: z
        .object({
          atMs: z.number(),
          /** The action name used in `autopilotActed` events. */
          act: z.string(),
          member: z.number().nullable(),
          what: displayText,
          why: displayText,
        })
        .nullable(),
    }),
  ),
  /** Problems that require an operator's decision. */
  needsPerson: z.array(
    z.object({
      sinceMs: z.number(),
      member: z.number().nullable(),
      what: displayText,
      todo: displayText,
      /** The runbook page, as in `muster runbook PAGE`. */
      page: z.string(),
      /** The underlying finding, for clients that format their own message. */
      finding: healthReason.optional(),
    }),
  ),
});
export type AutopilotView = z.infer<typeof autopilotView>;
