/** One connection through a proxy: the accepted socket, the socket to the server, and a stream in each direction. */

import { connect, type Socket } from 'node:net';
import type { SessionFilter } from '#engine/fault-injection/session-faults.ts';
import { type TcpPath, TcpStream, windowBytes } from '#engine/fault-injection/tcp-path.ts';

export const loopback = '127.0.0.1';

export interface ConnectionRoute {
  readonly targetPort: number;
  /** How long to retry a refused connection, because the proxy cannot pass on the refusal. */
  readonly retryMs: number;
  /** From the connecting side to the server. */
  readonly forward: TcpPath;
  readonly back: TcpPath;
  /** Receives each chunk that the connecting side sends, and returns the bytes to forward. */
  readonly inspect?: (chunk: Buffer) => Buffer;
  /** Observes the packets as the connecting side sends and receives them, and applies its session's faults. */
  readonly filter?: (address: string, disconnect: () => void) => SessionFilter;
  readonly onClose?: () => void;
}

const retryPeriodMs = 50;

export class ProxyConnection {
  readonly #source: Socket;
  readonly #route: ConnectionRoute;
  readonly #onClose: () => void;
  readonly #streams: TcpStream[] = [];
  readonly #filter: SessionFilter | undefined;
  #target: Socket | null = null;
  #retryTimer: NodeJS.Timeout | undefined;
  /** What the source sent before the server accepted the connection; null afterwards. */
  #early: Buffer[] | null = [];
  #isClosed = false;

  constructor(source: Socket, route: ConnectionRoute, onClose: () => void) {
    this.#source = source;
    this.#route = route;
    this.#onClose = onClose;
    const filter = route.filter?.(`${source.remoteAddress}:${source.remotePort}`, () => this.reset());
    this.#filter = filter;
    if (filter !== undefined)
      source
        .on('data', (chunk) => filter.fromClient(chunk))
        .once('end', () => filter.closed('closedByClient'))
        .once('close', () => filter.closed('closedByClient'));
    this.#watch(source).on('data', this.#keepEarly);
    // The TCP handshake needs both directions.
    this.#signal(route.forward, () =>
      this.#signal(route.back, () => this.#connect(performance.now() + route.retryMs)),
    );
  }

  /** Sends a TCP reset to both sides and discards the data in transit. */
  reset(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#filter?.closed('closedByServer');
    clearTimeout(this.#retryTimer);
    for (const stream of this.#streams) stream.close();
    for (const socket of [this.#source, this.#target]) {
      if (socket?.readyState === 'open') socket.resetAndDestroy();
      else socket?.destroy();
    }
    this.#route.onClose?.();
    this.#onClose();
  }

  readonly #keepEarly = (chunk: Buffer): void => {
    this.#early?.push(chunk);
    if (this.#source.bytesRead > windowBytes) this.#source.pause();
  };

  #signal(path: TcpPath, arrived: () => void): void {
    const ignore = () => undefined;
    const stream = new TcpStream(path, { data: ignore, drained: ignore, end: arrived });
    this.#streams.push(stream);
    stream.end();
  }

  #connect(untilMs: number): void {
    const target = connect({
      host: loopback,
      port: this.#route.targetPort,
      noDelay: true,
      allowHalfOpen: true,
    });
    this.#target = target;
    const retry = () => {
      if (performance.now() >= untilMs) this.reset();
      else if (!this.#isClosed) this.#retryTimer = setTimeout(() => this.#connect(untilMs), retryPeriodMs);
    };
    target.once('error', retry).once('connect', () => {
      const { forward, back, inspect = (chunk) => chunk } = this.#route;
      const early = this.#early ?? [];
      this.#early = null;
      this.#watch(target).off('error', retry);
      this.#source.off('data', this.#keepEarly).resume();
      this.#relay({ from: target, to: this.#source, path: back, early: [], inspect: (chunk) => chunk });
      this.#relay({ from: this.#source, to: target, path: forward, early, inspect });
    });
  }

  #relay(direction: {
    readonly from: Socket;
    readonly to: Socket;
    readonly path: TcpPath;
    readonly early: readonly Buffer[];
    readonly inspect: (chunk: Buffer) => Buffer;
  }): void {
    const { from, to, path, early, inspect } = direction;
    const filter = to === this.#source ? this.#filter : undefined;
    let isStreamFull = false;
    const updateFlow = () => void (isStreamFull || to.writableNeedDrain ? from.pause() : from.resume());
    const stream = new TcpStream(path, {
      data: (bytes) => {
        if (this.#filter?.isBlocked) return;
        const delivered = filter?.toClient(bytes) ?? bytes;
        if (to.writable && !to.write(delivered)) from.pause();
      },
      // A side that only finished sending may still expect a response.
      end: () => {
        filter?.closed('closedByServer');
        if (from.destroyed) to.destroySoon();
        else to.end();
      },
      drained: () => {
        isStreamFull = false;
        updateFlow();
      },
    });
    this.#streams.push(stream);
    const forward = (chunk: Buffer): void => {
      isStreamFull = !stream.write(inspect(chunk));
      if (isStreamFull) from.pause();
    };
    for (const chunk of early) forward(chunk);
    if (from.readableEnded || from.destroyed) stream.end();
    to.on('drain', updateFlow);
    from
      .on('data', forward)
      .once('end', () => stream.end())
      .once('close', () => stream.end());
  }

  /** A socket closes after an error, and `#relay` passes that on. */
  #watch(socket: Socket): Socket {
    const check = () => this.#closeIfAbandoned();
    return socket
      .on('error', () => socket.destroy())
      .once('end', check)
      .once('close', check);
  }

  /** Connections that both sides have given up must not accumulate during a cut. */
  #closeIfAbandoned(): void {
    const sockets =
      this.#early === null && this.#target !== null ? [this.#source, this.#target] : [this.#source];
    const isCut = this.#route.forward.isCut || this.#route.back.isCut;
    if (sockets.every((socket) => socket.destroyed || (isCut && socket.readableEnded))) this.reset();
  }
}
