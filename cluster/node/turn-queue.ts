/**
 * Runs a limited number of tasks per event loop turn. Notifying 10,000 watchers takes about 100 ms and must
 * not delay heartbeats.
 */

/** A task is a system call of about 10 µs, so the queue yields every few milliseconds. */
const doneAtOnceMax = 256;

export class TurnQueue {
  #due: (() => void)[] = [];
  #next = 0;

  readonly add = (work: () => void): void => {
    if (this.#due.length === 0) setImmediate(this.#run);
    this.#due.push(work);
  };

  /** Alternates between the oldest and newest task, so that responses do not wait behind watch events. */
  readonly #run = (): void => {
    for (let left = doneAtOnceMax; left > 0 && this.#next < this.#due.length; left -= 1) {
      const work = left % 2 === 0 ? this.#due[this.#next++] : this.#due.pop();
      work?.();
    }
    if (this.#next < this.#due.length) {
      setImmediate(this.#run);
      return;
    }
    this.#due = [];
    this.#next = 0;
  };
}
