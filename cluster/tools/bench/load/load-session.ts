/** One session that keeps a number of requests under way. */
import type { Socket } from 'node:net';
import { ReplyScanner } from './reply-scanner.ts';
import type { RequestFeed } from './request-feed.ts';

/** Beyond every pause of a working server. */
const silenceMaxMs = 30_000;

export interface LoadSessionOptions {
  readonly feed: RequestFeed;
  readonly inFlight: number;
  /** Asked before each request; false: no more of them. */
  readonly takeOne: () => boolean;
  readonly answered: (latencyMs: number) => void;
}

export class LoadSession {
  readonly #socket: Socket;
  readonly #options: LoadSessionOptions;
  readonly #scanner = new ReplyScanner();
  /** When each request under way was sent; replies come in the order of the requests. */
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

  /** Done when `takeOne` has said no and every request is answered; fails when the connection ends. */
  async run(): Promise<void> {
    const read = (chunk: Buffer): void => this.#read(chunk);
    let lose: () => void = () => undefined;
    await new Promise<void>((resolve, reject) => {
      this.#finish = resolve;
      lose = () => reject(new Error('a server closed the connection under load'));
      this.#socket.on('data', read).on('close', lose);
      this.#socket.setTimeout(silenceMaxMs, () => reject(new Error(this.#silence())));
      this.#send(this.#options.inFlight);
      // Others may have taken every request.
      if (this.#sent === 0) resolve();
    });
    this.#socket.setTimeout(0);
    this.#socket.off('data', read).off('close', lose);
  }

  #silence(): string {
    const waiting = this.#sent - this.#answered;
    return `the server on port ${this.#socket.remotePort} left ${waiting} requests unanswered for ${silenceMaxMs} ms, the first after ${this.#answered} answers`;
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

  /** All that is sent at one moment is one write. */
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
