/**
 * Checks persistent watches (`addWatch`): each matching change is delivered once, in order, before the
 * session sees any newer state. Changes made while the client is disconnected are not delivered.
 */
import { Violation } from './violation.ts';

export type LastingMode = 'persistent' | 'persistentRecursive';

export interface LoggedEvent {
  readonly zxid: number;
  readonly kind: string;
  readonly path: string;
}

interface LastingWatch {
  readonly mode: LastingMode;
  readonly path: string;
  /** Index in the event log. Earlier events were delivered or do not apply. */
  next: number;
}

export class LastingWatches {
  readonly #client: string;
  readonly #log: () => readonly LoggedEvent[];
  readonly #watches = new Map<string, LastingWatch>();
  #away = false;

  /** `log` returns all events so far, in order. */
  constructor(client: string, log: () => readonly LoggedEvent[]) {
    this.#client = client;
    this.#log = log;
  }

  /** `zxid` is that of the `addWatch` response. */
  left(watch: { readonly mode: LastingMode; readonly path: string; readonly zxid: number }): void {
    const { mode, path, zxid } = watch;
    const name = `${mode} ${path}`;
    if (!this.#watches.has(name)) this.#watches.set(name, { mode, path, next: this.#after(zxid) });
  }

  /** `found` is whether the server reported that the watch existed. */
  removed(watch: { readonly mode: LastingMode; readonly path: string }, found: boolean): void {
    if (this.#watches.delete(`${watch.mode} ${watch.path}`) === found) return;
    throw new Violation(
      'watches last until they are removed',
      `${this.#client}: the ${watch.mode} watch on ${watch.path} was ${found ? 'still' : 'not'} registered`,
    );
  }

  /** Returns whether any persistent watch matches the event. */
  told(kind: string, path: string): boolean {
    if (this.#away) return false;
    let covered = false;
    for (const watch of this.#watches.values()) {
      if (!covers(watch, kind, path)) continue;
      covered = true;
      const next = this.#next(watch);
      if (next?.kind !== kind || next.path !== path) {
        throw new Violation(
          'watches tell what happened',
          `${this.#client}: got ${kind} of ${path}, but the ${watch.mode} watch on ${watch.path} expected ${describe(next)}`,
        );
      }
      watch.next += 1;
    }
    return covered;
  }

  /** All changes up to `zxid` must have been delivered before this response. */
  answered(zxid: number): void {
    if (this.#away) return;
    for (const watch of this.#watches.values()) {
      const next = this.#next(watch);
      if (next === null || next.zxid > zxid) continue;
      throw new Violation(
        'watches are not missed',
        `${this.#client}: response at ${zxid} arrived before ${describe(next)} for the ${watch.mode} watch on ${watch.path}`,
      );
    }
  }

  /** Returns the watches to restore after a reconnect, and suspends checking until `finishRestore`. */
  leaveAgain(): Readonly<Record<LastingMode, readonly string[]>> {
    this.#away = this.#watches.size > 0;
    const paths = (mode: LastingMode): readonly string[] =>
      [...this.#watches.values()].filter((watch) => watch.mode === mode).map(({ path }) => path);
    return { persistent: paths('persistent'), persistentRecursive: paths('persistentRecursive') };
  }

  /** The watches are now registered on a server that has applied everything up to `zxid`. */
  leftAgain(zxid: number): void {
    this.#away = false;
    for (const watch of this.#watches.values()) watch.next = this.#after(zxid);
  }

  ended(): void {
    this.#watches.clear();
    this.#away = false;
  }

  #next(watch: LastingWatch): LoggedEvent | null {
    const log = this.#log();
    for (;;) {
      const event = log[watch.next];
      if (event === undefined) return null;
      if (covers(watch, event.kind, event.path)) return event;
      watch.next += 1;
    }
  }

  /** Index of the first event after `zxid`. Searches backwards because it is usually recent. */
  #after(zxid: number): number {
    const log = this.#log();
    let place = log.length;
    while (place > 0 && (log[place - 1]?.zxid ?? 0) > zxid) place -= 1;
    return place;
  }
}

/** Recursive watches do not receive `nodeChildrenChanged`. */
function covers(watch: LastingWatch, kind: string, path: string): boolean {
  if (watch.mode === 'persistent') return watch.path === path;
  if (kind === 'nodeChildrenChanged') return false;
  return watch.path === path || path.startsWith(watch.path === '/' ? '/' : `${watch.path}/`);
}

function describe(event: LoggedEvent | null): string {
  return event === null ? 'nothing' : `${event.kind} of ${event.path} at ${event.zxid}`;
}
