/**
 * What goes with the injection of a fault: the look at whom it would strike, links cut one by one, and schedules,
 * which inject one fault after the other while nobody watches.
 */
import { z } from 'zod';
import { displayText } from './display-text.ts';
import { apiError } from './errors.ts';
import { faultRequest } from './faults.ts';
import { member } from './member-id.ts';

/** One direction of the link between two members. */
export const linkWay = z.object({ from: member, to: member });
export type LinkWay = z.infer<typeof linkWay>;

/** Directions in an ensemble of seven. */
export const linkWaysMax = 42;

/** What an injection would do at this moment. Injected with the same seed, it does that. */
export const faultPlan = z.object({
  /** As asked for, with the seed that was drawn. */
  request: faultRequest,
  /** Who would be struck; chance may spare everybody. */
  members: z.array(member),
  /** Of faults of the network: whose frames are concerned. */
  links: z.array(linkWay),
  /** Why it would not be injected; null: it would. */
  refusal: apiError.nullable(),
});
export type FaultPlan = z.infer<typeof faultPlan>;

const hourMs = 3_600_000;
/** Faults of one schedule, all rounds together. */
export const scheduledFaultsMax = 1_000;

export const faultSchedule = z
  .object({
    /** In turn. Each heals itself before the next one comes. */
    steps: z
      .array(faultRequest.extend({ durationMs: z.number().int().min(100).max(hourMs) }))
      .min(1)
      .max(20),
    /** Between the end of a fault and the next one. */
    pauseMs: z.number().int().min(0).max(hourMs).default(30_000),
    rounds: z.number().int().min(1).max(scheduledFaultsMax).default(1),
  })
  .refine(({ steps, rounds }) => steps.length * rounds <= scheduledFaultsMax, {
    message: `more than ${scheduledFaultsMax} faults`,
  });
export type FaultSchedule = z.infer<typeof faultSchedule>;

export const scheduleView = z.object({
  schedule: faultSchedule,
  /** `halted`: somebody stopped it, or healed everything. `stuck`: a fault could not be undone. */
  state: z.enum(['running', 'done', 'halted', 'stuck']),
  startedAtMs: z.number(),
  endedAtMs: z.number().nullable(),
  /** From 0: the step and the round that it is in, or was in when it ended. */
  step: z.number(),
  round: z.number(),
  /** When the next fault comes (wall milliseconds); null: one is active, or there is none any more. */
  nextAtMs: z.number().nullable(),
  injected: z.number(),
  /** Faults that could not be injected when their time came, such as one of the leader while nobody led. */
  skipped: z.number(),
  /** Why the last of them could not. */
  problem: displayText.nullable(),
});
export type ScheduleView = z.infer<typeof scheduleView>;
