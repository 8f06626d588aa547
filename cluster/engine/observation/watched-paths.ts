/** The watches of one connection, according to the requests that set them and the events that fired them. */

import { take } from '#base/take.ts';
import type { WatchEvent } from '#engine/store/records.ts';
import type { ClientRequest } from '#engine/store/requests.ts';
import type { ConnectionReport, FiredWatch } from './traffic-report.ts';

/**
 * `creation` is an `exists` watch on a missing znode. The protocol treats it as a `data` watch. Apache's clients remove
 * one of their watchers with `checkWatches`, which leaves the server's watch in place. So a `checked` path may or may not
 * have a watcher in the client.
 */
export const watchBits = {
  creation: 1,
  change: 2,
  data: 3,
  children: 4,
  persistent: 8,
  persistentRecursive: 16,
  any: 31,
  checked: 32,
} as const;
const firedBits: Readonly<Record<WatchEvent['kind'], number>> = {
  nodeCreated: watchBits.data,
  nodeDataChanged: watchBits.data,
  nodeChildrenChanged: watchBits.children,
  nodeDeleted: watchBits.data | watchBits.children,
};
export const watchedPathsMax = 100_000;
const pathsReportedMax = 20;
/** A session keeps the history of this many watches that have fired. */
export const firedPerReportMax = 1_000;

export class WatchedPaths {
  readonly #bitsByPath = new Map<string, number>();
  readonly #changed = new Set<string>();
  readonly #fired: FiredWatch[] = [];

  get summary(): ConnectionReport['watches'] {
    return { count: this.#bitsByPath.size, paths: take(this.#bitsByPath.keys(), pathsReportedMax) };
  }

  takeChanges(): ConnectionReport['watchChanges'] {
    const changes = [...this.#changed].map((path) => [path, this.#bitsByPath.get(path) ?? 0] as const);
    if (changes.length > 0) this.#changed.clear();
    return changes;
  }

  /** Applies a request that sets or removes watches. `isMissing` means that the server answered NoNode. */
  apply(request: ClientRequest, isMissing: boolean): void {
    if (request.kind === 'exists' || request.kind === 'getData')
      this.#add(request.path, isMissing ? watchBits.creation : watchBits.change);
    else if (request.kind === 'getChildren') this.#add(request.path, watchBits.children);
    else if (request.kind === 'addWatch') this.#add(request.path, watchBits[request.mode]);
    else if (request.kind === 'removeWatches') this.#remove(request.path, watchBits[request.watcherKind]);
    else if (request.kind === 'checkWatches') this.#check(request.path);
    else if (request.kind === 'setWatches') {
      for (const path of request.data) this.#add(path, watchBits.change);
      for (const path of request.exist) this.#add(path, watchBits.creation);
      for (const path of request.child) this.#add(path, watchBits.children);
      for (const mode of ['persistent', 'persistentRecursive'] as const)
        for (const path of request[mode]) this.#add(path, watchBits[mode]);
    }
  }

  takeFired(): readonly FiredWatch[] {
    return this.#fired.splice(0);
  }

  /** `moment` is null if nobody follows the watches of this connection. */
  fired({ kind, path }: WatchEvent, moment: Pick<FiredWatch, 'atMs' | 'afterZxid'> | null): void {
    const bits = (this.#bitsByPath.get(path) ?? 0) & firedBits[kind];
    if (bits !== 0 && moment !== null && this.#fired.length < firedPerReportMax)
      this.#fired.push({ path, bits, event: kind, atMs: moment.atMs, afterZxid: moment.afterZxid });
    this.#remove(path, firedBits[kind]);
  }

  #add(path: string, added: number): void {
    if (this.#bitsByPath.size >= watchedPathsMax) return;
    this.#changed.add(path);
    this.#bitsByPath.set(path, ((this.#bitsByPath.get(path) ?? 0) & watchBits.any) | added);
  }

  #check(path: string): void {
    const bits = this.#bitsByPath.get(path);
    if (bits === undefined) return;
    this.#changed.add(path);
    this.#bitsByPath.set(path, bits | watchBits.checked);
  }

  #remove(path: string, removed: number): void {
    if (!this.#bitsByPath.has(path)) return;
    this.#changed.add(path);
    const left = (this.#bitsByPath.get(path) ?? 0) & ~removed;
    if ((left & watchBits.any) === 0) this.#bitsByPath.delete(path);
    else this.#bitsByPath.set(path, left);
  }
}
