/**
 * Sends a session's responses in request order, like ZooKeeper's CommitProcessor. Writes and barriers are
 * pipelined. A read executes only after all earlier requests, so a session reads its own writes. Under
 * backpressure no response is built, because responses can be much larger than requests.
 */

export interface Waiting {
  readonly arrivedMs: number;
  /** Builds and sends the response. Null until the request completes. */
  answer: (() => void) | null;
}

export class AnswerQueue {
  /** Consumed from `#head`. Finished slots are set to null to release their data. */
  #waiting: (Waiting | null)[] = [];
  #head = 0;
  readonly #answered: (arrivedMs: number) => void;
  readonly #mayAnswer: () => boolean;
  readonly #counter: { unanswered: number };

  constructor(options: {
    readonly answered: (arrivedMs: number) => void;
    /** False under backpressure. Call `resume` when it becomes true again. */
    readonly mayAnswer: () => boolean;
    /** Shared by all queues of a member. */
    readonly counter: { unanswered: number };
  }) {
    this.#counter = options.counter;
    this.#answered = options.answered;
    this.#mayAnswer = options.mayAnswer;
  }

  get length(): number {
    return this.#waiting.length - this.#head;
  }

  /** Reserves a slot that `complete` fills later. */
  await(arrivedMs: number): Waiting {
    const waiting: Waiting = { arrivedMs, answer: null };
    this.#push(waiting);
    return waiting;
  }

  /** Responds as soon as all earlier requests have their responses. */
  answerInTurn(arrivedMs: number, answer: () => void): void {
    if (this.length === 0 && this.#mayAnswer()) {
      answer();
      this.#answered(arrivedMs);
      return;
    }
    this.#push({ arrivedMs, answer });
  }

  complete(waiting: Waiting, answer: () => void): void {
    waiting.answer = answer;
    this.#drain();
  }

  /** Drops all pending requests. Completing one afterwards has no effect. */
  forget(): void {
    this.#counter.unanswered -= this.length;
    this.#waiting = [];
    this.#head = 0;
  }

  resume(): void {
    this.#drain();
  }

  #push(waiting: Waiting): void {
    this.#waiting.push(waiting);
    this.#counter.unanswered += 1;
  }

  #drain(): void {
    for (;;) {
      const next = this.#waiting[this.#head] ?? null;
      if (next === null || next.answer === null || !this.#mayAnswer()) break;
      this.#waiting[this.#head] = null;
      this.#head += 1;
      this.#counter.unanswered -= 1;
      next.answer();
      this.#answered(next.arrivedMs);
    }
    if (this.#head === this.#waiting.length) {
      this.#waiting.length = 0;
      this.#head = 0;
    } else if (this.#head > 512 && this.#head * 2 > this.#waiting.length) {
      this.#waiting = this.#waiting.slice(this.#head);
      this.#head = 0;
    }
  }
}
