/** Schemas and commands for connections to remote ensembles, which Muster does not manage. */
import { z } from 'zod';
import { displayText } from './display-text.ts';

export const environment = z.enum(['development', 'staging', 'production']);
export type Environment = z.infer<typeof environment>;

/** `confirm` prompts before each write. `readOnly` is enforced by the console server. */
export const protection = z.enum(['off', 'confirm', 'readOnly']);
export type Protection = z.infer<typeof protection>;

/** Paths of local PEM files. */
const connectionTls = z.object({
  /** Null trusts the public CAs. */
  caFile: z.string().max(4_096).nullable(),
  /** The client certificate, if any. The file may also contain the key. */
  certificateFile: z.string().max(4_096).nullable(),
  keyFile: z.string().max(4_096).nullable(),
  verifiesHost: z.boolean(),
});

/** `digest` adds an ACL identity. `sasl` logs in with DIGEST-MD5, which servers may require. */
const connectionLogin = z.object({ scheme: z.enum(['digest', 'sasl']), user: z.string().min(1).max(256) });

export const connectionSettings = z.object({
  name: z.string().trim().min(1).max(40),
  /** `host:port,host:port/path` */
  servers: z.string().trim().min(1).max(2_000),
  environment,
  /** The initial protection. A production connection always opens as `readOnly`. */
  protection,
  tls: connectionTls.nullable(),
  /** The password is never stored. */
  login: connectionLogin.nullable(),
});
export type ConnectionSettings = z.infer<typeof connectionSettings>;

export const connectionView = connectionSettings.extend({ id: z.string().max(40) });
export type ConnectionView = z.infer<typeof connectionView>;

/**
 * Why a server is unreachable.
 * - `silent`: the request timed out.
 * - `closed`: the server closed the connection; it may require TLS or not be ZooKeeper.
 * - `untrusted`, `otherHost`: its certificate failed CA or host name verification.
 * - `noCertificate`: the client certificate is missing or was rejected.
 */
export const unreachableReason = z.enum([
  'refused',
  'noHost',
  'silent',
  'closed',
  'noTls',
  'untrusted',
  'otherHost',
  'noCertificate',
  'other',
]);
export type UnreachableReason = z.infer<typeof unreachableReason>;

/** The parsed `srvr` response. */
const remoteServerStats = z.object({
  kind: z.literal('answered'),
  tookMs: z.number(),
  version: z.string(),
  /** `leader`, `follower`, `observer`, `standalone` or `read-only`. */
  mode: z.string(),
  /** Hexadecimal. */
  zxid: z.string(),
  latencyMs: z.object({ min: z.number(), average: z.number(), max: z.number() }),
  connections: z.number(),
  outstanding: z.number(),
  /** The rate of received packets since the previous poll; null on the first poll. */
  perSecond: z.number().nullable(),
  znodes: z.number(),
  /** Statistics from `mntr`; null if that word is not allowed. */
  more: z.object({ watches: z.number(), dataBytes: z.number(), uptimeMs: z.number().nullable() }).nullable(),
});

export const remoteServerStatus = z.object({
  /** The 1-based position in the connection string. */
  number: z.number(),
  address: z.string(),
  /** The time of the last poll. */
  atMs: z.number().nullable(),
  state: z.discriminatedUnion('kind', [
    z.object({ kind: z.literal('unknown') }),
    remoteServerStats,
    /** The server is running but has no quorum. */
    z.object({ kind: z.literal('notServing') }),
    /** `srvr` is not in the server's whitelist. */
    z.object({ kind: z.literal('withheld') }),
    z.object({ kind: z.literal('unreachable'), problem: unreachableReason, words: displayText }),
  ]),
});
export type RemoteServerStatus = z.infer<typeof remoteServerStatus>;
export type RemoteServerStats = z.infer<typeof remoteServerStats>;

/** The state of the console's ZooKeeper session. */
const sessionState = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('connected'), server: z.string() }),
  /** `words` is the error of the last failed attempt. */
  z.object({ kind: z.literal('connecting'), words: displayText.nullable() }),
]);

export const remoteEnsembleView = z.object({
  connection: connectionView,
  /** The current protection, which can differ from the saved one. */
  protection,
  session: sessionState,
  /** Whether the chroot path exists; null until checked. */
  hasRoot: z.boolean().nullable(),
  servers: z.array(remoteServerStatus),
});
export type RemoteEnsembleView = z.infer<typeof remoteEnsembleView>;

const connectionIdInput = z.object({ id: connectionView.shape.id });
const password = z.string().max(1_024).nullable();

export const connectionCommands = {
  'connection.list': {
    description: 'Lists saved connections by name, with the console address of each open one.',
    access: 'read',
    input: z.object({}),
    output: z.array(connectionView.extend({ address: z.string().nullable(), isAsked: z.boolean() })),
  },
  'connection.save': {
    description: 'Saves a connection; a null id creates one. An open connection is not affected.',
    access: 'read',
    input: z.object({ id: connectionView.shape.id.nullable(), connection: connectionSettings }),
    output: connectionView,
  },
  'connection.forget': {
    description: 'Deletes a saved connection and closes its console.',
    access: 'read',
    input: connectionIdInput,
    output: z.null(),
  },
  'connection.try': {
    description: 'Tests a connection without saving it.',
    access: 'read',
    timeoutMinutes: 1,
    input: z.object({ connection: connectionSettings, password }),
    output: remoteEnsembleView,
  },
  'connection.open': {
    description:
      'Opens a connection’s console or returns the open one. `anew` reopens it. The password stays in memory.',
    access: 'read',
    input: connectionIdInput.extend({ password, anew: z.boolean().default(false) }),
    output: z.object({ address: z.string() }),
  },
  'connection.close': {
    description: 'Closes a connection’s console and session.',
    access: 'read',
    input: connectionIdInput,
    output: z.null(),
  },
  'connection.protect': {
    description: 'Sets this connection’s write protection. Lowering it for production requires its name.',
    access: 'read',
    input: z.object({ protection, name: z.string() }),
    output: z.null(),
  },
} as const;
