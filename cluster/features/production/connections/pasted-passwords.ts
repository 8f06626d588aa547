/** Finds a password that was pasted into a field of a connection, so that it is neither stored nor printed. */

import type { ApiError } from '#api/errors.ts';
import type { ConnectionSettings } from '#api/remote/connections.ts';
import { parseConnectString } from '#base/connect-string.ts';
import { accessMessages } from '#i18n/messages/access.en.ts';
import { invalidConnection } from './failures.ts';

/** `?password=…`, as in the address of a registry. */
const secretParameter = /[?&;#,\s][\w.-]*(?:pass|pwd|secret|token|auth|credential)[\w.-]*=/i;

/** `user:password@host`, with or without a scheme, or a secret parameter. */
function addressHasPassword(text: string): boolean {
  const address = text.replace(/[\w+]+:\/\//g, '');
  // A chroot may contain an at sign, as in zk1:2181/team@prod, but then no server with a port follows it.
  const isInChroot = parseConnectString(text).ok && !/@[^/]*:\d/.test(address);
  return (/:.*@/s.test(address) && !isInChroot) || secretParameter.test(text);
}

/** A URL with a login, or curl's `FILE:PASSPHRASE`. A colon alone can be that of a Windows drive. */
const fileHasPassword = (path: string): boolean =>
  /\w\w:\/.*:.*@|\.(?:p12|pfx|jks|pem|crt|key|keytab):./is.test(path) || secretParameter.test(path);

/** `user:password` without a host. A port has only digits, and an IPv6 address has more colons. */
const isUserAndPassword = (text: string): boolean => /^(?:ssh:\/\/)?[^:/[]+:(?!\d+$|\/\/)[^:]+$/.test(text);

/** The error does not repeat the text. `checkSources` checks the hosts. */
export function pastedPasswordError(settings: ConnectionSettings): ApiError | null {
  const { name, servers, ssh = '', adminPorts = '', login, tls } = settings;
  const kerberos = login?.scheme === 'kerberos' ? login : null;
  const files = [tls?.caFile, tls?.certificateFile, tls?.keyFile, kerberos?.keytab];
  const fields = [
    [accessMessages.fieldServers, addressHasPassword(servers)],
    [accessMessages.fieldName, addressHasPassword(name)],
    [accessMessages.fieldSsh, addressHasPassword(ssh) || isUserAndPassword(ssh)],
    [accessMessages.fieldAdminPorts, addressHasPassword(adminPorts) || isUserAndPassword(adminPorts)],
    [accessMessages.fieldUser, [login?.user, kerberos?.service].some((text) => text?.includes(':'))],
    [accessMessages.fieldFile, files.some((path) => fileHasPassword(path ?? ''))],
  ] as const;
  const [field] = fields.find(([, hasPassword]) => hasPassword) ?? [];
  if (field === undefined) return null;
  const error = invalidConnection(accessMessages.pastedPassword({ field }));
  return { ...error, todo: accessMessages.pastedPasswordAdvice };
}
