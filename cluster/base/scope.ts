/** Cleanup callbacks and a container that runs them. */

/** Must be idempotent. */
export type Stop = () => void;
export type StopAsync = () => Promise<void>;

export class Scope {
  readonly #stops: (Stop | StopAsync)[] = [];

  add(stop: Stop | StopAsync): void {
    this.#stops.push(stop);
  }

  /** Runs each callback once, in reverse order, even if some throw. */
  async close(): Promise<void> {
    const failures: unknown[] = [];
    for (let stop = this.#stops.pop(); stop !== undefined; stop = this.#stops.pop()) {
      try {
        await stop();
      } catch (failure) {
        failures.push(failure);
      }
    }
    if (failures.length > 0) throw new AggregateError(failures, 'cleanup failed');
  }
}
