/** Keeps the requests that the members report: their rows, their counts, and the times for which they are missing. */

import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import type { RequestGap } from '#api/traffic/requests.ts';
import { isEventOperation, isFailure, isWriteOperation } from '#base/request-kinds.ts';
import { type Exchange, eventExchange } from '#engine/observation/exchange.ts';
import type { RequestOrigin } from '#engine/observation/traffic-report.ts';
import { recordPeriodMsMax, type TrafficReport } from '#engine/observation/traffic-report.ts';
import { requestsMessages as messages } from '#i18n/messages/requests.en.ts';
import type { ClientSource } from './client-source.ts';
import type { Client, ObservedSession } from './observed-client.ts';
import { RequestCounts } from './request-counts.ts';
import { isTally, RequestRows, type Row, type RowOrigin, tallyOfRow } from './request-rows.ts';
import { WriteStages } from './write-stages.ts';

const gapsMax = 200;
/** An idle member reports more often than this. */
const silentMs = 2_000;
/** The wall clock is read in whole milliseconds, so a smaller change of the offset would only disturb the order. */
const clockStepMs = 20;
/** An unobserved session is noticed at most this long after it has begun. */
const noticedWithinMs = 6_000;

export class RequestLog {
  readonly rows = new RequestRows((row) =>
    this.countsOf(row.origin.client.current).dropped.add(tallyOfRow(row)),
  );
  readonly stages = new WriteStages(() =>
    this.rows.all.flatMap(
      ({ entry }) => (isWriteOperation(entry.operation) && !isTally(entry) && entry.zxid) || [],
    ),
  );
  /** The requests of all clients but the console's, by operation, and their failures by result. They never decrease. */
  readonly totals = { byOperation: new Map<string, number>(), byError: new Map<string, number>() };
  readonly #source: Pick<ClientSource, 'nowMs' | 'monotonicMs'>;
  readonly #clientOf: (origin: RequestOrigin) => Client;
  readonly #counts = new Map<Client, RequestCounts>();
  #gaps: readonly RequestGap[] = [];
  #view: EnsembleView | null = null;
  /** The time up to which each member has reported its requests, and whether that report was its last. */
  readonly #reported = new Map<number, { readonly atMs: number; readonly isLast: boolean }>();
  /** When each member has last reported its status. */
  readonly #heardAtMs = new Map<number, number>();
  #clockOffsetMs = Number.POSITIVE_INFINITY;

  constructor(
    source: Pick<ClientSource, 'nowMs' | 'monotonicMs'>,
    clientOf: (origin: RequestOrigin) => Client,
  ) {
    this.#source = source;
    this.#clientOf = clientOf;
  }

