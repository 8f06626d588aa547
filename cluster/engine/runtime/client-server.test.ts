// @module-tag slow-file
import { connect, createServer, type Socket } from 'node:net';
import { afterEach, describe, expect, it } from 'vitest';
import { Scope } from '#base/scope.ts';
import { decodeUtf8, encodeUtf8 } from '#base/utf8.ts';
import type { ClientLink } from '#engine/ports/client-link.ts';
import type { Trace } from '#engine/ports/trace.ts';
import { serveClients } from './client-server.ts';
import { ConnectionCounter, type ConnectionLimits } from './connection-counter.ts';
import { until } from './testing/peers.ts';

interface Accepted {
  readonly link: ClientLink;
  readonly received: string[];
  drains: number;
  closed: boolean;
}

const scope = new Scope();
afterEach(() => scope.close());

const noLimits: ConnectionLimits = { connectionsPerAddressMax: 0, connectionsMax: 10_000 };

const noopTrace = { emit: () => undefined };
const baseOptions = {
  trace: noopTrace,
  tls: null,
  counter: new ConnectionCounter({ trace: noopTrace, limits: () => noLimits }),
};

async function serve(limits = noLimits): Promise<{
  readonly port: number;
  readonly accepted: readonly Accepted[];
  readonly logged: readonly string[];
  readonly stop: () => Promise<void>;
}> {
  const accepted: Accepted[] = [];
  const logged: string[] = [];
  const trace: Trace = {
    emit: (_level, event, fields) => void logged.push(`${event}: ${fields?.['reason']}`),
  };
  const { port, stop } = await serveClients({
    port: 0,
    tls: null,
    trace,
    counter: new ConnectionCounter({ trace, limits: () => limits }),
    accept: (link) => {
      const connection: Accepted = { link, received: [], drains: 0, closed: false };
      accepted.push(connection);
      return {
        received: (bytes) => void connection.received.push(decodeUtf8(bytes)),
        drained: () => {
          connection.drains += 1;
        },
        closed: () => {
          connection.closed = true;
        },
      };
    },
  });
  scope.add(stop);
  return { port, accepted, logged, stop };
}

interface Client {
  readonly socket: Socket;
  readonly chunks: string[];
  readonly closed: Promise<void>;
}

async function connectClient(port: number, host = '127.0.0.1'): Promise<Client> {
  const socket = connect({ host, port });
  scope.add(() => void socket.destroy());
  const chunks: string[] = [];
  socket.on('data', (bytes) => chunks.push(bytes.toString('utf8')));
  socket.on('error', () => undefined);
  const closed = new Promise<void>((resolve) => socket.once('close', () => resolve()));
  await new Promise<void>((resolve) => {
    socket.once('connect', () => resolve());
    socket.once('close', () => resolve());
  });
  return { socket, chunks, closed };
}

/** Completes an exchange with another server. Earlier loopback traffic has been delivered by then. */
async function roundTrip(): Promise<void> {
  const { port, accepted } = await serve();
  const { socket, chunks } = await connectClient(port);
  socket.write('ping');
  await until('the ping arrives', () => accepted[0]?.received.join('') === 'ping');
  accepted[0]?.link.send(encodeUtf8('pong'));
  await until('the response arrives', () => chunks.length > 0);
}

