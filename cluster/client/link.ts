/** One TCP connection to one server: opens it, shakes hands, then carries packets until it breaks. */

import { formatServer, type ServerAddress } from '../base/connect-string.ts';
import { createFrameSplitter } from '../base/frames.ts';
import { concatText, type DisplayText } from '../base/i18n/message.ts';
import { clientMessages } from '../base/i18n/messages/client.en.ts';
import { zkClientReplyBytesMax } from '../base/limits.ts';
import { decodeConnectResponse, type ServerHello } from '../zk/wire/connect-client.ts';
import { decodeFrame } from '../zk/wire/packet.ts';
import { type SaslCredential, SaslLogin } from './sasl-login.ts';
import { type ClientTls, openSocket } from './socket.ts';

export interface LinkEvents {
  /** The server answered the handshake, perhaps with "expired". */
  opened(hello: ServerHello): void;
  /** One packet after the handshake. */
  received(frame: Uint8Array): void;
  /** The socket took everything that was sent. */
  drained(): void;
  /** The connection broke, or never came about. Nothing follows. Not called after `close`. */
  lost(reason: DisplayText): void;
}

export interface Link {
  readonly server: ServerAddress;
  /** Bytes sent that the socket has not taken yet. */
  readonly unsentBytes: number;
  send(bytes: Uint8Array): void;
  /** Ends the connection now; no event follows. */
  close(): void;
}

/** How every server is spoken to. */
export interface LinkManner {
  /** Null: in the clear. */
  readonly tls: ClientTls | null;
  /** Null: no login is made. */
  readonly login: SaslCredential | null;
}

/** Starts connecting; every event comes later than this call returns. */
export function openLink(options: {
  readonly server: ServerAddress;
  readonly manner: LinkManner;
  /** The client's first packet. */
  readonly hello: Uint8Array;
  /** Time for the connection and the server's answer to the handshake. */
  readonly connectTimeoutMs: number;
  readonly events: LinkEvents;
}): Link {
  const { server, manner, hello, connectTimeoutMs, events } = options;
  const socket = openSocket(server, { tls: manner.tls, onOpen: () => socket.write(hello) });
  const splitter = createFrameSplitter({ frameBytesMax: zkClientReplyBytesMax });
  const login = manner.login === null ? null : new SaslLogin(manner.login);
  let phase: 'opening' | 'open' | 'closed' = 'opening';
  /** The server's answer to the handshake, while the login goes on. */
  let greeted: ServerHello | null = null;

  const handshakeTimer = setTimeout(() => {
    lose(clientMessages.didNotAnswer({ server: formatServer(server), Math: Math.round(connectTimeoutMs) }));
  }, connectTimeoutMs);

  function close(): void {
    phase = 'closed';
    clearTimeout(handshakeTimer);
    socket.destroy();
  }

  function lose(reason: DisplayText): void {
    if (phase === 'closed') return;
    close();
    events.lost(reason);
  }

  function take(frame: Uint8Array): void {
    if (phase === 'open') {
      events.received(frame);
      return;
    }
    if (login !== null && greeted !== null) {
      logIn(login, { frame, greeted });
      return;
    }
    const decoded = decodeConnectResponse(frame);
    if (!decoded.ok) {
      lose(clientMessages.answeredHandshakeWith({ server: formatServer(server), error: decoded.error }));
    } else if (login === null || decoded.value.timeoutMs <= 0) {
      open(decoded.value);
    } else {
      greeted = decoded.value;
      socket.write(login.begin());
    }
  }

  function logIn(
    login: SaslLogin,
    said: { readonly frame: Uint8Array; readonly greeted: ServerHello },
  ): void {
    const step = decodeFrame(said.frame, () => login.take(said.frame));
    if (!step.ok) lose(clientMessages.answeredLoginWith({ server: formatServer(server), error: step.error }));
    else if (step.value.kind === 'send') socket.write(step.value.packet);
    else if (step.value.kind === 'done') open(said.greeted);
    else lose(concatText`${formatServer(server)}: ${step.value.why}`);
  }

  function open(hello: ServerHello): void {
    phase = 'open';
    clearTimeout(handshakeTimer);
    events.opened(hello);
  }

  socket.on('drain', () => events.drained());
  socket.on('error', (failure) => lose(`${formatServer(server)}: ${failure.message}`));
  // The end of the server's half comes before `close`, which waits for what is still unsent.
  socket.on('end', () => lose(clientMessages.closedConnection({ server: formatServer(server) })));
  socket.on('close', () => lose(clientMessages.closedConnection({ server: formatServer(server) })));
  socket.on('data', (bytes) => {
    const split = splitter.push(bytes);
    if (!split.ok) {
      lose(clientMessages.sentNoZookeeper({ server: formatServer(server), error: split.error }));
      return;
    }
    for (const frame of split.value) {
      // An event may have closed this link.
      if (phase === 'closed') return;
      take(frame);
    }
  });

  return {
    server,
    get unsentBytes() {
      return socket.writableLength;
    },
    send: (bytes) => {
      socket.write(bytes);
    },
    close,
  };
}
