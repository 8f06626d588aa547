/** Rules about saved connections that the CLI and the console share. */
import type { ConnectionSettings } from './connections.ts';

/** A change to its servers needs its name. */
export const isProtected = (connection: ConnectionSettings): boolean =>
  connection.environment === 'production' || connection.protection === 'readOnly';

/** Whether a repair needs the connection's login or TLS files. */
export const hasRepairCredentials = ({ login, tls }: ConnectionSettings): boolean =>
  login !== null || tls !== null;

/** The environment variables for the secrets of a connection, without their prefix. */
export const secretVariables = {
  password: 'PASSWORD',
  key: 'KEY_PASSPHRASE',
  trustStore: 'TRUSTSTORE_PASSPHRASE',
} as const;

const outageLevels = ['noQuorum', 'noLeader', 'unreachable'] as const;

export const isOutage = (level: string): level is (typeof outageLevels)[number] =>
  outageLevels.some((it) => it === level);

/** An older poll is no evidence of the current health. */
export const healthAgeMsMax = 20_000;

/** A Kerberos login uses a ticket or a keytab instead. */
export const needsPassword = (login: ConnectionSettings['login']): boolean =>
  login !== null && login.scheme !== 'kerberos';
