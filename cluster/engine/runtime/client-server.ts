/** Listens for ZooKeeper clients on the loopback interface and wraps their sockets as `ClientLink`s. */
import { createServer, type Server, type Socket } from 'node:net';
import { createServer as createTlsServer } from 'node:tls';
import type { ClientSettings } from '#api/ensemble/client-settings.ts';
import type { StopAsync } from '#base/scope.ts';
import type { ClientHandler, ClientLink } from '#engine/ports/client-link.ts';
import type { Trace } from '#engine/ports/trace.ts';
import { addressOf, type ConnectionCounter } from './connection-counter.ts';
import { subjectOf } from './distinguished-name.ts';
import { listen } from './listen.ts';
import { TurnQueue } from './turn-queue.ts';
import { TurnWriter } from './turn-writer.ts';

const flushTimeoutMs = 1_000;
/** Input that takes this long to process ends the connection's share of the current turn of the event loop. */
const inputMsMax = 10;
const tlsHandshakeTimeoutMs = 10_000;
/** Attempts to find an ephemeral port that is also free on ::1. */
const freePortAttemptsMax = 10;

export interface ClientServerOptions {
  readonly port: number;
  readonly trace: Trace;
  readonly accept: (link: ClientLink) => ClientHandler;
  /** Shared by all client ports of a member. */
  readonly counter: ConnectionCounter;
  readonly tls: TlsOptions | null;
}

/** The server's key and certificate, and the CA for client certificates, are PEM text. */
export interface TlsOptions {
  readonly keyAndCertificate: string;
  readonly authority: string;
  readonly clientAuth: ClientSettings['tlsClientAuth'];
}

/**
 * Listens on 127.0.0.1 and, if available, ::1, because `localhost` may resolve to either. Rejects if the port
 * is in use on either address. `stop` closes all connections.
 */
export async function serveClients(
  options: ClientServerOptions,
): Promise<{ readonly port: number; readonly stop: StopAsync }> {
  const sockets = new Set<Socket>();
  const admit = (socket: Socket): boolean => {
    if (!options.counter.admit(socket)) return false;
    sockets.add(socket);
    socket.once('close', () => sockets.delete(socket));
    return true;
  };
  const open = () => openServer(options, admit);
  const { servers, port } = await listenOnLocalhost(open, options);
  const stop = async (): Promise<void> => {
    for (const socket of sockets) socket.destroy();
    await Promise.all(servers.map((server) => new Promise((resolve) => server.close(resolve))));
  };
  return { port, stop };
}

function openServer(
  { tls, accept, counter }: ClientServerOptions,
  admit: (socket: Socket) => boolean,
): Server {
  const turns = new TurnQueue();
  if (tls === null) {
    return createServer({ noDelay: true }, (socket) => {
      if (admit(socket)) attach(socket, { accept, turns, certificateSubject: null });
    });
  }
  const { keyAndCertificate, authority, clientAuth } = tls;
  const server = createTlsServer({
    key: keyAndCertificate,
    cert: keyAndCertificate,
    ca: authority,
    requestCert: clientAuth !== 'none',
    rejectUnauthorized: clientAuth === 'need',
    handshakeTimeout: tlsHandshakeTimeoutMs,
    noDelay: true,
  });
  server.on('connection', (socket: Socket) => {
    if (admit(socket)) counter.tlsHandshakeStarted(socket);
  });
  // Node leaves the socket open after a handshake fails or times out.
  server.on('tlsClientError', (failure, socket) => counter.refuseTls(socket, failure));
  server.on('secureConnection', (socket) => {
    counter.tlsHandshakeEnded(socket);
    const certificate = socket.getPeerX509Certificate();
    // `want` allows a missing certificate but not an untrusted one. Node accepts both.
    if (certificate !== undefined && !socket.authorized) {
      counter.refuseTls(socket, null);
      return;
    }
    attach(socket, {
      turns,
      accept,
      certificateSubject: certificate === undefined ? null : subjectOf(certificate.raw),
    });
  });
  return server;
}

/** Falls back to IPv4 only if IPv6 is unavailable, never if another process has the port on ::1. */
async function listenOnLocalhost(
  open: () => Server,
  { port: requestedPort, trace }: { readonly port: number; readonly trace: Trace },
): Promise<{ readonly servers: readonly Server[]; readonly port: number }> {
  for (let attempt = 1; ; attempt += 1) {
    const first = open();
    const second = open();
    const port = await listen(first, { host: '127.0.0.1', port: requestedPort, trace });
    try {
      await listen(second, { host: '::1', port, trace });
      return { servers: [first, second], port };
    } catch (failure) {
      const { code, message } = failure as NodeJS.ErrnoException;
      if (code !== 'EADDRINUSE') {
        trace.emit('info', 'noIpv6Loopback', { reason: message });
        return { servers: [first], port };
      }
      await new Promise((resolve) => first.close(resolve));
      if (requestedPort !== 0 || attempt === freePortAttemptsMax) throw failure;
    }
  }
}

/** `cons` and `stat` print the IPv6 loopback address as Java does. */
function javaAddress(address: string): string {
  return address === '::1' ? '[0:0:0:0:0:0:0:1]' : address;
}

function attach(
  socket: Socket,
  {
    accept,
    turns,
    certificateSubject,
  }: Pick<ClientLink, 'certificateSubject'> &
    Pick<ClientServerOptions, 'accept'> & { readonly turns: TurnQueue },
): void {
  const writer = new TurnWriter(socket, turns.add);
  let open = true;
  let isPaused = false;
  const link: ClientLink = {
    remoteAddress: addressOf(socket),
    certificateSubject,
    label: `${javaAddress(addressOf(socket))}:${socket.remotePort ?? 0}`,
    get unsentBytes() {
      return writer.unsentBytes;
    },
    send: (bytes) => {
      if (open) writer.write(bytes);
    },
    pauseReading: () => {
      isPaused = true;
      socket.pause();
    },
    resumeReading: () => {
      isPaused = false;
      socket.resume();
    },
    close: () => {
      if (!open) return;
      open = false;
      writer.flush();
      endSocket(socket);
    },
  };
  const handler = accept(link);
  socket.on('data', (bytes) => {
    if (!open) return;
    const startedMs = performance.now();
    handler.received(bytes);
    if (!open || performance.now() - startedMs < inputMsMax) return;
    // Node reads up to 2 MiB from a socket in one turn, during which no heartbeat or session renewal is processed.
    socket.pause();
    setImmediate(() => isPaused || socket.resume());
  });
  socket.on('drain', () => handler.drained());
  socket.on('close', (hadError) => handler.closed(hadError || socket.readableEnded));
  // A client reset is a normal disconnect; `close` follows.
  socket.on('error', () => undefined);
}

/**
 * Half-closes the socket and discards input until the client closes or the timeout expires. Closing with
 * unread input would send a reset, which could discard the last response.
 */
function endSocket(socket: Socket): void {
  socket.end();
  socket.resume();
  const deadline = setTimeout(() => socket.destroy(), flushTimeoutMs);
  socket.once('close', () => clearTimeout(deadline));
}
