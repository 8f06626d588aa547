/** Passes the connections of one client to the members, unchanged, and records their packets. */
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { WireRecord } from './wire-record.ts';

export interface RelayTarget {
  readonly member: number;
  readonly port: number;
}

export interface LoggingRelay {
  readonly connect: string;
  readonly connections: readonly WireRecord[];
  close(): void;
}

/** Each connection goes to the next of the `targets`. */
export async function startRelay(targets: readonly RelayTarget[]): Promise<LoggingRelay> {
  const connections: WireRecord[] = [];
  const sockets = new Set<Socket>();
  let accepted = 0;
  const server = createServer({ noDelay: true }, (client) => {
    const target = targets[accepted % targets.length];
    accepted += 1;
    if (target === undefined) throw new Error('the relay has no target');
    const upstream = connect({ host: '127.0.0.1', port: target.port, noDelay: true });
    for (const [socket, other] of [
      [client, upstream],
      [upstream, client],
    ] as const) {
      sockets.add(socket);
      // A killed member resets its connections. The close event follows.
      socket.on('error', () => undefined);
      socket.on('close', () => {
        sockets.delete(socket);
        other.end();
      });
    }
    upstream.on('connect', () => {
      const record = new WireRecord(target.member, `127.0.0.1:${upstream.localPort}`);
      connections.push(record);
      client.on('data', (bytes: Buffer) => {
        record.fromClient(bytes);
        upstream.write(bytes);
      });
      upstream.on('data', (bytes: Buffer) => {
        record.fromServer(bytes);
        client.write(bytes);
      });
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return {
    connect: `127.0.0.1:${(server.address() as AddressInfo).port}`,
    connections,
    close() {
      server.close();
      for (const socket of sockets) socket.destroy();
    },
  };
}
