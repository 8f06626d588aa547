/** Schemas and commands for the clients of a local ensemble. A client keeps its identity from session to session. */
import { z } from 'zod';
import { decimalId } from '../bytes.ts';
import { displayText } from '../display-text.ts';
import { observedClient } from '../history/observed-sessions.ts';
import { znodePath } from '../tree/znode.ts';

export const clientsListedMax = 2_000;

export const clientReference = z.object({
  id: z.number(),
  name: displayText,
  role: observedClient.shape.role,
  /** The local process that owns its connections, if the system has told that in time. */
  process: z.object({ pid: z.number(), program: z.string() }).nullable(),
});
export type ClientReference = z.infer<typeof clientReference>;

export const clientView = clientReference.extend({
  /** `ended` has no session. `exited` has none either, or only one that waits for its expiry, and its process is gone. */
  state: z.enum(['connected', 'disconnected', 'ended', 'exited']),
  /** The sessions that have not ended. */
  sessions: z.array(z.object({ id: decimalId, member: z.number(), address: z.string() })).readonly(),
  /** The ended sessions: their number, their mean lifetime, and how the last one has ended. */
  ended: z
    .object({
      count: z.number(),
      lifetimeMs: z.number(),
      lastSession: decimalId,
      atMs: z.number(),
      text: displayText,
    })
    .nullable(),
  /** When it has first connected. */
  sinceMs: z.number(),
  /** The mean of the last ten seconds, without pings and notifications. */
  perSecond: z.number(),
  requests: z.number(),
  failures: z.number(),
  notifications: z.number(),
  pings: z.number(),
  /** The paths that it watches. */
  watches: z.number(),
  ephemerals: z.number(),
  /** The first of the locks and elections in which it has a place. */
  locks: z.array(z.object({ path: z.string(), isHeld: z.boolean() })).readonly(),
});
export type ClientView = z.infer<typeof clientView>;

/** The latest firing of a one-time watch of a session that has not ended. */
export const firedWatch = z.object({
  client: clientReference,
  session: decimalId,
  path: z.string(),
  kind: z.enum(['data', 'child']),
  /** The type of the notification. */
  event: z.string(),
  firedAtMs: z.number(),
  /** Null if the session has not set it again. */
  setAgainAtMs: z.number().nullable(),
  /** The later changes of which the session was not told. It is 0 for a watch that was set again. */
  missed: z.number(),
  isLowerBound: z.boolean(),
  /** What has followed the firing, such as "not set again, has missed 1 change". */
  text: displayText,
});
export type FiredWatchView = z.infer<typeof firedWatch>;

export const clientCommands = {
  'client.list': {
    description:
      "Lists the clients that have a session, and the applications that had one. The console's own are omitted.",
    access: 'read',
    input: z.object({
      /** As in a filter of requests. It also finds the console's own clients. */
      client: z.string().max(200).nullable().default(null),
      count: z.number().int().min(1).max(clientsListedMax).default(clientsListedMax),
    }),
    output: z.object({
      /** The applications come first, and among them those with a session. */
      clients: z.array(clientView).readonly(),
      total: z.number(),
      /** The sessions of Apache ZooKeeper whose traffic Muster does not see. */
      unobserved: z.number(),
    }),
  },
  'watch.fired': {
    description:
      'Lists the watches on a znode, or of a client, that have fired. Those with missed changes come first.',
    access: 'read',
    input: z.object({
      path: znodePath.nullable().default(null),
      client: z.string().max(200).nullable().default(null),
      count: z.number().int().min(1).max(1_000).default(100),
    }),
    output: z.object({ watches: z.array(firedWatch).readonly(), total: z.number() }),
  },
} as const;
