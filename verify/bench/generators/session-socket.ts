/** Opens and closes ZooKeeper sessions on raw sockets. */
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { ByteWriter } from '#base/bytes.ts';
import { zxid } from '#base/ids.ts';
import type { ClientRequest } from '#engine/store/requests.ts';
import { encodeConnectRequest, noSession } from '#engine/store/wire/connect-client.ts';
import { appendRequest } from '#engine/store/wire/request-client.ts';

/** Long enough for sessions that wait while thousands of others are opened. */
const sessionTimeoutMs = 300_000;
const openTimeoutMs = 60_000;
const closeTimeoutMs = 30_000;
/** Linux routes all of 127.0.0.0/8 to loopback. Several source addresses avoid port and per-address limits. */
const sessionsPerAddress = 900;
const timeoutOffset = 8;

/** Resolves after the handshake. `ordinal` is the session's index in the load. */
export async function openSession(port: number, ordinal: number): Promise<Socket> {
  const hostByte = process.platform === 'linux' ? 1 + Math.floor(ordinal / sessionsPerAddress) : 1;
  const socket = connect({ host: '127.0.0.1', port, localAddress: `127.0.0.${hostByte}`, noDelay: true });
  await once(socket, 'connect');
  // Callers handle the `close` event that follows an error.
  socket.on('error', () => undefined);
  const handshake = { lastZxidSeen: zxid(0), timeoutMs: sessionTimeoutMs, session: noSession };
  socket.write(encodeConnectRequest(handshake));
  // The response is one small packet, and the server sends nothing else until the next request.
  const [response]: Buffer[] = await once(socket, 'data', { signal: AbortSignal.timeout(openTimeoutMs) });
  if ((response?.readInt32BE(timeoutOffset) ?? 0) <= 0) throw new Error('a server refused the session');
  return socket;
}

/** Sends closeSession, so that no session is left to expire later. */
export async function closeSession(socket: Socket): Promise<void> {
  const closed = once(socket, 'close', { signal: AbortSignal.timeout(closeTimeoutMs) });
  // The response must be drained before the stream can end.
  socket.resume();
  socket.write(encodeRequest({ kind: 'closeSession' }));
  await closed;
}

export function encodeRequest(request: ClientRequest): Uint8Array {
  const writer = new ByteWriter();
  appendRequest(writer, { xid: 1, request });
  return writer.finish();
}

/** Runs `task` for each index below `count`, at most `parallel` at a time. */
export async function inParallel(
  { count, parallel }: { readonly count: number; readonly parallel: number },
  task: (index: number) => Promise<void>,
): Promise<void> {
  let next = 0;
  async function work(): Promise<void> {
    while (next < count) {
      const index = next;
      next += 1;
      await task(index);
    }
  }
  await Promise.all(Array.from({ length: Math.min(count, parallel) }, work));
}
