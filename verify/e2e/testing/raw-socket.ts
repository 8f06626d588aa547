/** A raw TCP client and minimal ZooKeeper protocol encoders, for sending malformed input. */
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { createFrameSplitter } from '#base/frames.ts';
import { zkClientReplyBytesMax } from '#base/limits.ts';
import { opcodes, reservedXids } from '#engine/store/wire/opcodes.ts';

const waitTimeoutMs = 20_000;
const pingEveryMs = 500;

export class RawSocket {
  readonly socket: Socket;
  readonly #splitter = createFrameSplitter({ frameBytesMax: zkClientReplyBytesMax });
  readonly #frames: Uint8Array[] = [];
  #isClosed = false;
  #isPinging = false;
  #wake = (): void => undefined;

  constructor(port: number) {
    this.socket = connect({ host: '127.0.0.1', port });
    this.socket.on('data', (bytes) => {
      const split = this.#splitter.push(bytes);
      if (split.ok) this.#frames.push(...split.value.filter((frame) => !this.#isPong(frame)));
      this.#wake();
    });
    // The server may reject with a reset. A `close` event follows.
    this.socket.on('error', () => undefined);
    this.socket.on('close', () => {
      this.#isClosed = true;
      this.#wake();
    });
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  send(bytes: Uint8Array): this {
    this.socket.write(bytes);
    return this;
  }

  /**
   * Sends periodic pings and discards their replies. ZooKeeper 3.8.0 may stall a request until the next one
   * arrives (ZOOKEEPER-4537).
   */
  startPinging(): this {
    this.#isPinging = true;
    const timer = setInterval(() => this.send(request(reservedXids.ping, opcodes.ping)), pingEveryMs);
    this.socket.once('close', () => clearInterval(timer));
    return this;
  }

  /** Returns the next frame, or null if the connection closed. */
  async frame(): Promise<Buffer | null> {
    const deadlineMs = performance.now() + waitTimeoutMs;
    while (this.#frames.length === 0 && !this.#isClosed) {
      if (performance.now() > deadlineMs)
        throw new Error(`no response or disconnect within ${waitTimeoutMs} ms`);
      await this.#waitForActivity();
    }
    const frame = this.#frames.shift();
    return frame === undefined ? null : Buffer.from(frame);
  }

  /** Waits for the server to close the connection. */
  async closed(): Promise<void> {
    this.socket.resume();
    const deadlineMs = performance.now() + waitTimeoutMs;
    while (!this.#isClosed) {
      if (performance.now() > deadlineMs) throw new Error(`not closed within ${waitTimeoutMs} ms`);
      await this.#waitForActivity();
    }
  }

  async connected(): Promise<this> {
    if (this.socket.connecting) await once(this.socket, 'connect');
    return this;
  }

  #isPong(frame: Uint8Array): boolean {
    return this.#isPinging && Buffer.from(frame).readInt32BE(0) === reservedXids.ping;
  }

  #waitForActivity(): Promise<void> {
    return new Promise((resolve) => {
      const timer = setTimeout(resolve, 500);
      this.#wake = () => {
        clearTimeout(timer);
        resolve();
      };
    });
  }
}

export function int32(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeInt32BE(value);
  return bytes;
}

export function int64(value: bigint): Buffer {
  const bytes = Buffer.alloc(8);
  bytes.writeBigInt64BE(value);
  return bytes;
}

export function text(value: string): Buffer {
  const bytes = Buffer.from(value);
  return Buffer.concat([int32(bytes.length), bytes]);
}

/** Concatenates the parts and adds a length prefix. */
export function frame(...parts: readonly Uint8Array[]): Buffer {
  const body = Buffer.concat(parts);
  return Buffer.concat([int32(body.length), body]);
}

export function request(xid: number, opcode: number, ...body: readonly Uint8Array[]): Buffer {
  return frame(int32(xid), int32(opcode), ...body);
}

export function connectRequest(
  fields: {
    readonly lastZxidSeen?: bigint;
    readonly timeoutMs?: number;
    readonly sessionId?: bigint;
    /** Includes the length prefix. */
    readonly password?: Uint8Array;
  } = {},
): Buffer {
  const { lastZxidSeen = 0n, timeoutMs = 10_000, sessionId = 0n } = fields;
  const { password = Buffer.concat([int32(16), Buffer.alloc(16)]) } = fields;
  return frame(int32(0), int64(lastZxidSeen), int32(timeoutMs), int64(sessionId), password, Buffer.alloc(1));
}

export interface RawConnectResponse {
  readonly timeoutMs: number;
  readonly sessionId: bigint;
  /** Includes the length prefix. */
  readonly password: Buffer;
}

/** Returns null if the connection closed. */
export async function readConnectResponse(socket: RawSocket): Promise<RawConnectResponse | null> {
  const response = await socket.frame();
  if (response === null) return null;
  const password = response.subarray(16, 20 + response.readInt32BE(16));
  return { timeoutMs: response.readInt32BE(4), sessionId: response.readBigInt64BE(8), password };
}

export async function openSession(
  port: number,
  fields: Parameters<typeof connectRequest>[0] = {},
): Promise<{ readonly socket: RawSocket; readonly session: RawConnectResponse }> {
  const socket = new RawSocket(port).send(connectRequest(fields));
  const session = await readConnectResponse(socket);
  if (session === null) throw new Error('the session was refused');
  return { socket, session };
}

/** Reads the next reply header, skipping watch events. Returns null if the connection closed. */
export async function nextReplyHeader(
  socket: RawSocket,
): Promise<{ readonly xid: number; readonly error: number } | null> {
  for (;;) {
    const response = await socket.frame();
    if (response === null) return null;
    const xid = response.readInt32BE(0);
    if (xid !== reservedXids.watchEvent) return { xid, error: response.readInt32BE(12) };
  }
}
