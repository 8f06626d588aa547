/**
 * Sessions of clients, as the members know them: who there is and what ends with each is replicated; whether its
 * client is connected, and what that one waits for, only the member that serves it knows.
 */
import { z } from 'zod';
import { decimalId } from './bytes.ts';
import { member } from './member-id.ts';

/** Sessions, ephemeral znodes, watches or paths in one answer. */
export const sessionsListedMax = 1_000;
/** Sessions named for one watched path. */
export const watchersListedMax = 50;

export const connectedClient = z.object({
  /** Address and port. */
  address: z.string(),
  encrypted: z.boolean(),
  /** Wall milliseconds: when it connected, and when it was heard last. */
  openedMs: z.number(),
  heardMs: z.number(),
  /** Packets. */
  received: z.number(),
  sent: z.number(),
  /** Requests not answered yet. */
  waiting: z.number(),
  /** Four letters, as `cons` has them: `GETD`; `NA` before the first request. */
  lastOperation: z.string(),
  latencyMs: z.object({ average: z.number(), max: z.number() }),
  watches: z.number(),
  /** What it proved, without hashes of passwords; its address is one. */
  identities: z.array(z.object({ scheme: z.string(), id: z.string() })),
});
export type ConnectedClient = z.infer<typeof connectedClient>;

export const sessionView = z.object({
  id: decimalId,
  timeoutMs: z.number(),
  /** The member that serves it, or did last. */
  member: z.number(),
  /** `gone`: its client may come back until it expires. `unknown`: its member does not answer. */
  client: z.discriminatedUnion('kind', [
    connectedClient.extend({ kind: z.literal('connected') }),
    z.object({ kind: z.literal('gone') }),
    z.object({ kind: z.literal('unknown') }),
  ]),
  /** Until it expires unless its client is heard; null: nobody leads, so none expires. */
  expiresInMs: z.number().nullable(),
  /** Znodes that end with it. */
  ephemerals: z.number(),
  /** The console's own, by which it reads and writes znodes. */
  isOwn: z.boolean(),
});
export type SessionView = z.infer<typeof sessionView>;

/** Whose knowledge an answer is, and of when. */
const source = {
  /** Wall milliseconds. */
  atMs: z.number(),
  /** The leader, or else whoever had applied most; `applied`: up to which entry. */
  member: z.number(),
  applied: z.number(),
  leads: z.boolean(),
} as const;

/** The oldest first: an id is the zxid of the entry that made the session. */
export const sessionList = z.object({
  ...source,
  total: z.number(),
  sessions: z.array(sessionView),
  /** `after` of the next page; null: this was the last. */
  next: decimalId.nullable(),
});
export type SessionList = z.infer<typeof sessionList>;

/**
 * What a client is told of: `data` and `child` of the next change, `create` when the znode comes into being (it is not
 * there), `persistent` of every change, `recursive` of every change there and below.
 */
export const watchKind = z.enum(['data', 'child', 'create', 'persistent', 'recursive']);
export type WatchKind = z.infer<typeof watchKind>;

export const sessionDetail = z.object({
  ...source,
  /** Null: there is none of this id, or it is over. */
  session: sessionView.nullable(),
  /** By name; of many, those that were made first. */
  ephemerals: z.array(z.string()),
  watches: z.array(z.object({ path: z.string(), kinds: z.array(watchKind) })),
});
export type SessionDetail = z.infer<typeof sessionDetail>;

export const watchedPath = z.object({
  path: z.string(),
  /** How many sessions watch it; the first ones follow. */
  total: z.number(),
  watchers: z.array(z.object({ session: decimalId, member: z.number(), kinds: z.array(watchKind) })),
});
export type WatchedPath = z.infer<typeof watchedPath>;

export const watchList = z.object({
  atMs: z.number(),
  /** Paths by name. */
  paths: z.array(watchedPath),
  /** There are more than are listed. */
  more: z.boolean(),
  /** Watches of all clients of the members that answered, whatever was asked for. */
  watches: z.number(),
  /** Members that do not answer: their clients' watches are not here. */
  silent: z.array(z.number()),
});
export type WatchList = z.infer<typeof watchList>;

export const sessionCommands = {
  'session.list': {
    description: 'Lists sessions, starting after the given id.',
    access: 'read',
    input: z.object({
      after: decimalId.nullable().default(null),
      count: z.number().int().min(1).max(sessionsListedMax).default(sessionsListedMax),
    }),
    output: sessionList,
  },
  'session.show': {
    description: 'Returns a session with its ephemeral znodes and watches.',
    access: 'read',
    input: z.object({ session: decimalId }),
    output: sessionDetail,
  },
  'session.expire': {
    description: 'Expires a session and waits until it is closed.',
    access: 'write',
    timeoutMinutes: 1,
    input: z.object({ session: decimalId }),
    output: z.object({ ephemerals: z.number(), tookMs: z.number() }),
  },
  'watch.list': {
    description: 'Lists watches by path, for paths that contain `text`.',
    access: 'read',
    input: z.object({
      text: z.string().max(1_000).default(''),
      member: member.nullable().default(null),
      count: z.number().int().min(1).max(sessionsListedMax).default(200),
    }),
    output: watchList,
  },
} as const;
