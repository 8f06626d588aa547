/** TCP proxy for simulating a network outage between clients and a running server. */
import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';

export interface Proxy {
  readonly port: number;
  /** Breaks every connection and refuses new ones. */
  cut(): void;
  heal(): void;
  close(): Promise<void>;
}

/** Forwards a free port on 127.0.0.1 to `targetPort`. */
export async function startProxy(targetPort: number): Promise<Proxy> {
  const sockets = new Set<Socket>();
  let isEnabled = true;
  const server = createServer((downstream) => {
    if (!isEnabled) {
      downstream.destroy();
      return;
    }
    const upstream = connect({ host: '127.0.0.1', port: targetPort });
    for (const [from, to] of [
      [downstream, upstream],
      [upstream, downstream],
    ] as const) {
      sockets.add(from);
      from.pipe(to);
      // `close` follows every error and does the cleanup.
      from.on('error', () => to.destroy());
      from.on('close', () => {
        sockets.delete(from);
        to.destroy();
      });
    }
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const address = server.address();
  const port = address !== null && typeof address === 'object' ? address.port : 0;
  const cut = (): void => {
    isEnabled = false;
    for (const socket of sockets) socket.destroy();
  };
  return {
    port,
    cut,
    heal: () => {
      isEnabled = true;
    },
    close: async () => {
      cut();
      await once(server.close(), 'close');
    },
  };
}
