/** Interruptible waits. */

export class Pause {
  #end: () => void = () => undefined;

  last(ms: number): Promise<void> {
    return new Promise((settle) => {
      const timer = setTimeout(settle, ms);
      this.#end = () => {
        clearTimeout(timer);
        settle();
      };
    });
  }

  cut(): void {
    this.#end();
  }
}

/** A one-time event that can be awaited. */
export class Once {
  readonly happened: Promise<void>;
  #happen: () => void = () => undefined;

  constructor() {
    this.happened = new Promise((settle) => {
      this.#happen = settle;
    });
  }

  happen(): void {
    this.#happen();
  }
}

/** Resolves on timeout without cancelling the work. */
export async function within(timeoutMs: number, work: Promise<unknown>): Promise<void> {
  let timer: NodeJS.Timeout | null = null;
  const late = new Promise((settle) => {
    timer = setTimeout(settle, timeoutMs);
  });
  await Promise.race([work, late]);
  if (timer !== null) clearTimeout(timer);
}
