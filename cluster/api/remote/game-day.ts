/** Schemas for a game day: the workload runs on a remote cluster while its operators break and repair it. */
import { z } from 'zod';
import { displayText } from '../display-text.ts';

/** Limits the lists only; the totals cover the whole run. */
export const gameDayListedMax = 500;

/** A period in which no write was acknowledged and operations failed. */
const outage = z.object({
  fromMs: z.number(),
  toMs: z.number(),
  /** The outage lasted until the latest sample. */
  isOngoing: z.boolean(),
});
export type Outage = z.infer<typeof outage>;

/** Why the workload's znodes were not deleted. */
export const leftoverReason = z.enum([
  'violation',
  'unverified',
  'readOnly',
  'foreignZnodes',
  'deleteFailed',
]);
export type LeftoverReason = z.infer<typeof leftoverReason>;

export const gameDayMeasurements = z.object({
  /** The znode that holds all of the workload's znodes. */
  root: z.string(),
  startedAtMs: z.number(),
  durationMs: z.number(),
  downtimeMs: z.number(),
  /** Shorter periods without an acknowledged write do not count as downtime. */
  outageMinMs: z.number(),
  longestGapMs: z.number(),
  outageCount: z.number(),
  outages: z.array(outage),
  expiredSessions: z.number(),
  /** Null if no server reported its mode. */
  elections: z.number().nullable(),
  /** Elections, server failures, restarts and changes of the SSH tunnel, oldest first. */
  events: z.array(z.object({ atMs: z.number(), kind: z.string(), text: displayText })),
});
export type GameDayMeasurements = z.infer<typeof gameDayMeasurements>;
