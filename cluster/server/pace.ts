/** A throttle that runs on the leading and trailing edge. */
import type { Stop } from '../base/scope.ts';

export interface Pace {
  /** Runs the callback now, or at the end of the current period. */
  readonly request: () => void;
  readonly stop: Stop;
}

/** Runs the callback at most once per `periodMs`. The last request is never dropped. */
export function createPace(periodMs: number, act: () => void): Pace {
  let timer: NodeJS.Timeout | null = null;
  let wanted = false;
  let stopped = false;

  function run(): void {
    wanted = false;
    timer = setTimeout(() => {
      timer = null;
      if (wanted) run();
    }, periodMs);
    act();
  }

  return {
    request() {
      if (stopped) return;
      if (timer === null) run();
      else wanted = true;
    },
    stop() {
      stopped = true;
      if (timer !== null) clearTimeout(timer);
    },
  };
}
