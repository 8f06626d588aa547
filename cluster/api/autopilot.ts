/** The autopilot: active recovery, as policies that each have a switch of their own. */
import { z } from 'zod';
import { displayText } from './display-text.ts';
import { healthReason } from './health.ts';

export const autopilotPolicy = z.enum([
  /** Starts a member that ended by itself, with growing pauses; gives up on one that keeps crashing. */
  'restartCrashed',
  /** Replaces a member whose directory is gone or that refuses it, while the others are a quorum. */
  'replaceLost',
  /** Takes leadership and clients from a member whose disk is slow. (One with a full disk leaves both by itself.) */
  'leaveSickDisk',
  /** While a disk is full, its member takes no writes and serves those who may be read-only. */
  'readOnlyWhenFull',
  /** Sees to it that backups are taken, every hour where there is no schedule, and can be read. */
  'backups',
  /** Replaces a member whose store differs from the majority's. */
  'mendDiverged',
  /** Wakes members that were paused. */
  'resumePaused',
  /** Restarts members that do not move, one after the other. */
  'restartStalled',
  /** Restarts members whose settings wait for it, one after the other, the leader last. */
  'applySettings',
]);
export type AutopilotPolicy = z.infer<typeof autopilotPolicy>;

export const autopilotView = z.object({
  policies: z.array(
    z.object({
      policy: autopilotPolicy,
      on: z.boolean(),
      /** What it does now or did last, and why. Null: nothing yet. */
      last: z
        .object({
          atMs: z.number(),
          /** As in the `autopilotActed` events. */
          act: z.string(),
          member: z.number().nullable(),
          what: displayText,
          why: displayText,
        })
        .nullable(),
    }),
  ),
  /** What it would not do by itself, each with the operation that a person has to decide on. */
  needsPerson: z.array(
    z.object({
      sinceMs: z.number(),
      member: z.number().nullable(),
      what: displayText,
      todo: displayText,
      /** Of the runbook: `muster doctor PAGE`. */
      page: z.string(),
      /** The trouble behind it, for who has words of their own. */
      finding: healthReason.optional(),
    }),
  ),
});
export type AutopilotView = z.infer<typeof autopilotView>;
