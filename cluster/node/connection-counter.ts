/** Holds clients to the number of connections they may have, over all ports of one member. */
import type { Socket } from 'node:net';
import type { TLSSocket } from 'node:tls';
import type { Trace } from '../ports/trace.ts';

/** Refused clients are told of this often at most: a flood must not fill the log. */
const refusalPeriodMs = 1_000;

export interface ConnectionLimits {
  /** From one address; 0: any number. */
  readonly connectionsPerAddressMax: number;
  readonly connectionsMax: number;
}

interface ConnectionMetrics {
  connectionsRejected: number;
  /** Remote endpoints whose TLS handshake is in progress. */
  readonly tlsHandshakes: Set<string>;
}

export class ConnectionCounter {
  readonly #limits: () => ConnectionLimits;
  readonly #tellRefusal: ReturnType<typeof refusalTeller>;
  readonly #perAddress = new Map<string, number>();
  readonly #metrics: ConnectionMetrics;
  #total = 0;

  constructor(options: {
    readonly trace: Trace;
    /** Asked for every client that comes. */
    readonly limits: () => ConnectionLimits;
    readonly metrics?: ConnectionMetrics;
  }) {
    this.#metrics = options.metrics ?? { connectionsRejected: 0, tlsHandshakes: new Set() };
    this.#limits = options.limits;
    this.#tellRefusal = refusalTeller(options.trace);
  }

  /** Counts a connection until it closes. False when it is one too many: it is closed then. */
  take(socket: Socket): boolean {
    const address = addressOf(socket);
    const held = this.#perAddress.get(address) ?? 0;
    const refusal = refusalOf({ address, held, total: this.#total }, this.#limits());
    if (refusal !== null) {
      this.#metrics.connectionsRejected += 1;
      this.#tellRefusal(refusal);
      socket.destroy();
      return false;
    }
    this.#total += 1;
    this.#perAddress.set(address, held + 1);
    socket.once('close', () => this.#leave(address));
    return true;
  }

  tlsHandshakeStarted(socket: Socket): void {
    const endpoint = endpointOf(socket);
    this.#metrics.tlsHandshakes.add(endpoint);
    socket.once('close', () => this.#metrics.tlsHandshakes.delete(endpoint));
  }

  tlsHandshakeEnded(socket: TLSSocket): void {
    this.#metrics.tlsHandshakes.delete(endpointOf(socket));
  }

  /** Closes a connection that never became one of TLS. */
  refuseTls(socket: TLSSocket, failure: Error | null): void {
    // Node closes over a bad certificate by itself, and then reports no more than a lost connection.
    const problem = String(socket.authorizationError ?? failure?.message);
    this.#tellRefusal({ reason: 'the TLS handshake failed', address: addressOf(socket), problem });
    socket.destroy();
  }

  #leave(address: string): void {
    this.#total -= 1;
    const left = (this.#perAddress.get(address) ?? 1) - 1;
    if (left === 0) this.#perAddress.delete(address);
    else this.#perAddress.set(address, left);
  }
}

function endpointOf(socket: Socket): string {
  return `${socket.remoteAddress}:${socket.remotePort}`;
}

export function addressOf(socket: Socket): string {
  return (socket.remoteAddress ?? 'unknown').replace(/^::ffff:/, '');
}

/** Why a client is not taken, or null. ZooKeeper closes the connection without a word as well. */
function refusalOf(
  { address, held, total }: { readonly address: string; readonly held: number; readonly total: number },
  { connectionsPerAddressMax, connectionsMax }: ConnectionLimits,
): Readonly<Record<string, string | number>> | null {
  if (connectionsPerAddressMax > 0 && held >= connectionsPerAddressMax) {
    return { reason: 'too many connections from one address', address, limit: connectionsPerAddressMax };
  }
  return total < connectionsMax ? null : { reason: 'too many connections', address, limit: connectionsMax };
}

/** Tells of the first refusal, and with a later one how many were not told. */
function refusalTeller(trace: Trace): (refusal: Readonly<Record<string, string | number>>) => void {
  let toldMs = Number.NEGATIVE_INFINITY;
  let untold = 0;
  return (refusal) => {
    const nowMs = performance.now();
    if (nowMs - toldMs < refusalPeriodMs) {
      untold += 1;
      return;
    }
    trace.emit('warn', 'clientRefused', { ...refusal, untold });
    toldMs = nowMs;
    untold = 0;
  };
}
