/** A ZooKeeper session on a bare socket: the handshake and the end of it. */
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { ByteWriter } from '../../../base/bytes.ts';
import { zxid } from '../../../base/ids.ts';
import type { ClientRequest } from '../../../zk/requests.ts';
import { encodeConnectRequest, noSession } from '../../../zk/wire/connect-client.ts';
import { appendRequest } from '../../../zk/wire/request-client.ts';

/** Long enough for sessions that wait while thousands of others are opened. */
const sessionTimeoutMs = 300_000;
const openTimeoutMs = 60_000;
const closeTimeoutMs = 30_000;
/** Linux answers on all of 127.0.0.0/8: an address for each so many sessions keeps ports and limits out of the way. */
const sessionsPerAddress = 900;
const timeoutOffset = 8;

/** Done when the server has opened the session; `ordinal` counts the sessions of one load. */
export async function openSession(port: number, ordinal: number): Promise<Socket> {
  const from = process.platform === 'linux' ? 1 + Math.floor(ordinal / sessionsPerAddress) : 1;
  const socket = connect({ host: '127.0.0.1', port, localAddress: `127.0.0.${from}`, noDelay: true });
  await once(socket, 'connect');
  // Whoever uses it is told by `close`, which follows.
  socket.on('error', () => undefined);
  const hello = { lastZxidSeen: zxid(0), timeoutMs: sessionTimeoutMs, session: noSession };
  socket.write(encodeConnectRequest(hello));
  // The answer is one small packet, and nothing follows it unasked.
  const [answer]: Buffer[] = await once(socket, 'data', { signal: AbortSignal.timeout(openTimeoutMs) });
  if ((answer?.readInt32BE(timeoutOffset) ?? 0) <= 0) throw new Error('a server refused the session');
  return socket;
}

/** Ends the session, not just the connection: nothing is left to expire. */
export async function closeSession(socket: Socket): Promise<void> {
  const closed = once(socket, 'close', { signal: AbortSignal.timeout(closeTimeoutMs) });
  // Nobody reads the answer, but the end of the stream comes after it.
  socket.resume();
  socket.write(encodeRequest({ kind: 'closeSession' }));
  await closed;
}

export function encodeRequest(request: ClientRequest): Uint8Array {
  const writer = new ByteWriter();
  appendRequest(writer, { xid: 1, request });
  return writer.finish();
}

/** Does `once` for 0, 1, … `count - 1`, so many at a time. */
export async function inParallel(
  { count, parallel }: { readonly count: number; readonly parallel: number },
  once: (at: number) => Promise<void>,
): Promise<void> {
  let next = 0;
  async function work(): Promise<void> {
    while (next < count) {
      const at = next;
      next += 1;
      await once(at);
    }
  }
  await Promise.all(Array.from({ length: Math.min(count, parallel) }, work));
}
