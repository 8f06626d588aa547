/**
 * A minimal replicated server, used as a latency baseline for the machine. A write is forwarded to the leader,
 * appended to all three logs and answered once it is durable in two. There is no store, checksum, election or
 * snapshot, and response bodies are filled with zeros.
 */
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { createFrameSplitter } from '#base/frames.ts';
import { clientFrameBytesMax } from '#base/limits.ts';
import type { AppendFile } from '#engine/ports/disk.ts';
import { createDisk } from '#engine/runtime/disk.ts';
import { TurnWriter } from '#engine/runtime/turn-writer.ts';
import { opcodes } from '#engine/store/wire/opcodes.ts';

export interface MinimalServerOptions {
  /** Server 0 is the leader. */
  readonly id: number;
  readonly folder: string;
  /** The leader's peer port; 0 for the leader itself. */
  readonly leaderPort: number;
}

export interface MinimalServerPorts {
  readonly clientPort: number;
  readonly peerPort: number;
}

type Send = (frame: Uint8Array) => void;

/** Message types, in the first field of a peer message. In a write, that field holds the originating server's id. */
const acknowledged = -1;
const committed = -2;
/** The reply header, 100 bytes of data and a Stat. Clients ignore trailing bytes. */
const responseBytes = 16 + 4 + 100 + 68;

export async function startMinimalServer(options: MinimalServerOptions): Promise<MinimalServerPorts> {
  const log = new MinimalLog(options.id, createDisk(options.folder).openAppend(`log.${options.id}`));
  if (options.id !== 0) log.addPeer(connect({ host: '127.0.0.1', port: options.leaderPort, noDelay: true }));
  return {
    peerPort: await listen((socket) => log.addPeer(socket)),
    clientPort: await listen((socket) => serveClient(socket, log)),
  };
}

class MinimalLog {
  readonly #id: number;
  readonly #file: AppendFile;
  readonly #peers: Send[] = [];
  /** The last durable index of each server. */
  readonly #durable = [0, 0, 0];
  /** The originating server of each uncommitted entry. */
  readonly #origins: number[] = [];
  readonly #callbacks: (() => void)[] = [];
  /** As in Muster, the leader proposes the writes that arrived during a commit together. */
  readonly #waiting: Buffer[] = [];
  readonly #unwritten: Buffer[] = [];
  #commit = 0;
  #isWriting = false;

  constructor(id: number, file: AppendFile) {
    this.#id = id;
    this.#file = file;
  }

  addPeer(socket: Socket): void {
    const send = exchangeFrames(socket, (frame) => {
      const kind = frame.readInt32BE(0);
      if (kind === committed) this.#commitUpTo(frame.readInt32BE(4));
      else if (kind === acknowledged) this.#acknowledge(frame.readInt32BE(8), frame.readInt32BE(4));
      else this.#receive(frame);
    });
    this.#peers.push(send);
  }

  submit(request: Buffer, done: () => void): void {
    request.writeInt32BE(this.#id, 0);
    this.#callbacks.push(done);
    if (this.#id === 0) this.#receive(request);
    else this.#send(request);
  }

  #receive(entry: Buffer): void {
    if (this.#id === 0 && this.#origins.length > 0) this.#waiting.push(entry);
    else this.#append(entry);
  }

  #append(entry: Buffer): void {
    this.#origins.push(entry.readInt32BE(0));
    if (this.#unwritten.push(entry) === 1) setImmediate(() => this.#write());
    if (this.#id === 0) this.#send(entry);
  }

  #write(): void {
    if (this.#isWriting || this.#unwritten.length === 0) return;
    this.#isWriting = true;
    const last = this.#commit + this.#origins.length;
    this.#file.append([Buffer.concat(this.#unwritten.splice(0))], (failure) => {
      if (failure !== null) throw failure;
      this.#isWriting = false;
      if (this.#id === 0) this.#acknowledge(0, last);
      else this.#send(integers(12, acknowledged, last, this.#id));
      this.#write();
    });
  }

  #acknowledge(server: number, index: number): void {
    this.#durable[server] = index;
    const [, commit = 0] = this.#durable.toSorted((a, b) => a - b);
    if (commit <= this.#commit) return;
    this.#send(integers(8, committed, commit));
    this.#commitUpTo(commit);
    if (this.#origins.length === 0) for (const entry of this.#waiting.splice(0)) this.#append(entry);
  }

  #commitUpTo(index: number): void {
    for (const origin of this.#origins.splice(0, index - this.#commit))
      if (origin === this.#id) this.#callbacks.shift()?.();
    this.#commit = index;
  }

  #send(frame: Uint8Array): void {
    for (const send of this.#peers) send(frame);
  }
}

/** Responds in the order of the requests, as the protocol requires. */
function serveClient(socket: Socket, log: MinimalLog): void {
  const queue: { readonly xid: number; isDone: boolean }[] = [];
  let isConnected = false;
  const send: Send = exchangeFrames(socket, (request) => {
    // The protocol version, the timeout, a session id and a password of 16 bytes.
    if (!isConnected) send(integers(37, 0, 30_000, 0, 1, 16));
    else respondTo(request);
    isConnected = true;
  });
  const flush = (): void => {
    for (let next = queue[0]; next?.isDone === true; next = queue[0]) {
      send(integers(responseBytes, next.xid));
      queue.shift();
    }
  };
  const respondTo = (request: Buffer): void => {
    const opcode = request.readInt32BE(4);
    const slot = {
      xid: request.readInt32BE(0),
      isDone: opcode !== opcodes.create && opcode !== opcodes.setData,
    };
    queue.push(slot);
    if (slot.isDone) return flush();
    log.submit(request, () => {
      slot.isDone = true;
      flush();
    });
  };
}

/** A frame of `length` bytes that starts with these 32-bit values. */
function integers(length: number, ...values: readonly number[]): Buffer {
  const frame = Buffer.allocUnsafe(length).fill(0);
  for (const [at, value] of values.entries()) frame.writeInt32BE(value, 4 * at);
  return frame;
}

function exchangeFrames(socket: Socket, received: (frame: Buffer) => void): Send {
  const splitter = createFrameSplitter({ frameBytesMax: clientFrameBytesMax });
  const writer = new TurnWriter(socket);
  socket.on('error', () => socket.destroy());
  socket.on('data', (bytes) => {
    const frames = splitter.push(bytes);
    if (!frames.ok) throw new Error(frames.error);
    for (const frame of frames.value) received(Buffer.from(frame.buffer, frame.byteOffset, frame.length));
  });
  return (frame) => {
    writer.write(integers(4, frame.length));
    writer.write(frame);
  };
}

async function listen(accept: (socket: Socket) => void): Promise<number> {
  const server = createServer({ noDelay: true }, accept).listen(0, '127.0.0.1');
  await once(server, 'listening');
  return (server.address() as AddressInfo).port;
}
