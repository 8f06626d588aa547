/**
 * Schemas for membership changes and other operator actions. Only one change runs at a time. It is persisted
 * before it starts, so that it can be resumed after a supervisor crash.
 */
import { z } from 'zod';
import { displayText } from '../display-text.ts';
import { apiError } from '../errors.ts';
import { member } from '../member-id.ts';

const port = z.number().int().min(1).max(65_535);

/** Address parts from a client's `reconfig`, preserved so that `/zookeeper/config` can return them. */
export const announcedAddress = z.object({
  host: z.string().max(255),
  electionPort: port,
  clientHost: z.string().max(255),
});

export const memberEndpoints = z.object({
  member,
  clientPort: port,
  peerPort: port,
  announced: announcedAddress.optional(),
});
export type MemberEndpoints = z.infer<typeof memberEndpoints>;

export const changeRequest = z.discriminatedUnion('kind', [
  /** Adds a learner and optionally promotes it. Without `endpoints`, it gets the next id and free ports. */
  z.strictObject({ kind: z.literal('add'), promote: z.boolean(), endpoints: memberEndpoints.optional() }),
  z.object({ kind: z.literal('promote'), member }),
  z.object({ kind: z.literal('remove'), member }),
  /** Archives the member's data directory and adds the same id again with a new incarnation. */
  z.object({ kind: z.literal('replace'), member }),
]);
export type ChangeRequest = z.infer<typeof changeRequest>;
export type ChangeKind = ChangeRequest['kind'];

/** All steps in execution order. Each kind of change uses a subset. */
export const changeStep = z.enum([
  /** Transfers leadership away from the member. */
  'handOver',
  /** Removes the old incarnation from the membership. Requires quorum. */
  'removeMember',
  'stopProcess',
  /** The data directory is moved aside, never deleted. */
  'archive',
  /** Creates a data directory with a new incarnation. */
  'makeDirectory',
  /** Sends the new member's address to the running members. */
  'introduce',
  'addLearner',
  /** The learner receives a snapshot and the log. */
  'catchUp',
  'promote',
]);
export type ChangeStep = z.infer<typeof changeStep>;

const plannedStep = z.object({
  step: changeStep,
  done: z.boolean(),
  /** The folders, ports and members involved. */
  facts: z.record(z.string(), z.union([displayText, z.number()])),
});
export type PlannedStep = z.infer<typeof plannedStep>;

export const changePlan = z.object({
  kind: z.enum(['add', 'promote', 'remove', 'replace']),
  member: z.number(),
  steps: z.array(plannedStep),
  /** Empty if the change can start. */
  refusals: z.array(apiError),
});
export type ChangePlan = z.infer<typeof changePlan>;

/** The status of a change. `interrupted` means that the supervisor exited while it was running. */
export const ensembleChange = z.object({
  id: z.string(),
  kind: z.enum(['add', 'promote', 'remove', 'replace']),
  member: z.number(),
  state: z.enum(['running', 'done', 'failed', 'interrupted', 'abandoned']),
  /** The current or last step. */
  step: changeStep,
  /** Progress within the step, such as entries received; null if it is not measurable. */
  progress: z.object({ done: z.number(), total: z.number() }).nullable(),
  /** Set while the member and the leader cannot reach each other in at least one direction. */
  cut: z.object({ leader: z.number(), silentMs: z.number() }).nullable().default(null),
  error: apiError.nullable(),
  startedAtMs: z.number(),
  /** The initiator, which is responsible for resuming an interrupted change. */
  by: z.enum(['operator', 'autopilot']).default('operator'),
  /** The archive path of the old data directory. */
  archive: z.string().nullable(),
});
export type EnsembleChange = z.infer<typeof ensembleChange>;

/** Operator actions that leave the membership unchanged. */
export const actionRequest = z.discriminatedUnion('kind', [
  /** A null `to` selects the most up-to-date follower. */
  z.object({ kind: z.literal('transfer'), to: member.nullable() }),
  z.object({ kind: z.literal('campaign'), member }),
  /** A null `member` selects all running members. */
  z.object({ kind: z.literal('snapshot'), member: member.nullable() }),
]);
export type ActionRequest = z.infer<typeof actionRequest>;

export const actionPlan = z.object({
  kind: z.enum(['transfer', 'campaign', 'snapshot']),
  /** The intended leader, or the members that take a snapshot. */
  members: z.array(z.number()),
  /** The leader before the action. */
  leader: z.number().nullable(),
  refusals: z.array(apiError),
});
export type ActionPlan = z.infer<typeof actionPlan>;

export const actionOutcome = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('leads'), member: z.number(), term: z.number(), tookMs: z.number() }),
  z.object({
    kind: z.literal('snapshots'),
    taken: z.array(z.object({ member: z.number(), index: z.number(), sizeBytes: z.number() })),
  }),
]);
export type ActionOutcome = z.infer<typeof actionOutcome>;
