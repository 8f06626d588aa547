/**
 * The time limit for a handshake. It starts short, so that a client quickly passes over an unresponsive minority.
 * More timeouts than a minority explains suggest an ensemble that is slow to commit the session, and that would
 * never meet the short limit. Each of them doubles it.
 */
import { majorityOf } from '../base/majority.ts';
import type { SessionOptions } from './session-options.ts';

type Options = Pick<SessionOptions, 'servers' | 'connectTimeoutMs' | 'connectTimeoutMaxMs'>;

export class HandshakeTimeout {
  readonly #options: Options;
  #timeouts = 0;

  constructor(options: Options) {
    this.#options = options;
  }

  get currentMs(): number {
    const { servers, connectTimeoutMs, connectTimeoutMaxMs } = this.#options;
    const minority = servers.length - majorityOf(servers.length);
    return Math.min(connectTimeoutMs * 2 ** Math.max(0, this.#timeouts - minority), connectTimeoutMaxMs);
  }

  onTimeout(): void {
    this.#timeouts += 1;
  }

  reset(): void {
    this.#timeouts = 0;
  }
}
