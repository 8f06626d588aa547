/** Ensembles that Muster does not run: how one is reached, and what its servers tell of themselves. */
import { z } from 'zod';
import { displayText } from './display-text.ts';

/** What depends on an ensemble: said wherever one works on it. */
export const environment = z.enum(['development', 'staging', 'production']);
export type Environment = z.infer<typeof environment>;

/** `confirm`: the console asks before each write. `readOnly`: the console's server refuses every one. */
export const protection = z.enum(['off', 'confirm', 'readOnly']);
export type Protection = z.infer<typeof protection>;

/** Files on this machine, in PEM. */
const connectionTls = z.object({
  /** Of who signs the servers' certificates; null: a public authority. */
  caFile: z.string().max(4_096).nullable(),
  /** What is shown to the servers; null: nothing. Certificate and key may be in one file. */
  certificateFile: z.string().max(4_096).nullable(),
  keyFile: z.string().max(4_096).nullable(),
  /** The certificate must be for the host that is asked. */
  verifiesHost: z.boolean(),
});

/** `digest`: an identity that ACLs speak of. `sasl`: a login with DIGEST-MD5, which servers may demand. */
const connectionLogin = z.object({ scheme: z.enum(['digest', 'sasl']), user: z.string().min(1).max(256) });

export const connectionSettings = z.object({
  name: z.string().trim().min(1).max(40),
  /** `host:port,host:port/path` */
  servers: z.string().trim().min(1).max(2_000),
  environment,
  /** With which it is opened each time. For production that is `readOnly`, whatever stands here. */
  protection,
  tls: connectionTls.nullable(),
  /** Passwords are not kept with it. */
  login: connectionLogin.nullable(),
});
export type ConnectionSettings = z.infer<typeof connectionSettings>;

export const connectionView = connectionSettings.extend({ id: z.string().max(40) });
export type ConnectionView = z.infer<typeof connectionView>;

/**
 * Why a server cannot be asked. `refused`: nothing listens there. `silent`: no answer in time. `closed`: it hung up, as
 * one does that wants TLS, or is no ZooKeeper. `noTls`: it does not speak TLS. `untrusted`: nobody that is trusted
 * signed its certificate. `otherHost`: that is for another host. `noCertificate`: it wants another certificate of us.
 */
export const reachProblem = z.enum([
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
export type ReachProblem = z.infer<typeof reachProblem>;

/** What `srvr` says. */
const serverFacts = z.object({
  kind: z.literal('answered'),
  tookMs: z.number(),
  version: z.string(),
  /** `leader`, `follower`, `observer`, `standalone`, `read-only`, as it says it. */
  mode: z.string(),
  /** Hexadecimal, as it says it. */
  zxid: z.string(),
  latencyMs: z.object({ min: z.number(), average: z.number(), max: z.number() }),
  connections: z.number(),
  outstanding: z.number(),
  /** Packets that it received since it was asked before; null: it was not. */
  perSecond: z.number().nullable(),
  znodes: z.number(),
  /** What only `mntr` says; null: it may not be asked that. */
  more: z.object({ watches: z.number(), dataBytes: z.number(), uptimeMs: z.number().nullable() }).nullable(),
});

export const serverLook = z.object({
  /** Its place in the connection string, from 1. */
  number: z.number(),
  address: z.string(),
  /** When this was found out; null: not yet. */
  atMs: z.number().nullable(),
  state: z.discriminatedUnion('kind', [
    z.object({ kind: z.literal('unknown') }),
    serverFacts,
    /** It runs, and has no majority beside it. */
    z.object({ kind: z.literal('notServing') }),
    /** It answers, and its configuration forbids the word. */
    z.object({ kind: z.literal('withheld') }),
    z.object({ kind: z.literal('unreachable'), problem: reachProblem, words: displayText }),
  ]),
});
export type ServerLook = z.infer<typeof serverLook>;
export type ServerFacts = z.infer<typeof serverFacts>;

/** The session by which znodes are read and written. */
const sessionState = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('connected'), server: z.string() }),
  /** `words`: why the last attempt failed; null: none has. */
  z.object({ kind: z.literal('connecting'), words: displayText.nullable() }),
]);

export const foreignView = z.object({
  connection: connectionView,
  /** In force now. */
  protection,
  session: sessionState,
  /** Whether the path behind the servers is there; null: not known yet. */
  hasRoot: z.boolean().nullable(),
  servers: z.array(serverLook),
});
export type ForeignView = z.infer<typeof foreignView>;

const onConnection = z.object({ id: connectionView.shape.id });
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
    input: onConnection,
    output: z.null(),
  },
  'connection.try': {
    description: 'Tests a connection without saving it.',
    access: 'read',
    timeoutMinutes: 1,
    input: z.object({ connection: connectionSettings, password }),
    output: foreignView,
  },
  'connection.open': {
    description:
      'Opens a connection’s console or returns the open one. `anew` reopens it. The password stays in memory.',
    access: 'read',
    input: onConnection.extend({ password, anew: z.boolean().default(false) }),
    output: z.object({ address: z.string() }),
  },
  'connection.close': {
    description: 'Closes a connection’s console and session.',
    access: 'read',
    input: onConnection,
    output: z.null(),
  },
  'connection.protect': {
    description: 'Sets this connection’s write protection. Lowering it for production requires its name.',
    access: 'read',
    input: z.object({ protection, name: z.string() }),
    output: z.null(),
  },
} as const;
