/** A proxy for ZooKeeper's client port that lets one write pass at a time, so that a test sees the effect of each. */
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';

/** `send` resolves when the server has responded. The client gets that response only if the result is `continue`. */
export type WriteHook = (send: () => Promise<void>) => Promise<'continue' | 'disconnect'>;

/** create, delete, setData, setACL, multi, create2, createContainer and createTTL. */
const writeOpcodes: ReadonlySet<number> = new Set([1, 2, 5, 7, 14, 15, 19, 21]);
/** A four-letter word, read as a length, is larger. */
const frameBytesMax = 16 * 2 ** 20;

export interface SteppingProxy {
  readonly address: string;
  /** Resolves when no write is in progress. It rejects with the error of a hook. */
  settled(): Promise<void>;
  close(): Promise<void>;
}

export async function startSteppingProxy(port: number, onWrite: WriteHook): Promise<SteppingProxy> {
  const sockets = new Set<Socket>();
  let pending = Promise.resolve();
  const failures: unknown[] = [];
  const inTurn = (action: () => Promise<void>): void => {
    pending = pending.then(action).catch((failure: unknown) => void failures.push(failure));
  };
  const server = createServer({ noDelay: true }, (client) => {
    const upstream = connect({ host: '127.0.0.1', port, noDelay: true });
    for (const socket of [client, upstream]) {
      sockets.add(socket);
      socket.on('error', () => socket.destroy()).on('close', () => sockets.delete(socket));
    }
    upstream.on('close', () => client.end());
    client.on('close', () => inTurn(async () => void upstream.destroy()));
    relay({ client, upstream }, inTurn, onWrite);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return {
    address: `127.0.0.1:${(server.address() as AddressInfo).port}`,
    async settled() {
      await pending;
      if (failures.length > 0) throw failures.shift();
    },
    async close() {
      for (const socket of sockets) socket.destroy();
      await once(server.close(), 'close');
    },
  };
}

function relay(
  { client, upstream }: Readonly<Record<'client' | 'upstream', Socket>>,
  inTurn: (action: () => Promise<void>) => void,
  onWrite: WriteHook,
): void {
  let awaited: { readonly xid: number; readonly held: Buffer[]; readonly answered: () => void } | null = null;
  let isFirst = true;
  upstream.on('close', () => awaited?.answered());
  readFrames(upstream, (frame) => {
    if (awaited === null) client.write(frame);
    else awaited.held.push(frame);
    if (frame.length >= 8 && frame.readInt32BE(4) === awaited?.xid) awaited.answered();
  });
  readFrames(client, (frame) => {
    const isWrite = !isFirst && frame.length >= 12 && writeOpcodes.has(frame.readInt32BE(8));
    isFirst = false;
    inTurn(async () => {
      if (client.destroyed || upstream.destroyed) return;
      if (!isWrite) return void upstream.write(frame);
      const held: Buffer[] = [];
      const next = await onWrite(
        () =>
          new Promise((answered) => {
            awaited = { xid: frame.readInt32BE(4), held, answered };
            upstream.write(frame);
            if (upstream.destroyed) answered();
          }),
      );
      awaited = null;
      if (next === 'continue') client.write(Buffer.concat(held));
      else client.destroy();
    });
  });
}

/** Each frame includes its length. Text, such as a four-letter word or its response, is passed on as it arrives. */
function readFrames(socket: Socket, take: (frame: Buffer) => void): void {
  let buffered = Buffer.alloc(0);
  let isText = false;
  socket.on('data', (bytes: Buffer) => {
    buffered = Buffer.concat([buffered, bytes]);
    while (buffered.length >= (isText ? 1 : 4)) {
      isText ||= buffered.readUInt32BE(0) > frameBytesMax;
      const length = isText ? buffered.length : 4 + buffered.readUInt32BE(0);
      if (buffered.length < length) return;
      take(buffered.subarray(0, length));
      buffered = buffered.subarray(length);
    }
  });
}