  get gaps(): readonly RequestGap[] {
    const nowMs = this.#source.nowMs();
    const silent = (this.#view?.engine === 'zookeeper' ? [] : (this.#view?.members ?? [])).flatMap(
      ({ id: member, process, reportedAtMs }): RequestGap | [] =>
        'pid' in process && reportedAtMs !== null && nowMs - reportedAtMs > silentMs
          ? {
              kind: 'memberUnresponsive',
              member,
              fromMs: this.#completeUntilMs(member),
              toMs: null,
              text: messages.memberUnresponsive({ member }),
            }
          : [],
    );
    return [...this.#gaps, ...silent];
  }

  countsOf(client: Client): RequestCounts {
    const counts = this.#counts.get(client) ?? new RequestCounts();
    this.#counts.set(client, counts);
    return counts;
  }

  merge(client: Client, successor: Client): void {
    const counts = this.#counts.get(client);
    if (counts !== undefined) this.countsOf(successor).merge(counts);
    this.#counts.delete(client);
  }

  add({ member, atMs, record }: TrafficReport): void {
    if (record === undefined) return;
    this.#reported.set(member, { atMs, isLast: record.isLast });
    const clockOffsetMs = this.#readClockOffset();
    for (const report of record.requests) {
      const { session, address, listed, counted, pings } = report;
      const origin = { client: this.#clientOf(report), session, address, member, clockOffsetMs };
      this.countsOf(origin.client).pings += pings;
      for (const entry of listed) this.#addRow(origin, entry);
      for (const entry of counted) this.#addRow(origin, entry);
    }
    this.stages.add(member, record.stamps);
  }

  /** A session that its client has closed has the row of that request. */
  sessionEnded(session: ObservedSession): void {
    const { end } = session;
    if (end === null || end.kind === 'closed') return;
    const reason = session.hasQuit ? 'programExited' : end.kind === 'invalidated' ? end.kind : null;
    const entry: Exchange = {
      ...eventExchange('expireSession', 'sessionExpired', end.atMs),
      ...(reason && { reason }),
    };
    this.#addRow(originOf(session), entry);
  }

  /** `connected` are the sessions whose connections the member has not reported as closed. */
  memberExited(
    member: number,
    { atMs, connected }: { readonly atMs: number; readonly connected: readonly ObservedSession[] },
  ): void {
    // The proxy of a ZooKeeper server outlives it.
    if (this.#view?.engine === 'zookeeper') return;
    if (this.#reported.get(member)?.isLast !== true && this.#heardAtMs.has(member)) {
      const range = { fromMs: Math.min(atMs, this.#completeUntilMs(member)), toMs: this.#source.nowMs() };
      this.#addGap({ kind: 'memberExited', member, ...range, text: messages.memberExited({ member }) });
    }
    this.#reported.delete(member);
    this.#heardAtMs.delete(member);
    for (const session of connected)
      this.#addRow(originOf(session), {
        ...eventExchange('disconnect', 'dropped', atMs),
        reason: 'memberExited',
      });
  }

  /** `unobserved` is the number of sessions that bypass the proxies. */
  update(view: EnsembleView, unobserved: number): void {
    this.#view = view;
    for (const { id, process, reportedAtMs } of view.members)
      if ('pid' in process && process.kind !== 'starting' && reportedAtMs !== null)
        this.#heardAtMs.set(id, reportedAtMs);
      else if (process.kind === 'starting')
        this.#heardAtMs.set(id, this.#heardAtMs.get(id) ?? this.#source.nowMs());
    const open = this.#gaps.find(({ toMs }) => toMs === null);
    const nowMs = this.#source.nowMs();
    if (open === undefined && unobserved > 0)
      this.#addGap({
        kind: 'unobserved',
        member: null,
        fromMs: nowMs - noticedWithinMs,
        toMs: null,
        text: messages.unobserved,
      });
    else if (open !== undefined && unobserved === 0)
      this.#gaps = this.#gaps.map((gap) => (gap === open ? { ...gap, toMs: nowMs } : gap));
  }

  #completeUntilMs(member: number): number {
    // A member without requests sends no record. The margin allows for a status report that was read late.
    const impliedMs = (this.#heardAtMs.get(member) ?? 0) - 3 * recordPeriodMsMax;
    return Math.max(this.#reported.get(member)?.atMs ?? 0, impliedMs);
  }

  #addGap(gap: RequestGap): void {
    this.#gaps = [...this.#gaps, gap].slice(-gapsMax);
  }

  #addRow(origin: RowOrigin, entry: Row['entry']): void {
    const tally = tallyOfRow(this.rows.add(origin, entry));
    this.countsOf(origin.client).add(tally);
    const { operation, result, count } = tally;
    if (origin.client.role === 'console' || isEventOperation(operation)) return;
    const { byOperation, byError } = this.totals;
    byOperation.set(operation, (byOperation.get(operation) ?? 0) + count);
    if (isFailure(result)) byError.set(result, (byError.get(result) ?? 0) + count);
  }

  #readClockOffset(): number {
    const offsetMs = this.#source.nowMs() + 0.5 - this.#source.monotonicMs();
    if (Math.abs(offsetMs - this.#clockOffsetMs) > clockStepMs) this.#clockOffsetMs = offsetMs;
    return this.#clockOffsetMs;
  }
}

function originOf({ id, client, member, connection }: ObservedSession): RowOrigin {
  return { client: client.current, session: id, address: connection.address, member, clockOffsetMs: 0 };
}
