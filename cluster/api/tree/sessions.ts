/**
 * Schemas and commands for sessions and watches. Sessions and their ephemeral znodes are replicated;
 * connections and watches are known only to the member that serves the client.
 */

import { z } from 'zod';
import { decimalId } from '../bytes.ts';
import { displayText } from '../display-text.ts';
import { apiError } from '../errors.ts';
import { member } from '../member-id.ts';
import { clientReference } from '../traffic/clients.ts';
import { znodePathLengthMax } from './znode.ts';

/** The limit on sessions, ephemeral znodes, watches or paths per response. */
export const sessionsListedMax = 1_000;
/** The number of a session's ephemeral znodes that are considered for its name. */
export const namingPathsMax = 8;

/** The limit on sessions listed per watched path. */
export const watchersListedMax = 50;

/** Null values are those that the server does not expose. */
export const connectedClient = z.object({
  /** Address and port. */
  address: z.string(),
  encrypted: z.boolean().nullable(),
  /** Wall-clock times of the connection and of the last packet received. */
  openedMs: z.number(),
  heardMs: z.number().nullable(),
  /** Packet counts. */
  received: z.number(),
  sent: z.number(),
  /** The wall-clock time at which the packet counts were read. */
  countedAtMs: z.number().optional(),
  /** Outstanding requests. */
  waiting: z.number(),
  /** Abbreviated as in `cons`, such as `GETD`; `NA` before the first request. */
  lastOperation: z.string(),
  latencyMs: z.object({ average: z.number(), max: z.number() }),
  watches: z.number().nullable(),
  /** Authenticated identities, including the IP address, without password hashes. */
  identities: z.array(z.object({ scheme: z.string(), id: z.string() })).nullable(),
});
export type ConnectedClient = z.infer<typeof connectedClient>;

export const sessionView = z.object({
  id: decimalId,
  /** On a local ensemble, the name of its client. Otherwise it is derived from its ephemeral znodes or its identity. */
  name: displayText.optional(),
  /** Null if no responding server lists it. */
  timeoutMs: z.number().nullable(),
  /** The member that serves or last served the session. ZooKeeper does not record it after a disconnection. */
  member: z.number().nullable(),
  /** `gone`: disconnected, but may reconnect until expiry. `unknown`: the member is unresponsive. */
  client: z.discriminatedUnion('kind', [
    connectedClient.extend({ kind: z.literal('connected') }),
    z.object({ kind: z.literal('gone') }),
    z.object({ kind: z.literal('unknown') }),
  ]),
  /** Null without a leader, because only the leader expires sessions. */
  expiresInMs: z.number().nullable(),
  ephemerals: z.number(),
  /** The writes that a local ensemble has acknowledged to the session since Muster started. */
  writes: z.number().optional(),
  /** The client that has the session, if Muster sees its requests. */
  owner: clientReference.optional(),
  /** True for the console's own session. */
  isOwn: z.boolean(),
});
export type SessionView = z.infer<typeof sessionView>;

/** The origin and age of a response. */
const source = {
  /** Wall-clock time. */
  atMs: z.number(),
  /** The leader, or else the member with the highest applied index. */
  member: z.number(),
  applied: z.number(),
  leads: z.boolean(),
} as const;

/** Ordered by id. On the Raft engine, that is oldest first: a session id is the zxid of its creation. */
export const sessionList = z.object({
  ...source,
  total: z.number(),
  sessions: z.array(sessionView),
  /** `after` for the next page; null on the last page. */
  next: decimalId.nullable(),
});
export type SessionList = z.infer<typeof sessionList>;

/**
 * `data`, `child` and `create` (an exists watch on a missing znode) fire once. `persistent` fires on every
 * change, and `recursive` also covers descendants. An empty list of kinds means that the type is unknown.
 */
export const watchKind = z.enum(['data', 'child', 'create', 'persistent', 'recursive']);
export type WatchKind = z.infer<typeof watchKind>;

export const sessionDetail = z.object({
  ...source,
  /** Null if the session does not exist. */
  session: sessionView.nullable(),
  /** Sorted by name. A truncated list contains the oldest znodes. */
  ephemerals: z.array(z.string()),
  watches: z.array(z.object({ path: z.string(), kinds: z.array(watchKind) })),
  /** Why the watches could not be listed. */
  watchError: apiError.optional(),
});
export type SessionDetail = z.infer<typeof sessionDetail>;

export const watchedPath = z.object({
  path: z.string(),
  /** The number of watching sessions; `watchers` may be truncated. */
  total: z.number(),
  watchers: z.array(z.object({ session: decimalId, member: z.number(), kinds: z.array(watchKind) })),
});
export type WatchedPath = z.infer<typeof watchedPath>;

export const watchList = z.object({
  atMs: z.number(),
  /** Sorted by path; `more` is set if the list is truncated. */
  paths: z.array(watchedPath),
  more: z.boolean(),
  /** The unfiltered watch count of all members that responded. */
  watches: z.number(),
  /** Unresponsive members, whose watches are missing from the list. */
  silent: z.array(z.number()),
  /** Why they did not list their watches, such as a four-letter word that is not allowed. */
  errors: z.array(apiError).optional(),
});
export type WatchList = z.infer<typeof watchList>;

export const sessionCommands = {
  'session.list': {
    description: 'Lists sessions, starting after the given id.',
    access: 'read',
    drill: { isScriptable: true },
    input: z.object({
      after: decimalId.nullable().default(null),
      count: z.number().int().min(1).max(sessionsListedMax).default(sessionsListedMax),
      only: z
        .array(decimalId)
        .max(sessionsListedMax)
        .optional()
        .describe('Only these sessions. On ZooKeeper, their watches are then not counted.'),
    }),
    output: sessionList,
  },
  'session.show': {
    description: 'Returns a session with its ephemeral znodes and watches.',
    access: 'read',
    drill: { isScriptable: true },
    input: z.object({ session: decimalId }),
    output: sessionDetail,
  },
  'session.expire': {
    description: 'Expires a session and waits until it is closed.',
    access: 'write',
    drill: { isScriptable: true },
    timeoutMinutes: 1,
    input: z.object({ session: decimalId }),
    output: z.object({ ephemerals: z.number(), tookMs: z.number() }),
  },
  'watch.list': {
    description: 'Lists watches by path, for paths that contain `text` and recursive watches above it.',
    access: 'read',
    drill: { isScriptable: true },
    input: z.object({
      text: z.string().max(znodePathLengthMax).default(''),
      exact: z.boolean().optional().describe('`text` is a whole path.'),
      member: member.nullable().default(null),
      count: z.number().int().min(1).max(sessionsListedMax).default(200),
    }),
    output: watchList,
  },
} as const;
