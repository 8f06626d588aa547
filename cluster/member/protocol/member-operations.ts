/** What the supervisor asks of a member beyond running: the parts of its messages that name peers, seats and requests. */
import { z } from 'zod';
import { decimalId } from '../../api/bytes.ts';
import { memberPlace } from '../../api/changes.ts';
import { displayText } from '../../api/display-text.ts';
import { member } from '../../api/member-id.ts';
import type { ConsensusRefusal } from '../../ports/consensus.ts';

const id48 = z
  .number()
  .int()
  .nonnegative()
  .max(2 ** 48 - 1);

/** Where a member is reached by the others, and by clients. */
export const peer = memberPlace;
export type Peer = z.infer<typeof peer>;

/** One data directory's place in the ensemble. */
export const seat = z.object({ member, incarnation: id48 });
export type SeatRecord = z.infer<typeof seat>;

export const memberOperation = z.discriminatedUnion('kind', [
  /** To the leader. Null: to the follower that is furthest. */
  z.object({ kind: z.literal('transfer'), to: member.nullable() }),
  z.object({ kind: z.literal('campaign') }),
  /** To the leader: it goes on in a term above this one. */
  z.object({ kind: z.literal('newTerm'), above: z.number().int().nonnegative() }),
  /** To the leader, as are the next two. */
  z.object({ kind: z.literal('addLearner'), seat }),
  z.object({ kind: z.literal('promote'), members: z.array(member).min(1) }),
  z.object({ kind: z.literal('remove'), members: z.array(member).min(1) }),
  z.object({ kind: z.literal('snapshot') }),
  /** To the leader. */
  z.object({ kind: z.literal('expireSession'), session: decimalId }),
  /** Clients go to other members for so long; 0: they may come back. */
  z.object({ kind: z.literal('sendClientsAway'), forMs: z.number().int().nonnegative() }),
]);
export type MemberOperationRequest = z.infer<typeof memberOperation>;

const refusal = z.enum([
  'notLeader',
  'full',
  'handingOver',
  'changing',
  'unknownMember',
  'alreadyMember',
  'notVoter',
  'notLearner',
  'lagging',
  'wouldLoseQuorum',
  'lastVoter',
  'removedSeat',
  'mayNotLead',
  'alreadyLeader',
  'snapshotUnderWay',
  'nothingApplied',
] as const satisfies readonly (ConsensusRefusal | 'snapshotUnderWay' | 'nothingApplied')[]);
export type OperationRefusal = z.infer<typeof refusal>;

/** `taken`: it was begun. */
export const operationOutcome = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('taken') }),
  z.object({ kind: z.literal('refused'), refusal }),
]);
export type OperationOutcome = z.infer<typeof operationOutcome>;

/** Changes of members that a client asked its member for. */
export const reconfigPlan = z.object({
  leaving: z.array(member),
  promoted: z.array(member),
  joining: z.array(memberPlace.extend({ role: z.enum(['participant', 'observer']) })),
});
export type ReconfigPlan = z.infer<typeof reconfigPlan>;

export const reconfigOutcome = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('done') }),
  z.object({
    kind: z.literal('refused'),
    error: z.enum(['reconfigInProgress', 'newConfigNoQuorum', 'badArguments', 'operationTimeout']),
    reason: displayText,
  }),
]);
export type ReconfigOutcome = z.infer<typeof reconfigOutcome>;
