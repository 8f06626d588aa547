/** Opens the socket to a server, plain or with TLS. */

import { randomInt } from 'node:crypto';
import { createConnection, isIP, type Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import type { ServerAddress } from '../base/connect-string.ts';

/** Certificates and keys are PEM-encoded. */
export interface ClientTls {
  /** CA certificates; null uses Node's defaults. */
  readonly ca: string | null;
  /** Client certificate for mutual TLS. */
  readonly own: { readonly certificate: string; readonly key: string } | null;
  /** Enables hostname verification. */
  readonly verifiesHost: boolean;
}

/** Calls `onOpen` once the socket is writable. */
export function openSocket(
  { host, port }: ServerAddress,
  { tls, onOpen }: { readonly tls: ClientTls | null; readonly onOpen: () => void },
): Socket {
  if (tls === null) return createConnection({ host, port, noDelay: true }, onOpen);
  const socket = connectTls(
    {
      host,
      port,
      ...(isIP(host) === 0 ? { servername: host } : {}),
      ...(tls.ca === null ? {} : { ca: tls.ca }),
      ...(tls.own === null ? {} : { cert: tls.own.certificate, key: tls.own.key }),
      ...(tls.verifiesHost ? {} : { checkServerIdentity: () => undefined }),
    },
    onOpen,
  );
  return socket.setNoDelay(true);
}

/** Random order spreads clients across the members. */
export function shuffled(servers: readonly ServerAddress[]): ServerAddress[] {
  const rest = [...servers];
  const order: ServerAddress[] = [];
  while (rest.length > 0) order.push(...rest.splice(randomInt(rest.length), 1));
  return order;
}
