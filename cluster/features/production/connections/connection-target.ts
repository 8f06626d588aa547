/** Converts saved connection settings to client options. */

import type { ApiError } from '#api/errors.ts';
import { needsPassword } from '#api/remote/connection-rules.ts';
import type { ConnectionSettings, Passphrases } from '#api/remote/connections.ts';
import { parseConnectString, type ServerAddress } from '#base/connect-string.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { createPortProbe } from '#client/port-probe.ts';
import type { ClientTls, PortProbe } from '#client/socket.ts';
import { createSaslAccount, type SaslSettings } from '#features/shared/sasl/sasl-settings.ts';
import type { ZnodeClientOptions } from '#features/shared/znodes/client/znodes.ts';
import { concatText } from '#i18n/message.ts';
import { accessMessages } from '#i18n/messages/access.en.ts';
import { kerberosMessages } from '#i18n/messages/kerberos.en.ts';
import { remoteMessages } from '#i18n/messages/remote.en.ts';
import { isSshDestination } from './access/ssh-process.ts';
import { SshTunnel } from './access/ssh-tunnel.ts';
import { expandHome, readTls } from './access/tls-files.ts';
import { parseAdminServers } from './admin-ports.ts';
import { invalidConnection } from './failures.ts';
import { pastedPasswordError } from './pasted-passwords.ts';

export interface ConnectionTarget {
  /** In the order of the connection string. */
  readonly servers: readonly ServerAddress[];
  /** The AdminServer of each server, or empty if the connection has no AdminServer port. */
  readonly adminServers: readonly ServerAddress[];
  /** Empty without a chroot. */
  readonly chroot: string;
  readonly tls: ClientTls | null;
  /** Every socket to a server or an AdminServer must use it. */
  readonly tunnel: SshTunnel | null;
  readonly probe: PortProbe;
  readonly clientOptions: ZnodeClientOptions;
  /** `user:password` for `digest` authentication. */
  readonly credential: string | null;
  readonly sasl: SaslSettings | null;
}

export interface ConnectionSecrets {
  readonly password: string | null;
  readonly passphrases?: Passphrases | undefined;
}

/** The range of MUSTER_SESSION_TIMEOUT. The minimum is the default, because many servers reject shorter timeouts. */
const sessionTimeoutSeconds = { min: 10, max: 600 };

/** The settings of a connection string. It is treated as production until the user says otherwise. */
export function defaultSettings(servers: string): ConnectionSettings {
  const [name = ''] = servers.replace(/^\w+:\/\//, '').split(/[,/]/);
  return { name, servers, environment: 'production', protection: 'readOnly', tls: null, login: null };
}

/**
 * Keeps the login and the TLS files, and replaces everything that selects a server or a subtree. `relay` is a local
 * address, a space, and the name of the host to which it leads. For a rehearsal, a space and a digest user follow.
 */
export function throughRelay<Settings extends ConnectionSettings>(connection: Settings, relay: string) {
  const [servers = '', name = '', user] = relay.split(' ');
  const saved = parseConnectString(connection.servers);
  const hostNames = [name, ...(saved.ok ? saved.value.servers.map(({ host }) => host) : [])];
  return { ...withDigestUser(connection, user), servers, ssh: '', adminPorts: '', hostNames };
}

export function withDigestUser<Settings extends ConnectionSettings>(
  connection: Settings,
  user: string | undefined,
): Settings {
  return user === undefined ? connection : { ...connection, login: { scheme: 'digest', user } };
}

/** Opens the SSH tunnel, if there is one. The caller must close it. */
export async function openTarget(
  connection: ConnectionSettings,
  { password, passphrases }: ConnectionSecrets,
): Promise<Result<ConnectionTarget, ApiError>> {
  const target = connectionTarget(connection, password, passphrases);
  const opened = target.ok ? await target.value.tunnel?.open() : undefined;
  if (opened?.ok === false) return opened;
  if (target.ok) await prepareLogin(target.value);
  return target;
}

/** The first Kerberos ticket can take longer than a request may, because Java must start. A session reports any failure. */
export async function prepareLogin({ clientOptions, servers: [server] }: ConnectionTarget): Promise<void> {
  if (server !== undefined) await clientOptions.login?.beginExchange(server).start();
}

function saslSettingsOf(
  { login, hostNames = [] }: ConnectionSettings & Pick<ClientTls, 'hostNames'>,
  password: string | null,
): SaslSettings | null {
  if (login?.scheme !== 'kerberos')
    return login?.scheme === 'sasl' && password !== null ? { user: login.user, password } : null;
  const keytab = expandHome(login.keytab ?? '');
  return { principal: login.user, keytab, service: login.service || 'zookeeper', hostNames };
}

/** Validates the settings and reads the TLS files. Contacts no host. */
export function connectionTarget(
  connection: ConnectionSettings & Pick<ClientTls, 'hostNames'>,
  password: string | null,
  passphrases: Passphrases = {},
): Result<ConnectionTarget, ApiError> {
  const pasted = pastedPasswordError(connection);
  if (pasted !== null) return fail(pasted);
  const target = parseConnectString(connection.servers);
  if (!target.ok) return fail(invalidConnection(concatText`${target.error}.`));
  const adminServers = parseAdminServers(connection.adminPorts ?? '', target.value.servers);
  if (!adminServers.ok) return fail(invalidConnection(adminServers.error));
  const { ssh: destination = '' } = connection;
  if (destination !== '' && !isSshDestination(destination))
    return fail(invalidConnection(accessMessages.invalidDestination({ destination })));
  const forwarded = [...target.value.servers, ...adminServers.value];
  const tunnel = destination === '' ? null : new SshTunnel(destination, forwarded);
  const files = connection.tls === null ? ok(null) : readTls(connection.tls, passphrases);
  if (!files.ok) return files;
  const { login, hostNames } = connection;
  const tls = files.value && { ...files.value, ...(hostNames && { hostNames }) };
  if (login?.scheme === 'kerberos' && login.keytab && login.user === '')
    return fail(invalidConnection(kerberosMessages.principalRequired));
  if (login !== null && needsPassword(login) && password === null)
    return fail(invalidConnection(remoteMessages.passwordRequired({ user: login.user })));
  const { min, max } = sessionTimeoutSeconds;
  const seconds = Number(process.env['MUSTER_SESSION_TIMEOUT'] || min);
  if (!Number.isInteger(seconds) || seconds < min || seconds > max)
    return fail(invalidConnection(remoteMessages.invalidSessionTimeout({ min, max })));
  const sessionTimeoutMs = seconds * 1_000;
  const sasl = saslSettingsOf(connection, password);
  const probe = createPortProbe({ tls, tunnel });
  return ok({
    ...target.value,
    adminServers: adminServers.value,
    tls,
    tunnel,
    probe,
    clientOptions: {
      chroot: target.value.chroot,
      tls,
      tunnel,
      probe,
      sessionTimeoutMs,
      requestTimeoutMs: sessionTimeoutMs / 2,
      // Short enough to reach a third server within one operation after two have timed out.
      connectTimeoutMs: sessionTimeoutMs / 5,
      login: sasl && createSaslAccount(sasl),
    },
    credential: login?.scheme === 'digest' ? `${login.user}:${password}` : null,
    sasl,
  });
}
