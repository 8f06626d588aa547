/**
 * Checks persistent watches (`addWatch`): each matching change is delivered once, in order, before the
 * session sees any newer state. Changes made while the client is disconnected are not delivered.
 */
import { Violation } from './violation.ts';

export type PersistentMode = 'persistent' | 'persistentRecursive';

export interface LoggedEvent {
  readonly zxid: number;
  readonly kind: string;
  readonly path: string;
}

interface PersistentWatch {
  readonly mode: PersistentMode;
  readonly path: string;
  /** Index in the event log. Earlier events were delivered or do not apply. */
  next: number;
}

export class PersistentWatches {
  readonly #client: string;
  readonly #log: () => readonly LoggedEvent[];
  readonly #watches = new Map<string, PersistentWatch>();
  #isRestoring = false;

  /** `log` returns all events so far, in order. */
  constructor(client: string, log: () => readonly LoggedEvent[]) {
    this.#client = client;
    this.#log = log;
  }

  /** `zxid` is that of the `addWatch` response. */
  register(watch: { readonly mode: PersistentMode; readonly path: string; readonly zxid: number }): void {
    const { mode, path, zxid } = watch;
    const name = `${mode} ${path}`;
    if (!this.#watches.has(name)) this.#watches.set(name, { mode, path, next: this.#indexAfter(zxid) });
  }

  /** `found` is whether the server reported that the watch existed. */
  checkRemoval(watch: { readonly mode: PersistentMode; readonly path: string }, found: boolean): void {
    if (this.#watches.delete(`${watch.mode} ${watch.path}`) === found) return;
    throw new Violation(
      'watches last until they are removed',
      `${this.#client}: the ${watch.mode} watch on ${watch.path} was ${found ? 'still' : 'not'} registered`,
    );
  }

  /** Returns whether any persistent watch matches the event. */
  checkEvent(kind: string, path: string): boolean {
    if (this.#isRestoring) return false;
    let covered = false;
    for (const watch of this.#watches.values()) {
      if (!covers(watch, kind, path)) continue;
      covered = true;
      const next = this.#nextEvent(watch);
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
  checkResponse(zxid: number): void {
    if (this.#isRestoring) return;
    for (const watch of this.#watches.values()) {
      const next = this.#nextEvent(watch);
      if (next === null || next.zxid > zxid) continue;
      throw new Violation(
        'watches are not missed',
        `${this.#client}: response at ${zxid} arrived before ${describe(next)} for the ${watch.mode} watch on ${watch.path}`,
      );
    }
  }

  /** Returns the watches to restore after a reconnect, and suspends checking until `finishRestore`. */
  startRestore(): Readonly<Record<PersistentMode, readonly string[]>> {
    this.#isRestoring = this.#watches.size > 0;
    const paths = (mode: PersistentMode): readonly string[] =>
      [...this.#watches.values()].filter((watch) => watch.mode === mode).map(({ path }) => path);
    return { persistent: paths('persistent'), persistentRecursive: paths('persistentRecursive') };
  }

  /** The watches are now registered on a server that has applied everything up to `zxid`. */
  finishRestore(zxid: number): void {
    this.#isRestoring = false;
    for (const watch of this.#watches.values()) watch.next = this.#indexAfter(zxid);
  }

  clear(): void {
    this.#watches.clear();
    this.#isRestoring = false;
  }

  #nextEvent(watch: PersistentWatch): LoggedEvent | null {
    const log = this.#log();
    for (;;) {
      const event = log[watch.next];
      if (event === undefined) return null;
      if (covers(watch, event.kind, event.path)) return event;
      watch.next += 1;
    }
  }

  /** Index of the first event after `zxid`. Searches backwards because it is usually recent. */
  #indexAfter(zxid: number): number {
    const log = this.#log();
    let index = log.length;
    while (index > 0 && (log[index - 1]?.zxid ?? 0) > zxid) index -= 1;
    return index;
  }
}

/** Recursive watches do not receive `nodeChildrenChanged`. */
function covers(watch: PersistentWatch, kind: string, path: string): boolean {
  if (watch.mode === 'persistent') return watch.path === path;
  if (kind === 'nodeChildrenChanged') return false;
  return watch.path === path || path.startsWith(watch.path === '/' ? '/' : `${watch.path}/`);
}

function describe(event: LoggedEvent | null): string {
  return event === null ? 'nothing' : `${event.kind} of ${event.path} at ${event.zxid}`;
}
