/** Waiting that can end early. */

/** The pause between two looks, cut short when there is something new to see. */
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

/** Something that happens once, and for which others give up what they wait for. */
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

/** Waits for work, and no longer than this. */
export async function within(timeoutMs: number, work: Promise<unknown>): Promise<void> {
  let timer: NodeJS.Timeout | null = null;
  const late = new Promise((settle) => {
    timer = setTimeout(settle, timeoutMs);
  });
  await Promise.race([work, late]);
  if (timer !== null) clearTimeout(timer);
}
