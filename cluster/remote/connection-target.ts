/** Converts saved connection settings to client options. */

import { X509Certificate } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { createSecureContext } from 'node:tls';
import type { ConnectionSettings } from '../api/connections.ts';
import type { ApiError } from '../api/errors.ts';
import { parseConnectString, type ServerAddress } from '../base/connect-string.ts';
import { errorText, LocalizedError } from '../base/i18n/error.ts';
import { concatText } from '../base/i18n/message.ts';
import { remoteMessages } from '../base/i18n/messages/remote.en.ts';
import { fail, ok, type Result } from '../base/result.ts';
import type { ClientTls } from '../client/socket.ts';
import type { ZnodeClientOptions } from '../ops/znodes/client/znodes.ts';
import { invalidConnection } from './failures.ts';
import { parseAdminServers } from './monitoring/admin-ports.ts';

export interface ConnectionTarget {
  /** In the order of the connection string. */
  readonly servers: readonly ServerAddress[];
  /** The AdminServer of each server, or empty if the connection has no AdminServer port. */
  readonly adminServers: readonly ServerAddress[];
  /** Empty without a chroot. */
  readonly chroot: string;
  readonly tls: ClientTls | null;
  readonly clientOptions: ZnodeClientOptions;
  /** `user:password` for `digest` authentication. */
  readonly credential: string | null;
}

/** Generous because remote servers may be slow, and many reject shorter timeouts. */
const sessionTimeoutMs = 10_000;
/** Short enough to reach a third server within one operation after two have timed out. */
const connectTimeoutMs = 2_000;

export function connectionTarget(
  connection: ConnectionSettings,
  password: string | null,
): Result<ConnectionTarget, ApiError> {
  const target = parseConnectString(connection.servers);
  if (!target.ok) return fail(invalidConnection(concatText`${target.error}.`));
  const adminServers = parseAdminServers(connection.adminPorts ?? '', target.value.servers);
  if (!adminServers.ok) return fail(invalidConnection(adminServers.error));
  const tls = connection.tls === null ? ok(null) : readTls(connection.tls);
  if (!tls.ok) return tls;
  const { login } = connection;
  if (login !== null && password === null)
    return fail(invalidConnection(remoteMessages.passwordRequired({ user: login.user })));
  const credentials = login === null || password === null ? null : { ...login, password };
  return ok({
    ...target.value,
    adminServers: adminServers.value,
    tls: tls.value,
    clientOptions: {
      ...{ chroot: target.value.chroot, tls: tls.value, sessionTimeoutMs, connectTimeoutMs },
      login:
        credentials?.scheme === 'sasl' ? { user: credentials.user, password: credentials.password } : null,
    },
    credential: credentials?.scheme === 'digest' ? `${credentials.user}:${credentials.password}` : null,
  });
}

function readTls(settings: NonNullable<ConnectionSettings['tls']>): Result<ClientTls, ApiError> {
  const { caFile, certificateFile, keyFile, verifiesHost } = settings;
  try {
    return validateTls({
      ca: caFile === null ? null : readPemFile(caFile),
      own:
        certificateFile === null
          ? null
          : { certificate: readPemFile(certificateFile), key: readPemFile(keyFile ?? certificateFile) },
      verifiesHost,
    });
  } catch (failure) {
    return fail(invalidConnection(remoteMessages.tlsFileUnreadable({ problem: errorText(failure) })));
  }
}

/** `tls.connect` throws on an unusable certificate or key, and ignores an unusable CA file. */
function validateTls(tls: ClientTls): Result<ClientTls, ApiError> {
  try {
    if (tls.ca !== null) new X509Certificate(tls.ca);
    if (tls.own !== null) {
      new X509Certificate(tls.own.certificate);
      createSecureContext({ cert: tls.own.certificate, key: tls.own.key });
    }
    return ok(tls);
  } catch (failure) {
    return fail({
      ...invalidConnection(remoteMessages.invalidTls({ problem: errorText(failure) })),
      meaning: remoteMessages.invalidTlsDetail,
      todo: remoteMessages.invalidTlsAdvice,
    });
  }
}

/** Expands a leading `~/`. */
function readPemFile(file: string): string {
  const path = file.startsWith('~/') ? join(homedir(), file.slice(2)) : file;
  const stats = statSync(path);
  // Reading a pipe or a device would block the supervisor.
  if (!stats.isFile() || stats.size > 4 * 1024 * 1024)
    throw new LocalizedError(remoteMessages.notRegularFile({ path }));
  return readFileSync(path, 'utf8');
}
