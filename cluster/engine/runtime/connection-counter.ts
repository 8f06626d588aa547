/**
 * Enforces client connection limits across all ports of a member. A total limit is needed as well as a
 * per-address one, because 127.0.0.0/8 has 16 million addresses.
 */
import type { Socket } from 'node:net';
import type { TLSSocket } from 'node:tls';
import type { Trace } from '#engine/ports/trace.ts';

/** Rate limit for logging rejections, so that a connection flood cannot fill the log. */
const rejectionLogPeriodMs = 1_000;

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
  readonly #logRejection: ReturnType<typeof createRejectionLogger>;
  readonly #perAddress = new Map<string, number>();
  readonly #metrics: ConnectionMetrics;
  #total = 0;

  constructor(options: {
    readonly trace: Trace;
    /** Called for each new connection. */
    readonly limits: () => ConnectionLimits;
    readonly metrics?: ConnectionMetrics;
    readonly onRefused?: (address: string, reason: string) => void;
  }) {
    this.#metrics = options.metrics ?? { connectionsRejected: 0, tlsHandshakes: new Set() };
    this.#limits = options.limits;
    const log = createRejectionLogger(options.trace);
    this.#logRejection = (rejection) => {
      options.onRefused?.(String(rejection['address']), String(rejection['reason']));
      log(rejection);
    };
  }

  /** Counts the connection until it closes. If a limit is reached, closes it and returns false. */
  admit(socket: Socket): boolean {
    const address = addressOf(socket);
    const count = this.#perAddress.get(address) ?? 0;
    const rejection = checkLimits({ address, count, total: this.#total }, this.#limits());
    if (rejection !== null) {
      this.#metrics.connectionsRejected += 1;
      this.#logRejection(rejection);
      socket.destroy();
      return false;
    }
    this.#total += 1;
    this.#perAddress.set(address, count + 1);
    socket.once('close', () => this.#release(address));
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
    this.#logRejection({ reason: 'the TLS handshake failed', address: addressOf(socket), problem });
    socket.destroy();
  }

  #release(address: string): void {
    this.#total -= 1;
    const remaining = (this.#perAddress.get(address) ?? 1) - 1;
    if (remaining === 0) this.#perAddress.delete(address);
    else this.#perAddress.set(address, remaining);
  }
}

function endpointOf(socket: Socket): string {
  return `${socket.remoteAddress}:${socket.remotePort}`;
}

export function addressOf(socket: Socket): string {
  return (socket.remoteAddress ?? 'unknown').replace(/^::ffff:/, '');
}

/** The reason is only logged. Like ZooKeeper, the server closes without a response. */
function checkLimits(
  { address, count, total }: { readonly address: string; readonly count: number; readonly total: number },
  { connectionsPerAddressMax, connectionsMax }: ConnectionLimits,
): Readonly<Record<string, string | number>> | null {
  if (connectionsPerAddressMax > 0 && count >= connectionsPerAddressMax) {
    return { reason: 'too many connections from one address', address, limit: connectionsPerAddressMax };
  }
  return total < connectionsMax ? null : { reason: 'too many connections', address, limit: connectionsMax };
}

/** The `untold` field counts the rejections suppressed since the last log line. */
function createRejectionLogger(trace: Trace): (rejection: Readonly<Record<string, string | number>>) => void {
  let lastLoggedMs = Number.NEGATIVE_INFINITY;
  let suppressed = 0;
  return (rejection) => {
    const nowMs = performance.now();
    if (nowMs - lastLoggedMs < rejectionLogPeriodMs) {
      suppressed += 1;
      return;
    }
    trace.emit('warn', 'clientRefused', { ...rejection, untold: suppressed });
    lastLoggedMs = nowMs;
    suppressed = 0;
  };
}
