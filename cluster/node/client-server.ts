/** The port for ZooKeeper clients: sockets of the loopback interface as `ClientLink`s. */
import { createServer, type Server, type Socket } from 'node:net';
import { createServer as createTlsServer } from 'node:tls';
import type { ClientSettings } from '../api/client-settings.ts';
import type { StopAsync } from '../base/scope.ts';
import type { ClientHandler, ClientLink } from '../ports/client-link.ts';
import type { Trace } from '../ports/trace.ts';
import { addressOf, type ConnectionCounter } from './connection-counter.ts';
import { subjectOf } from './distinguished-name.ts';
import { listen } from './listen.ts';
import { TurnQueue } from './turn-queue.ts';
import { TurnWriter } from './turn-writer.ts';

const flushTimeoutMs = 1_000;
const tlsHandshakeTimeoutMs = 10_000;
/** How often another free port is tried when ::1 has a server on the one found. */
const freePortAttemptsMax = 10;

export interface ClientServerOptions {
  readonly port: number;
  readonly trace: Trace;
  readonly accept: (link: ClientLink) => ClientHandler;
  /** Bounds the connections of all ports of a member. */
  readonly counter: ConnectionCounter;
  /** Null: clients speak in the clear. */
  readonly tls: TlsOptions | null;
}

/** What a member shows its clients, who signs theirs, both as PEM, and whether they must show one. */
export interface TlsOptions {
  readonly keyAndCertificate: string;
  readonly authority: string;
  readonly clientAuth: ClientSettings['tlsClientAuth'];
}

/**
 * Listens on 127.0.0.1, and on ::1 where there is one: `localhost` means either. Fails when the port
 * is taken on one of them. Stopping ends all connections. One address may hold many connections, and
 * there is a bound over all of them: 127.0.0.0/8 has sixteen million addresses.
 */
export async function serveClients(
  options: ClientServerOptions,
): Promise<{ readonly port: number; readonly stop: StopAsync }> {
  const sockets = new Set<Socket>();
  const admit = (socket: Socket): boolean => {
    if (!options.counter.take(socket)) return false;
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
  // Node reports a handshake that failed or took too long, and leaves the socket open.
  server.on('tlsClientError', (failure, socket) => counter.refuseTls(socket, failure));
  server.on('secureConnection', (socket) => {
    counter.tlsHandshakeEnded(socket);
    const certificate = socket.getPeerX509Certificate();
    // `want` forgives a missing certificate, not a foreign one; Node lets both in.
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

/** Two servers on one port; one where there is no IPv6. Half a `localhost` is refused: the rest is another's. */
async function listenOnLocalhost(
  open: () => Server,
  { port: wanted, trace }: { readonly port: number; readonly trace: Trace },
): Promise<{ readonly servers: readonly Server[]; readonly port: number }> {
  for (let attempt = 1; ; attempt += 1) {
    const [first, second] = [open(), open()];
    const port = await listen(first, { host: '127.0.0.1', port: wanted, trace });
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
      if (wanted !== 0 || attempt === freePortAttemptsMax) throw failure;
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
    pauseReading: () => socket.pause(),
    resumeReading: () => socket.resume(),
    close: () => {
      if (!open) return;
      open = false;
      writer.flush();
      endSocket(socket);
    },
  };
  const handler = accept(link);
  socket.on('data', (bytes) => {
    if (open) handler.received(bytes);
  });
  socket.on('drain', () => handler.drained());
  socket.on('close', () => handler.closed());
  // A reset by the client is its way of leaving; `close` follows.
  socket.on('error', () => undefined);
}

/**
 * Sends what is buffered and the end, then waits for the client's end, reading on and dropping what
 * comes: closing over unread bytes would reset the connection and could take the last answer with it.
 * A client that does not end has this long.
 */
function endSocket(socket: Socket): void {
  socket.end();
  socket.resume();
  const deadline = setTimeout(() => socket.destroy(), flushTimeoutMs);
  socket.once('close', () => clearTimeout(deadline));
}
