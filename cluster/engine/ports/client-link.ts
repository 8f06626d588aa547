/** The two sides of a client connection, between the network and the replica. */

import type { EndReason } from '#base/request-kinds.ts';

/** The replica's interface to one client connection. */
export interface ClientLink {
  /** The identity for the `ip` ACL scheme, such as `127.0.0.1`. */
  readonly remoteAddress: string;
  /** The identity for the `x509` ACL scheme; null without a client certificate. */
  readonly certificateSubject: string | null;
  /** Address and port for reports, such as `127.0.0.1:51234`. */
  readonly label: string;
  /** Buffered until the end of the event loop turn. */
  send(bytes: Uint8Array): void;
  /** Bytes not yet accepted by the operating system. */
  readonly unsentBytes: number;
  pauseReading(): void;
  resumeReading(): void;
  /** Flushes buffered data first. */
  close(reason: EndReason): void;
}

/** Connection callbacks that the replica implements. */
export interface ClientHandler {
  received(bytes: Uint8Array): void;
  drained(): void;
  closed(byPeer?: boolean): void;
}