describe('serveClients', () => {
  it('runs the timers between the chunks of a client whose input is slow to process', async () => {
    const input = new Uint8Array(512 * 1024);
    const bytesByTick: number[] = [0];
    const timer = setInterval(() => bytesByTick.push(0), 1);
    scope.add(() => clearInterval(timer));
    let total = 0;
    const received = ({ length }: Uint8Array) => {
      total += length;
      bytesByTick.push((bytesByTick.pop() ?? 0) + length);
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 15);
    };
    const accept = () => ({ received, drained: () => undefined, closed: () => undefined });
    const { port, stop } = await serveClients({ ...baseOptions, port: 0, accept });
    scope.add(stop);
    (await connectClient(port)).socket.write(input);
    await until('the input arrives', () => total === input.length);
    expect(Math.max(...bytesByTick)).toBeLessThanOrEqual(128 * 1024);
  });

  it.each([
    ['127.0.0.1', '127.0.0.1'],
    ['::1', '::1'],
    ['localhost', expect.stringMatching(/^(127\.0\.0\.1|::1)$/)],
  ])('accepts a connection on %s and reports the client address', async (host, address) => {
    const { port, accepted } = await serve();
    const { socket, chunks } = await connectClient(port, host);
    socket.write('hello');
    await until('the greeting arrives', () => accepted[0]?.received.join('') === 'hello');
    expect(accepted[0]?.link.remoteAddress).toEqual(address);
    expect(accepted[0]?.link.label).toBe(
      `${socket.localAddress?.replace('::1', '[0:0:0:0:0:0:0:1]')}:${socket.localPort}`,
    );
    accepted[0]?.link.send(encodeUtf8('welcome'));
    await until('the response arrives', () => chunks.join('') === 'welcome');
  });

  it('flushes buffered packets in order before closing', async () => {
    const { port, accepted } = await serve();
    const { chunks, closed } = await connectClient(port);
    await until('the client is connected', () => accepted.length === 1);
    const packets = Array.from({ length: 2_000 }, (_, i) => `<${i}>`);
    for (const packet of packets) accepted[0]?.link.send(encodeUtf8(packet));
    accepted[0]?.link.close('closedByServer');
    await closed;
    expect(chunks.join('')).toBe(packets.join(''));
    await until('the handler is notified', () => accepted[0]?.closed === true);
  });

  it('coalesces the packets of one event loop turn', async () => {
    const { port, accepted } = await serve();
    const { chunks } = await connectClient(port);
    await until('the client is connected', () => accepted.length === 1);
    for (const packet of ['a', 'b', 'c']) accepted[0]?.link.send(encodeUtf8(packet));
    await until('the packets arrive', () => chunks.length > 0);
    expect(chunks).toEqual(['abc']);
  });

  it('does not read while paused', async () => {
    const { port, accepted } = await serve();
    const { socket } = await connectClient(port);
    await until('the client is connected', () => accepted.length === 1);
    accepted[0]?.link.pauseReading();
    socket.write('x'.repeat(10));
    await roundTrip();
    expect(accepted[0]?.received).toEqual([]);
    accepted[0]?.link.resumeReading();
    await until('reading resumes', () => accepted[0]?.received.join('') === 'x'.repeat(10));
  });

  it('notifies the handler of a clean close or a reset', async () => {
    const { port, accepted } = await serve();
    const leaving = await connectClient(port);
    const resetting = await connectClient(port);
    await until('both clients are connected', () => accepted.length === 2);
    leaving.socket.end();
    resetting.socket.resetAndDestroy();
    await until('both clients are disconnected', () => accepted.every(({ closed }) => closed));
  });

  it('counts unsent bytes and closes a client that does not read', async () => {
    const { port, accepted } = await serve();
    const { socket } = await connectClient(port);
    socket.pause();
    await until('the client is connected', () => accepted.length === 1);
    for (let sent = 0; sent < 32; sent += 1) accepted[0]?.link.send(new Uint8Array(1024 * 1024));
    await until('unsent bytes accumulate', () => (accepted[0]?.link.unsentBytes ?? 0) > 16 * 1024 * 1024);
    accepted[0]?.link.close('closedByServer');
    await until('the connection is closed', () => accepted[0]?.closed === true);
  });

  it('notifies the handler when the send buffer drains', async () => {
    const { port, accepted } = await serve();
    const { socket } = await connectClient(port);
    await until('the client is connected', () => accepted.length === 1);
    socket.pause();
    for (let sent = 0; sent < 32; sent += 1) accepted[0]?.link.send(new Uint8Array(1024 * 1024));
    await until('unsent bytes accumulate', () => (accepted[0]?.link.unsentBytes ?? 0) > 16 * 1024 * 1024);
    expect(accepted[0]?.drains).toBe(0);
    socket.resume();
    await until('the buffer drains', () => accepted[0]?.drains === 1);
    expect(accepted[0]?.link.unsentBytes).toBe(0);
  });

  it('enforces the per-address limit and frees a slot on disconnect', async () => {
    const { port, accepted, logged } = await serve({ connectionsPerAddressMax: 3, connectionsMax: 10 });
    const clients = await Promise.all(Array.from({ length: 3 }, () => connectClient(port)));
    await until('all clients are connected', () => accepted.length === 3);
    for (const refused of [await connectClient(port), await connectClient(port)]) await refused.closed;
    await connectClient(port, '::1');
    await until('a client from another address is connected', () => accepted.length === 4);
    expect(logged).toEqual(['clientRefused: too many connections from one address']);
    clients[0]?.socket.destroy();
    await until('one client is disconnected', () => accepted.some(({ closed }) => closed));
    await connectClient(port);
    await until('another client is connected', () => accepted.length === 5);
  });

  it('enforces the total connection limit', async () => {
    const { port, accepted, logged } = await serve({ connectionsPerAddressMax: 0, connectionsMax: 2 });
    await Promise.all([connectClient(port), connectClient(port, '::1')]);
    await until('both clients are connected', () => accepted.length === 2);
    await (await connectClient(port)).closed;
    expect(logged).toEqual(['clientRefused: too many connections']);
  });

  it('closes all connections and frees the port on an idempotent stop', async () => {
    const { port, accepted, stop } = await serve();
    const clients = [await connectClient(port), await connectClient(port, '::1')];
    await until('both clients are connected', () => accepted.length === 2);
    await stop();
    await Promise.all(clients.map(({ closed }) => closed));
    await stop();
    const restarted = await serveClients({
      port,
      ...baseOptions,
      accept: () => failOnAccept(),
    });
    scope.add(restarted.stop);
    expect(restarted.port).toBe(port);
  });

  it('delivers the last response when closing with unread input', async () => {
    const { port, accepted } = await serve();
    const { socket, chunks, closed } = await connectClient(port);
    socket.pause();
    await until('the client is connected', () => accepted.length === 1);
    accepted[0]?.link.pauseReading();
    for (let sent = 0; sent < 20; sent += 1) socket.write(new Uint8Array(10_000));
    await roundTrip();
    accepted[0]?.link.send(new Uint8Array(2_000_000));
    accepted[0]?.link.close('closedByServer');
    await roundTrip();
    socket.resume();
    await closed;
    expect(chunks.join('')).toHaveLength(2_000_000);
    expect(accepted[0]?.received).toEqual([]);
  });

  it('ignores writes after close without losing earlier data', async () => {
    const { port, accepted } = await serve();
    const { socket, chunks, closed } = await connectClient(port);
    socket.pause();
    await until('the client is connected', () => accepted.length === 1);
    const link = accepted[0]?.link;
    link?.send(new Uint8Array(8_000_000));
    link?.close('closedByServer');
    link?.send(new Uint8Array(100_000));
    link?.send(encodeUtf8('too late'));
    socket.resume();
    await closed;
    expect(chunks.join('')).toHaveLength(8_000_000);
  });

  it('fails and releases the IPv4 port if the port is in use on ::1', async () => {
    const other = createServer();
    await new Promise<void>((resolve) => other.listen(0, '::1', resolve));
    scope.add(() => void other.close());
    const address = other.address();
    const port = typeof address === 'object' && address !== null ? address.port : 0;
    const options = { port, ...baseOptions, accept: () => failOnAccept() };
    await expect(serveClients(options)).rejects.toThrow('EADDRINUSE');
    const ipv4Server = createServer();
    await new Promise<void>((resolve, reject) =>
      ipv4Server.once('error', reject).listen(port, '127.0.0.1', resolve),
    );
    ipv4Server.close();
  });

  it('fails if the port is in use', async () => {
    const { port } = await serve();
    const taken = serveClients({
      port,
      ...baseOptions,
      accept: () => failOnAccept(),
    });
    await expect(taken).rejects.toThrow('EADDRINUSE');
  });
});

function failOnAccept(): never {
  throw new Error('unexpected client connection');
}
