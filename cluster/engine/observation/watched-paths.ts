/** The watches of one connection, according to the requests that set them and the events that fired them. */

import { take } from '../../base/take.ts';
import type { WatchEvent } from '../store/records.ts';
import type { ClientRequest } from '../store/requests.ts';
import type { ConnectionReport } from './traffic-report.ts';

const bits = { data: 1, children: 2, persistent: 4, persistentRecursive: 8, any: 15 } as const;
const firedBits: Readonly<Record<WatchEvent['kind'], number>> = {
  nodeCreated: bits.data,
  nodeDataChanged: bits.data,
  nodeChildrenChanged: bits.children,
  nodeDeleted: bits.data | bits.children,
};
const pathsMax = 100_000;
const pathsReportedMax = 20;

export class WatchedPaths {
  readonly #bitsByPath = new Map<string, number>();

  get summary(): ConnectionReport['watches'] {
    return { count: this.#bitsByPath.size, paths: take(this.#bitsByPath.keys(), pathsReportedMax) };
  }

  /** Applies a request that sets or removes watches. */
  apply(request: ClientRequest): void {
    if (request.kind === 'exists' || request.kind === 'getData') this.#add(request.path, bits.data);
    else if (request.kind === 'getChildren') this.#add(request.path, bits.children);
    else if (request.kind === 'addWatch') this.#add(request.path, bits[request.mode]);
    else if (request.kind === 'removeWatches') this.#remove(request.path, bits[request.watcherKind]);
    else if (request.kind === 'setWatches') {
      for (const path of [...request.data, ...request.exist]) this.#add(path, bits.data);
      for (const path of request.child) this.#add(path, bits.children);
      for (const mode of ['persistent', 'persistentRecursive'] as const)
        for (const path of request[mode]) this.#add(path, bits[mode]);
    }
  }

  fired({ kind, path }: WatchEvent): void {
    this.#remove(path, firedBits[kind]);
  }

  #add(path: string, added: number): void {
    if (this.#bitsByPath.size < pathsMax)
      this.#bitsByPath.set(path, (this.#bitsByPath.get(path) ?? 0) | added);
  }

  #remove(path: string, removed: number): void {
    const left = (this.#bitsByPath.get(path) ?? 0) & ~removed;
    if (left === 0) this.#bitsByPath.delete(path);
    else this.#bitsByPath.set(path, left);
  }
}
