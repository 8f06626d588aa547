/** A session that keeps a fixed number of requests in flight. */
import type { Socket } from 'node:net';
import { ReplyScanner } from './reply-scanner.ts';
import type { RequestFeed } from './request-feed.ts';

/** Longer than any pause of a healthy server. */
const silenceMaxMs = 30_000;

export interface LoadSessionOptions {
  readonly feed: RequestFeed;
  readonly inFlight: number;
  /** Called before each request. Returns false to stop sending. */
  readonly takeOne: () => boolean;
  readonly answered: (latencyMs: number) => void;
}

export class LoadSession {
  readonly #socket: Socket;
  readonly #options: LoadSessionOptions;
  readonly #scanner = new ReplyScanner();
  /** Ring buffer of send times. Replies arrive in request order. */
  readonly #sentAtMs: Float64Array;
  #sent = 0;
  #answered = 0;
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
    let lose: () => void = () => undefined;
    await new Promise<void>((resolve, reject) => {
      this.#finish = resolve;
      lose = () => reject(new Error('a server closed the connection under load'));
      this.#socket.on('data', read).on('close', lose);
      this.#socket.setTimeout(silenceMaxMs, () => reject(new Error(this.#silence())));
      this.#send(this.#options.inFlight);
      // Other sessions may already have claimed every request.
      if (this.#sent === 0) resolve();
    });
    this.#socket.setTimeout(0);
    this.#socket.off('data', read).off('close', lose);
  }

  #silence(): string {
    const waiting = this.#sent - this.#answered;
    return `no response from port ${this.#socket.remotePort} for ${silenceMaxMs} ms (${waiting} requests pending, ${this.#answered} completed)`;
  }

  #read(chunk: Buffer): void {
    const count = this.#scanner.push(chunk);
    if (count === 0) return;
    const nowMs = performance.now();
    for (let one = 0; one < count; one += 1) {
      this.#options.answered(nowMs - (this.#sentAtMs[this.#answered % this.#sentAtMs.length] ?? nowMs));
      this.#answered += 1;
    }
    this.#send(count);
    if (this.#answered === this.#sent) this.#finish();
  }

  /** Batches the requests into one socket write. */
  #send(count: number): void {
    const { feed, takeOne } = this.#options;
    const bytes = Buffer.allocUnsafe(count * feed.frameBytesMax);
    const nowMs = performance.now();
    let length = 0;
    for (let one = 0; one < count && takeOne(); one += 1) {
      this.#sentAtMs[this.#sent % this.#sentAtMs.length] = nowMs;
      this.#sent += 1;
      length = feed.write(bytes, length, this.#sent);
    }
    if (length > 0) this.#socket.write(bytes.subarray(0, length));
  }
}
