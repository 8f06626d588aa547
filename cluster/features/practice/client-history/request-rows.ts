/**
 * The rows of the record, within a limit. Successes and failures have separate limits. At a limit, the clients with the
 * most rows lose their oldest ones, which are then only counted.
 */

import { isFailure } from '#base/request-kinds.ts';
import type { Exchange } from '#engine/observation/exchange.ts';
import { type Tally, tallyOf } from '#engine/observation/tallies.ts';
import type { RequestOrigin } from '#engine/observation/traffic-report.ts';
import type { Client } from './observed-client.ts';

/** A row with a long path or with the operations of a `multi` counts as several. */
export const rowsMax = { successes: 50_000, failures: 20_000 } as const;
const keptShare = 0.85;
const charactersPerRow = 200;

export interface RowOrigin extends Pick<RequestOrigin, 'session' | 'address'> {
  readonly client: Client;
  readonly member: number;
  /** It turns the times of the row into wall-clock times. */
  readonly clockOffsetMs: number;
}

export interface Row {
  readonly id: number;
  readonly origin: RowOrigin;
  readonly entry: Exchange | Tally;
}

export const isTally = (entry: Row['entry']): entry is Tally => 'count' in entry;

/** The figures of a row, with wall-clock times. */
export function tallyOfRow({ entry, origin: { clockOffsetMs } }: Row): Tally {
  const tally = isTally(entry) ? { ...entry } : tallyOf(entry);
  tally.atMs += clockOffsetMs;
  tally.untilMs += clockOffsetMs;
  return tally;
}

const classOf = ({ entry }: Row) => (isFailure(entry.result) ? 'failures' : 'successes');

function weightOf({ entry }: Row): number {
  const parts = isTally(entry) ? undefined : entry.parts;
  const own = 1 + Math.floor((entry.path?.length ?? 0) / charactersPerRow);
  return parts?.reduce((sum, { path }) => sum + 0.5 + (path?.length ?? 0) / charactersPerRow, own) ?? own;
}

export class RequestRows {
  lastId = 0;
  /** Ordered by id. */
  all: Row[] = [];
  readonly #weights = { successes: 0, failures: 0 };
  readonly #dropped: (row: Row) => void;

  constructor(dropped: (row: Row) => void) {
    this.#dropped = dropped;
  }

  add(origin: RowOrigin, entry: Row['entry']): Row {
    this.lastId += 1;
    const row = { id: this.lastId, origin, entry };
    this.all.push(row);
    const kind = classOf(row);
    this.#weights[kind] += weightOf(row);
    if (this.#weights[kind] > rowsMax[kind]) this.#trim(kind);
    return row;
  }

  #trim(kind: keyof typeof rowsMax): void {
    const weights = new Map<Client, number>();
    for (const row of this.all) {
      const client = row.origin.client.current;
      if (classOf(row) === kind) weights.set(client, (weights.get(client) ?? 0) + weightOf(row));
    }
    const share = fairShare([...weights.values()], keptShare * rowsMax[kind]);
    this.all = this.all.filter((row) => {
      const client = row.origin.client.current;
      const weight = weights.get(client) ?? 0;
      if (weight <= share || classOf(row) !== kind) return true;
      weights.set(client, weight - weightOf(row));
      this.#weights[kind] -= weightOf(row);
      this.#dropped(row);
      return false;
    });
  }
}

/** The highest limit for each of the sizes with which their sum is at most `total`. */
function fairShare(sizes: number[], total: number): number {
  let left = total;
  for (const [index, size] of sizes.sort((a, b) => a - b).entries()) {
    const share = left / (sizes.length - index);
    if (size > share) return share;
    left -= size;
  }
  return Number.POSITIVE_INFINITY;
}
