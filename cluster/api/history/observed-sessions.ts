/** Schemas and commands for what Muster has observed of the clients of a local ensemble. */
import { z } from 'zod';
import { displayText } from '../display-text.ts';

/** `workload`, `load` and `example` are the clients of Muster's workload, a load fault and the lock experiment. */
export const observedClient = z.object({
  /** The decimal session id. */
  session: z.string(),
  name: displayText,
  role: z.enum(['application', 'workload', 'load', 'example', 'console']),
});

/** `paths` may be truncated. */
const pathList = z.object({ count: z.number(), paths: z.array(z.string()).readonly() });

const sessionLoss = z.object({
  /** This includes the znodes of the locks. */
  ephemerals: pathList,
  /** The locks and elections that the session held or waited for. */
  locks: z.array(z.object({ path: z.string(), wasHeld: z.boolean() })).readonly(),
  /** The paths that its last connection watched. */
  watches: pathList,
});
export type SessionLoss = z.infer<typeof sessionLoss>;

export const sessionEnd = z.object({
  /** A session is `invalidated` if the ensemble no longer has it and the log shows no expiry, as after a recovery. */
  kind: z.enum(['closed', 'expired', 'invalidated']),
  atMs: z.number(),
  /** Null if the client closed the session. */
  loss: sessionLoss.nullable(),
});
export type SessionEnd = z.infer<typeof sessionEnd>;

/** Something that an application had before a failure and has not regained, or a queue in which it waits for itself. */
export const outstandingItem = z.object({
  kind: z.enum(['ephemeral', 'watch', 'ownLock']),
  path: z.string(),
  session: z.string(),
  text: displayText,
  /** The usual cause and its fix. */
  advice: displayText,
});
export type OutstandingItem = z.infer<typeof outstandingItem>;

/** The number of all items, of which a list has the first. */
export const outstandingCount = z.object({ count: z.number(), isLowerBound: z.boolean() });
export type OutstandingCount = z.infer<typeof outstandingCount>;

const memberClients = z.object({
  member: z.number(),
  total: z.number(),
  /** The number of clients that are disconnected or wait for a response. */
  unserved: z.number(),
  /** The first of the clients. One that `isSlow` has kept its connection, and waits only for a response. */
  clients: z
    .array(observedClient.extend({ isServed: z.boolean(), isSlow: z.boolean().optional() }))
    .readonly(),
});
export type MemberClients = z.infer<typeof memberClients>;

export const observedSessionCommands = {
  'session.byMember': {
    description: "Lists the clients of each member, without the console's own.",
    access: 'read',
    input: z.object({}),
    output: z.array(memberClients).readonly(),
  },
} as const;
