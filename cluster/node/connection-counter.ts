/**
 * Enforces client connection limits across all ports of a member. A total limit is needed as well as a
 * per-address one, because 127.0.0.0/8 has 16 million addresses.
 */
import type { Socket } from 'node:net';
import type { TLSSocket } from 'node:tls';
import type { Trace } from '../ports/trace.ts';

/** Rate limit for logging rejections, so that a connection flood cannot fill the log. */
const refusalPeriodMs = 1_000;

export interface ConnectionLimits {
  /** 0 means unlimited. */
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
    /** Called for each new connection. */
    readonly limits: () => ConnectionLimits;
    readonly metrics?: ConnectionMetrics;
  }) {
    this.#metrics = options.metrics ?? { connectionsRejected: 0, tlsHandshakes: new Set() };
    this.#limits = options.limits;
    this.#tellRefusal = refusalTeller(options.trace);
  }

  /** Counts the connection until it closes. If a limit is reached, closes it and returns false. */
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

  refuseTls(socket: TLSSocket, failure: Error | null): void {
    // For a bad certificate, Node's error reports only a lost connection.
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

/** The reason is only logged. Like ZooKeeper, the server closes without a response. */
function refusalOf(
  { address, held, total }: { readonly address: string; readonly held: number; readonly total: number },
  { connectionsPerAddressMax, connectionsMax }: ConnectionLimits,
): Readonly<Record<string, string | number>> | null {
  if (connectionsPerAddressMax > 0 && held >= connectionsPerAddressMax) {
    return { reason: 'too many connections from one address', address, limit: connectionsPerAddressMax };
  }
  return total < connectionsMax ? null : { reason: 'too many connections', address, limit: connectionsMax };
}

/** The `untold` field counts the rejections suppressed since the last log line. */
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
