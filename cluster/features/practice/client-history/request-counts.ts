/** The exact counts of one client's requests, whether or not their rows are kept. */

import { isEventOperation, isFailure } from '#base/request-kinds.ts';
import { Tallies, type Tally } from '#engine/observation/tallies.ts';

const rateSeconds = 10;

export class RequestCounts {
  readonly totals = new Tallies();
  /** The requests whose rows were dropped. */
  readonly dropped = new Tallies();
  requests = 0;
  failures = 0;
  notifications = 0;
  pings = 0;
  /** The number of requests in each of the latest seconds. */
  readonly #bySecond = new Map<number, number>();

  add(tally: Tally): void {
    const { operation, result, count, untilMs } = tally;
    this.totals.add(tally);
    if (operation === 'notification') this.notifications += count;
    if (isEventOperation(operation)) return;
    this.requests += count;
    if (isFailure(result)) this.failures += count;
    this.#addRecent(Math.floor(untilMs / 1_000), count);
  }

  merge(other: RequestCounts): void {
    for (const tally of other.totals.all) this.totals.add(tally);
    for (const tally of other.dropped.all) this.dropped.add(tally);
    this.requests += other.requests;
    this.failures += other.failures;
    this.notifications += other.notifications;
    this.pings += other.pings;
    for (const [second, count] of other.#bySecond) this.#addRecent(second, count);
  }

  /** The mean of the latest whole seconds whose reports have arrived, or of those since `sinceMs`. */
  perSecond(nowMs: number, sinceMs: number): number {
    const last = Math.floor(nowMs / 1_000 - 1.25);
    const first = Math.min(last, Math.max(last - rateSeconds + 1, Math.floor(sinceMs / 1_000)));
    let sum = 0;
    for (const [second, count] of this.#bySecond) if (second >= first && second <= last) sum += count;
    return sum / (last - first + 1);
  }

  #addRecent(second: number, count: number): void {
    const known = this.#bySecond.get(second);
    this.#bySecond.set(second, (known ?? 0) + count);
    if (known !== undefined) return;
    for (const old of this.#bySecond.keys()) if (old < second - 2 * rateSeconds) this.#bySecond.delete(old);
  }
}
