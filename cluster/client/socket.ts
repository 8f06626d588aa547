/** Opens the socket to a server, plain or with TLS. */

import { randomInt } from 'node:crypto';
import { createConnection, isIP, type Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import type { ServerAddress } from '../base/connect-string.ts';

/** Certificates and key are PEM texts. */
export interface ClientTls {
  /** Of those who sign servers' certificates; null: the authorities that Node knows. */
  readonly ca: string | null;
  /** What the client shows of itself; null: nothing. */
  readonly own: { readonly certificate: string; readonly key: string } | null;
  /** Whether the certificate must be for the host that was asked for. */
  readonly verifiesHost: boolean;
}

/** `onOpen` is called once, when it can be written to. */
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

/** The same servers in random order, so that clients spread over the members. */
export function shuffled(servers: readonly ServerAddress[]): ServerAddress[] {
  const rest = [...servers];
  const order: ServerAddress[] = [];
  while (rest.length > 0) order.push(...rest.splice(randomInt(rest.length), 1));
  return order;
}
