/** Compares the packets of a client's connections with the rows and the gaps of Muster's record. */
import type { RequestGap, RequestRow } from '#api/traffic/requests.ts';
import type { ReceivedPacket, SentRequest, WireRecord } from './wire-record.ts';

/** The relay can read a packet of a killed member after Muster has noticed the exit. */
const readDelayMsMax = 1_000;
/** No packet stands for these rows. */
const endings = ['disconnect', 'expireSession'];

export interface Comparison {
  received: number;
  listed: number;
  counted: number;
  inGaps: number;
  readonly problems: string[];
}

export type Connection = Pick<WireRecord, 'member' | 'address' | 'session' | 'received' | 'unanswered'>;

export interface MusterRecord {
  readonly rows: readonly RequestRow[];
  readonly gaps: readonly RequestGap[];
}

export function compareRecord(connections: readonly Connection[], { rows, gaps }: MusterRecord): Comparison {
  const comparison: Comparison = { received: 0, listed: 0, counted: 0, inGaps: 0, problems: [] };
  for (const connection of connections) {
    const { member, address } = connection;
    const own = rows.filter(
      (it) => it.member === member && it.address === address && !endings.includes(it.operation),
    );
    compareConnection(connection, { rows: own, gaps: gaps.filter((it) => it.member === member) }, comparison);
  }
  return comparison;
}

function compareConnection(connection: Connection, { rows, gaps }: MusterRecord, sum: Comparison): void {
  const { member, address, session, received } = connection;
  const report = (problem: string) => sum.problems.push(`member ${member}, ${address}: ${problem}`);
  for (const row of rows)
    if (session !== '0' && row.session !== session)
      report(`row ${row.id} has session ${row.session}, not ${session}`);
  const listed = new Stock(
    rows.filter(({ isListed }) => isListed),
    exactKey,
  );
  const counted = new Stock(
    rows.filter(({ isListed }) => !isListed),
    foldedKey,
  );
  const isInGap = ({ sentMs, receivedMs }: ReceivedPacket) =>
    gaps.some(
      ({ fromMs, toMs }) => receivedMs >= Math.floor(fromMs) && sentMs <= (toMs ?? sentMs) + readDelayMsMax,
    );
  sum.received += received.length;
  for (const packet of received) {
    if (listed.take(packet)) sum.listed += 1;
    else if (counted.take(packet)) sum.counted += 1;
    else if (isInGap(packet)) sum.inGaps += 1;
    else report(`missing: ${exactKey(packet)}, received at ${packet.receivedMs}`);
  }
  // What remains must stand for a request without a reply, or for a packet that was sent as the connection ended.
  const unanswered = [...connection.unanswered];
  const lastMs = received.at(-1)?.receivedMs ?? 0;
  for (const row of [...listed.left(), ...counted.left()]) {
    const index = unanswered.findIndex(
      (it) => it.operation === row.operation && (!row.isListed || it.xid === (row.xid ?? null)),
    );
    if (index >= 0) unanswered.splice(index, 1);
    else if (row.operation !== 'notification' || row.untilMs < lastMs)
      report(`not received, or recorded twice: row ${row.id}, ${exactKey(row)}`);
  }
}

type Keyed = Pick<ReceivedPacket, 'operation' | 'path' | 'watch' | 'result'> & {
  readonly xid?: number | null | undefined;
  readonly parts?: SentRequest['parts'] | undefined;
};

function exactKey({ xid, operation, path, watch, result, parts = [] }: Keyed): string {
  const partKeys = parts.flatMap((part) => [part.operation, part.path]);
  return [xid ?? '-', operation, path, watch, result, ...partKeys].join(' ');
}

/** A counted row has `*` in place of the numbers in which its paths differ. */
const foldedKey = ({ operation, path, watch, result }: Keyed): string =>
  [operation, path?.replace(/[\d*]+/g, '*'), watch, result].join(' ');

/** The rows that no packet has claimed yet. A counted row can be claimed `count` times. */
class Stock {
  readonly #byKey = new Map<string, RequestRow[]>();
  readonly #keyOf: (item: Keyed) => string;

  constructor(rows: readonly RequestRow[], keyOf: (item: Keyed) => string) {
    this.#keyOf = keyOf;
    for (const row of rows.toReversed()) {
      const equal = this.#byKey.get(keyOf(row)) ?? [];
      for (let copy = 0; copy < row.count; copy += 1) equal.push(row);
      this.#byKey.set(keyOf(row), equal);
    }
  }

  take(packet: ReceivedPacket): boolean {
    return this.#byKey.get(this.#keyOf(packet))?.pop() !== undefined;
  }

  left(): readonly RequestRow[] {
    return [...this.#byKey.values()].flat();
  }
}
