/** Schemas and commands for connections to remote ensembles, which Muster does not manage. */
import { z } from 'zod';
import { remoteStatus } from './remote-status.ts';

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
  /** The AdminServer's port on every host, or one port per server: `8080` or `8080,8081,8082`. */
  adminPorts: z.string().trim().max(200).optional(),
});
export type ConnectionSettings = z.infer<typeof connectionSettings>;

export const connectionView = connectionSettings.extend({ id: z.string().max(40) });
export type ConnectionView = z.infer<typeof connectionView>;

export const remoteEnsembleView = remoteStatus.extend({
  connection: connectionView,
  /** The current protection, which can differ from the saved one. */
  protection,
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
