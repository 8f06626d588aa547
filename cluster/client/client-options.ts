/** Connection, authentication and timeout options of the client. */
import type { SaslCredential } from './sasl-login.ts';
import type { ClientTls } from './socket.ts';

export interface ZkClientOptions {
  /** `host:port,host:port`; must satisfy `parseServers`. */
  readonly servers: string;
  /** Absolute path without a trailing slash, or empty for no chroot. */
  readonly chroot?: string;
  readonly tls?: ClientTls | null;
  /** Credentials for SASL DIGEST-MD5 authentication on every connection. */
  readonly login?: SaslCredential | null;
  readonly sessionTimeoutMs?: number;
  /** Time limit from call to response, including reconnects. */
  readonly requestTimeoutMs?: number;
  /** Time limit for the handshake with one server before the next is tried. */
  readonly connectTimeoutMs?: number;
  /** Maximum backoff between connection attempts. */
  readonly retryDelayMaxMs?: number;
  /**
   * On session expiry, either stop (like Apache's client) or open a new session for the unsent requests.
   * Watches and ephemeral znodes are lost in both cases.
   */
  readonly onExpiry?: 'stop' | 'renew';
}
