/** A session that keeps a fixed number of requests in flight. */
import type { Socket } from 'node:net';
import { ReplyScanner } from './reply-scanner.ts';
import type { RequestFeed } from './request-feed.ts';

/** Longer than any pause of a healthy server. */
const responseTimeoutMs = 30_000;

export interface LoadSessionOptions {
  readonly feed: RequestFeed;
  readonly inFlight: number;
  /** Called before each request. Returns false to stop sending. */
  readonly claimRequest: () => boolean;
  readonly onResponse: (latencyMs: number) => void;
}

export class LoadSession {
  readonly #socket: Socket;
  readonly #options: LoadSessionOptions;
  readonly #scanner = new ReplyScanner();
  /** Ring buffer of send times. Replies arrive in request order. */
  readonly #sentAtMs: Float64Array;
  #sent = 0;
  #received = 0;
  #finish: () => void = () => undefined;

  constructor(socket: Socket, options: LoadSessionOptions) {
    this.#socket = socket;
    this.#options = options;
    this.#sentAtMs = new Float64Array(options.inFlight);
  }

  /** Replies with an error code. */
  get errors(): number {
    return this.#scanner.errors;
  }

  /** Resolves when no requests remain and all replies have arrived. Rejects on disconnect or timeout. */
  async run(): Promise<void> {
    const read = (chunk: Buffer): void => this.#read(chunk);
    let onClose: () => void = () => undefined;
    await new Promise<void>((resolve, reject) => {
      this.#finish = resolve;
      onClose = () => reject(new Error('a server closed the connection under load'));
      this.#socket.on('data', read).on('close', onClose);
      this.#socket.setTimeout(responseTimeoutMs, () => reject(new Error(this.#timeoutMessage())));
      this.#send(this.#options.inFlight);
      // Other sessions may already have claimed every request.
      if (this.#sent === 0) resolve();
    });
    this.#socket.setTimeout(0);
    this.#socket.off('data', read).off('close', onClose);
  }

  #timeoutMessage(): string {
    const waiting = this.#sent - this.#received;
    return `no response from port ${this.#socket.remotePort} for ${responseTimeoutMs} ms (${waiting} requests pending, ${this.#received} completed)`;
  }

  #read(chunk: Buffer): void {
    const count = this.#scanner.push(chunk);
    if (count === 0) return;
    const nowMs = performance.now();
    for (let index = 0; index < count; index += 1) {
      this.#options.onResponse(nowMs - (this.#sentAtMs[this.#received % this.#sentAtMs.length] ?? nowMs));
      this.#received += 1;
    }
    this.#send(count);
    if (this.#received === this.#sent) this.#finish();
  }

  /** Batches the requests into one socket write. */
  #send(count: number): void {
    const { feed, claimRequest } = this.#options;
    const bytes = Buffer.allocUnsafe(count * feed.frameBytesMax);
    const nowMs = performance.now();
    let length = 0;
    for (let index = 0; index < count && claimRequest(); index += 1) {
      this.#sentAtMs[this.#sent % this.#sentAtMs.length] = nowMs;
      this.#sent += 1;
      length = feed.write(bytes, length, this.#sent);
    }
    if (length > 0) this.#socket.write(bytes.subarray(0, length));
  }
}
