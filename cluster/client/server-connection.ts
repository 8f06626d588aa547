/** One TCP connection to a server: handshake, optional SASL authentication and packet framing. */

import { formatServer, type ServerAddress } from '../base/connect-string.ts';
import { createFrameSplitter } from '../base/frames.ts';
import { concatText, type DisplayText } from '../base/i18n/message.ts';
import { clientMessages } from '../base/i18n/messages/client.en.ts';
import { zkClientReplyBytesMax } from '../base/limits.ts';
import { decodeConnectResponse, type ServerHello } from '../zk/wire/connect-client.ts';
import { decodeFrame } from '../zk/wire/packet.ts';
import { type SaslCredential, SaslLogin } from './sasl-login.ts';
import { type ClientTls, openSocket } from './socket.ts';

export interface ConnectionEvents {
  /** The handshake completed. The response may report an expired session. */
  opened(hello: ServerHello): void;
  /** Called for each packet after the handshake. */
  received(frame: Uint8Array): void;
  /** The socket's write buffer is empty. */
  drained(): void;
  /** The connection failed or was lost. Always the last event; not emitted after `close`. */
  lost(reason: DisplayText): void;
}

export interface ServerConnection {
  readonly server: ServerAddress;
  /** Bytes in the socket's write buffer. */
  readonly unsentBytes: number;
  send(bytes: Uint8Array): void;
  /** Closes immediately, without emitting further events. */
  close(): void;
}

/** Null disables the respective mechanism. */
export interface ConnectionSecurity {
  readonly tls: ClientTls | null;
  readonly login: SaslCredential | null;
}

/** Starts connecting. No event is emitted synchronously. */
export function openServerConnection(options: {
  readonly server: ServerAddress;
  readonly security: ConnectionSecurity;
  /** The encoded `ConnectRequest`. */
  readonly hello: Uint8Array;
  /** Covers both connecting and the handshake. */
  readonly connectTimeoutMs: number;
  readonly events: ConnectionEvents;
}): ServerConnection {
  const { server, security, hello, connectTimeoutMs, events } = options;
  const socket = openSocket(server, { tls: security.tls, onOpen: () => socket.write(hello) });
  const splitter = createFrameSplitter({ frameBytesMax: zkClientReplyBytesMax });
  const login = security.login === null ? null : new SaslLogin(security.login);
  let phase: 'opening' | 'open' | 'closed' = 'opening';
  /** Held until SASL authentication completes. */
  let handshake: ServerHello | null = null;

  const handshakeTimer = setTimeout(() => {
    failConnection(
      clientMessages.handshakeTimeout({
        server: formatServer(server),
        timeoutMs: Math.round(connectTimeoutMs),
      }),
    );
  }, connectTimeoutMs);

  function close(): void {
    phase = 'closed';
    clearTimeout(handshakeTimer);
    socket.destroy();
  }

  function failConnection(reason: DisplayText): void {
    if (phase === 'closed') return;
    close();
    events.lost(reason);
  }

  function handleFrame(frame: Uint8Array): void {
    if (phase === 'open') {
      events.received(frame);
      return;
    }
    if (login !== null && handshake !== null) {
      logIn(login, { frame, handshake });
      return;
    }
    const decoded = decodeConnectResponse(frame);
    if (!decoded.ok) {
      failConnection(clientMessages.invalidHandshake({ server: formatServer(server), error: decoded.error }));
    } else if (login === null || decoded.value.timeoutMs <= 0) {
      open(decoded.value);
    } else {
      handshake = decoded.value;
      socket.write(login.start());
    }
  }

  function logIn(
    login: SaslLogin,
    input: { readonly frame: Uint8Array; readonly handshake: ServerHello },
  ): void {
    const step = decodeFrame(input.frame, () => login.receive(input.frame));
    if (!step.ok)
      failConnection(clientMessages.invalidSaslResponse({ server: formatServer(server), error: step.error }));
    else if (step.value.kind === 'send') socket.write(step.value.packet);
    else if (step.value.kind === 'done') open(input.handshake);
    else failConnection(concatText`${formatServer(server)}: ${step.value.reason}`);
  }

  function open(hello: ServerHello): void {
    phase = 'open';
    clearTimeout(handshakeTimer);
    events.opened(hello);
  }

  socket.on('drain', () => events.drained());
  socket.on('error', (failure) => failConnection(`${formatServer(server)}: ${failure.message}`));
  // Also handle `end`, because `close` is delayed while there is unsent data.
  socket.on('end', () => failConnection(clientMessages.connectionClosed({ server: formatServer(server) })));
  socket.on('close', () => failConnection(clientMessages.connectionClosed({ server: formatServer(server) })));
  socket.on('data', (bytes) => {
    const split = splitter.push(bytes);
    if (!split.ok) {
      failConnection(clientMessages.invalidPacket({ server: formatServer(server), error: split.error }));
      return;
    }
    for (const frame of split.value) {
      // An event handler may have closed the connection.
      if (phase === 'closed') return;
      handleFrame(frame);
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
