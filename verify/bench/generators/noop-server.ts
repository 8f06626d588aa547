/** A server that returns a fixed response immediately, for measuring the load generator's own limit. */
import { once } from 'node:events';
import { createServer, type Socket } from 'node:net';
import { ReplyScanner } from './reply-scanner.ts';

/** Length, then protocol version, timeout, session id and an empty password. */
const connectResponse = Buffer.alloc(4 + 20);
connectResponse.writeInt32BE(20, 0);
connectResponse.writeInt32BE(30_000, 8);

/** Length, xid and opcode. The request arrives in its own chunk after the last response. */
const closeSessionBytes = 4 + 8;

/** Reply header, data length, 100 bytes of data and a Stat. */
const bodyBytes = 16 + 4 + 100 + 68;
const response = Buffer.alloc(4 + bodyBytes);
response.writeInt32BE(bodyBytes, 0);

export async function startNoopServer(): Promise<{ readonly port: number; readonly stop: () => void }> {
  const sockets = new Set<Socket>();
  const server = createServer({ noDelay: true }, (socket) => {
    sockets.add(socket);
    serve(socket);
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const address = server.address();
  const port = address !== null && typeof address === 'object' ? address.port : 0;
  const stop = (): void => {
    server.close();
    for (const socket of sockets) socket.destroy();
  };
  return { port, stop };
}

function serve(socket: Socket): void {
  // Requests are length-prefixed like replies, so the same scanner can count them.
  const scanner = new ReplyScanner();
  socket.once('data', () => {
    socket.write(connectResponse);
    socket.on('data', (chunk) => {
      if (chunk.length === closeSessionBytes) {
        socket.end();
        return;
      }
      const count = scanner.push(chunk);
      socket.write(Buffer.concat(Array.from({ length: count }, () => response)));
    });
  });
  socket.on('error', () => socket.destroy());
}
