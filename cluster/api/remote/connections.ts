/** Schemas and commands for connections to remote ensembles, which Muster does not manage. */
import { z } from 'zod';
import { displayText } from '../display-text.ts';
import { terminalKey } from '../ensemble/terminal.ts';
import { remoteHealth, remoteStatus } from './remote-status.ts';

export const environment = z.enum(['development', 'staging', 'production']);
export type Environment = z.infer<typeof environment>;

/** `confirm` prompts before each write. `readOnly` is enforced by the console server. */
export const protection = z.enum(['off', 'confirm', 'readOnly']);
export type Protection = z.infer<typeof protection>;

/** Paths of local files in PEM, DER, PKCS12 or JKS format. Passphrases are never stored. */
const connectionTls = z.object({
  /** CA certificates or a trust store. Null trusts the public CAs. */
  caFile: z.string().max(4_096).nullable(),
  /** The client certificate or key store, if any. The file may also contain the key. */
  certificateFile: z.string().max(4_096).nullable(),
  keyFile: z.string().max(4_096).nullable(),
  verifiesHost: z.boolean(),
});
export type ConnectionTls = z.infer<typeof connectionTls>;

/** `key` decrypts the key store or the private key. */
const passphraseKind = z.enum(['key', 'trustStore']);
export type PassphraseKind = z.infer<typeof passphraseKind>;

const passphrases = z.partialRecord(passphraseKind, z.string().max(1_024));
export type Passphrases = z.infer<typeof passphrases>;

/** `reconnecting` is retried automatically. `failed` is not, because SSH authentication was rejected. */
const tunnelState = z.object({
  kind: z.enum(['open', 'reconnecting', 'failed']),
  problem: displayText.nullable(),
});
export type TunnelState = z.infer<typeof tunnelState>;

/** `digest` adds an ACL identity. `sasl` logs in with DIGEST-MD5 and `kerberos` with GSSAPI, which servers may require. */
const connectionLogin = z.discriminatedUnion('scheme', [
  z.object({ scheme: z.enum(['digest', 'sasl']), user: z.string().min(1).max(256) }),
  z.object({
    scheme: z.literal('kerberos'),
    /** The principal. Without a keytab, it may be empty for whoever has the ticket. */
    user: z.string().max(256),
    /** Empty or absent to use the ticket cache. */
    keytab: z.string().max(4_096).optional(),
    /** The service name or the whole principal of the servers. Empty or absent for `zookeeper`. */
    service: z.string().max(256).optional(),
  }),
]);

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
  /** The SSH destination through which all servers are reached. Empty or absent for a direct connection. */
  ssh: z.string().trim().max(300).optional(),
  /** The sources with which `diagnose` and `recover` reach its servers, such as `ssh://zk-1`. */
  hosts: z.array(z.string().max(1_000)).max(32).optional(),
  /** Whether the console reads the files on those hosts with sudo. */
  sudo: z.boolean().optional(),
  /** Whether writes save undo files, which is the default. */
  savesUndo: z.boolean().optional(),
  /** Whether the desktop app and `muster up` open it when they start. */
  opensAtStart: z.boolean().optional(),
});
export type ConnectionSettings = z.infer<typeof connectionSettings>;

export const connectionView = connectionSettings.extend({ id: z.string().max(40) });
export type ConnectionView = z.infer<typeof connectionView>;

export const remoteEnsembleView = remoteStatus.extend({
  connection: connectionView,
  /** The current protection, which can differ from the saved one. */
  protection,
  /** Absent without an SSH tunnel. */
  tunnel: tunnelState.optional(),
});
export type RemoteEnsembleView = z.infer<typeof remoteEnsembleView>;

const monitoredCluster = connectionView.pick({ id: true, name: true, environment: true }).extend({
  /** The address of its console. */
  address: z.string(),
  health: remoteHealth,
  /** Null until every server has been polled. */
  checkedAtMs: z.number().nullable(),
});
export type MonitoredCluster = z.infer<typeof monitoredCluster>;

/** The sources come with the key, because the token alone can change those of a saved connection. */
export const hostsRequest = z.object({
  key: terminalKey,
  sources: z.array(z.string().max(1_000)).min(1).max(32),
  sudo: z.boolean(),
});
export type HostsRequest = z.infer<typeof hostsRequest>;

const hostResult = z.object({ name: z.string(), problem: displayText.nullable() });
export type HostResult = z.infer<typeof hostResult>;

const connectionIdInput = z.object({ id: connectionView.shape.id });
/** The key of the terminal, for an SSH destination that no saved connection has. */
const key = z.string().max(200).optional();
const password = z.string().max(1_024).nullable();

export const connectionCommands = {
  'connection.list': {
    description: 'Lists saved connections by name, with the console address of each open one.',
    access: 'read',
    input: z.object({}),
    output: z.array(
      connectionView.extend({
        address: z.string().nullable(),
        /** True for the connection whose console handled this request. */
        isAsked: z.boolean(),
        /** True if another Muster process has it open. */
        isElsewhere: z.boolean().optional(),
        /** Why it could not be opened when Muster started. */
        startProblem: displayText.optional(),
      }),
    ),
  },
  'connection.health': {
    description: 'Returns the last known health of each open connection. It contacts no server.',
    access: 'read',
    input: z.object({ scope: z.enum(['computer', 'process']) }),
    output: z.array(monitoredCluster),
  },
  'connection.lastBackup': {
    description:
      'Returns the time of a connection’s last complete backup, and how many files are unreadable.',
    access: 'read',
    input: connectionIdInput,
    output: z.object({ takenAtMs: z.number().nullable(), unreadable: z.number() }),
  },
  'connection.tryHosts': {
    description: 'Tests whether each host can be reached and has a readable ZooKeeper installation.',
    access: 'read',
    timeoutMinutes: 3,
    input: hostsRequest,
    output: z.array(hostResult),
  },
  'connection.collectLogs': {
    description:
      'Copies the logs of the hosts for `processLog.read`, whose members are their 1-based positions.',
    access: 'read',
    timeoutMinutes: 10,
    input: hostsRequest,
    output: z.array(hostResult),
  },
  'connection.save': {
    description: 'Saves a connection; a null id creates one. An open connection is not affected.',
    access: 'read',
    input: z.object({ id: connectionView.shape.id.nullable(), connection: connectionSettings, key }),
    output: connectionView,
  },
  'connection.forget': {
    description: 'Deletes a saved connection and closes its console.',
    access: 'read',
    input: connectionIdInput,
    output: z.null(),
  },
  'connection.passphrases': {
    description: 'Lists the passphrases that a connection’s TLS files require.',
    access: 'read',
    input: z.object({ tls: connectionTls }),
    output: z.array(passphraseKind),
  },
  'connection.try': {
    description: 'Tests a connection without saving it.',
    access: 'read',
    timeoutMinutes: 1,
    input: z.object({ connection: connectionSettings, password, passphrases: passphrases.optional(), key }),
    output: remoteEnsembleView,
  },
  'connection.open': {
    description:
      'Opens a connection’s console or returns the open one. `anew` reopens it. Secrets stay in memory.',
    access: 'read',
    timeoutMinutes: 1,
    input: connectionIdInput.extend({
      password,
      passphrases: passphrases.optional(),
      anew: z.boolean().default(false),
    }),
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
