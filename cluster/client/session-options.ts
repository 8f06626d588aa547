/** The options of a session, and the delay between its connection attempts. */
import { randomInt } from 'node:crypto';
import type { ServerAddress } from '../base/connect-string.ts';
import type { ConnectionSecurity } from './server-connection.ts';

/**
 * Keeps a session usable during and after an outage, at the cost of reads that can go back in time. After a
 * session timeout without a connection, the client accepts a server that is behind the last zxid it has seen,
 * as all servers are after a restore.
 */
export interface OutageOptions {
  /** Whether to use this server in read-only mode. The client disconnects once that is no longer the case. */
  acceptsReadOnly(server: ServerAddress): boolean;
}

export interface SessionOptions {
  readonly servers: readonly ServerAddress[];
  readonly security: ConnectionSecurity;
  /** Empty for no chroot. */
  readonly chroot: string;
  /** The requested timeout; the server may negotiate a different one. */
  readonly sessionTimeoutMs: number;
  readonly connectTimeoutMs: number;
  readonly retryDelayMaxMs: number;
  readonly onExpiry: 'stop' | 'renew';
  readonly outage: OutageOptions | null;
}

/** Initial backoff after all servers have failed. Doubles each round up to `retryDelayMaxMs`. */
const retryDelayMinMs = 20;

/** Includes jitter. `rounds` is the number of times that every server has failed. */
export function retryDelayMs(rounds: number, { retryDelayMaxMs }: SessionOptions): number {
  if (rounds === 0) return 0;
  const delayMs = Math.min(retryDelayMinMs * 2 ** (rounds - 1), retryDelayMaxMs);
  return delayMs === 0 ? 0 : delayMs + randomInt(Math.ceil(delayMs / 2));
}
