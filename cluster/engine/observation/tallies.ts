/** Exact counts of requests by operation, result and pattern of their paths. */

import { commonPattern, generalize } from '#base/path-pattern.ts';
import type { Exchange, Operation } from './exchange.ts';

/** `path` is a pattern if the requests have several paths. The durations and the sizes are sums. */
export interface Tally extends Pick<Operation, 'operation' | 'watch' | 'result'> {
  path: string | null;
  count: number;
  /** The times of the first and of the last request. */
  atMs: number;
  untilMs: number;
  durationMs: number;
  durationMaxMs: number;
  requestBytes: number;
  replyBytes: number;
}

/** Further patterns are counted with their siblings, and beyond twice this number as `/**`. */
const patternsMax = 100;

export function tallyOf(exchange: Exchange): Tally {
  const { operation, path, watch, result, atMs, durationMs, requestBytes, replyBytes } = exchange;
  return {
    operation,
    path,
    watch,
    result,
    count: 1,
    atMs,
    untilMs: atMs,
    durationMs,
    durationMaxMs: durationMs,
    requestBytes,
    replyBytes,
  };
}

/** Adds the figures. The two paths must have the same generalization. */
export function addTally(sum: Tally, added: Readonly<Tally>): void {
  if (sum.path !== null && added.path !== null) sum.path = commonPattern(sum.path, added.path);
  sum.count += added.count;
  sum.atMs = Math.min(sum.atMs, added.atMs);
  sum.untilMs = Math.max(sum.untilMs, added.untilMs);
  sum.durationMs += added.durationMs;
  sum.durationMaxMs = Math.max(sum.durationMaxMs, added.durationMaxMs);
  sum.requestBytes += added.requestBytes;
  sum.replyBytes += added.replyBytes;
}

export class Tallies {
  readonly #byKey = new Map<string, Tally>();

  get all(): Iterable<Readonly<Tally>> {
    return this.#byKey.values();
  }

  add(tally: Readonly<Tally>): void {
    const { path } = tally;
    if (this.#tryAdd(tally, path === null ? Number.POSITIVE_INFINITY : patternsMax)) return;
    const siblings = `${path?.slice(0, Math.max(0, path.lastIndexOf('/')))}/**`;
    if (this.#tryAdd({ ...tally, path: siblings }, 2 * patternsMax)) return;
    this.#tryAdd({ ...tally, path: '/**' }, Number.POSITIVE_INFINITY);
  }

  #tryAdd(tally: Readonly<Tally>, sizeMax: number): boolean {
    const key = `${tally.operation} ${tally.watch} ${tally.result} ${patternKey(tally.path)}`;
    const known = this.#byKey.get(key);
    if (known !== undefined) addTally(known, tally);
    else if (this.#byKey.size < sizeMax) this.#byKey.set(key, { ...tally });
    else return false;
    return true;
  }
}

/** One event gives every watcher of a znode a row with the same path. */
let latest = { path: '', key: '' };

/** Equal for the paths and patterns that are counted together. */
export function patternKey(path: string | null): string {
  if (path === null) return '';
  if (path !== latest.path) latest = { path, key: `${generalize(path)}${path.endsWith('/**') ? '*' : ''}` };
  return latest.key;
}
