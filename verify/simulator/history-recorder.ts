/** Records client operations as a history for the linearizability checker. */

import type { WriteRequest } from '#engine/store/requests.ts';
import type { HistoryEvent, Value } from '#features/shared/checkers/history.ts';
import type { WritePosition } from '#features/shared/checkers/linearizability/known-order.ts';
import { type CommittedWrite, commitOrder } from './commit-order.ts';
import type { Scheduler } from './scheduler.ts';

/** Operations invoked after this limit are not recorded or checked. */
const eventsMax = 40_000;

export interface OpenOperation {
  readonly process: string;
  readonly f: string;
  readonly key: string;
}

export class HistoryRecorder {
  readonly #scheduler: Scheduler;
  readonly #events: HistoryEvent[] = [];
  readonly #commits: CommittedWrite[] = [];
  readonly #busy = new Set<string>();

  constructor(scheduler: Scheduler) {
    this.#scheduler = scheduler;
  }

  get events(): readonly HistoryEvent[] {
    return this.#events;
  }

  /** Call in log order for each write that changed the store. */
  committed(request: WriteRequest): void {
    this.#commits.push({ request, at: this.#events.length });
  }

  writeOrder(): WritePosition {
    return commitOrder(this.#events, this.#commits);
  }

  /** Returns null if the history is full. */
  invoke(
    client: string,
    operation: { readonly f: string; readonly key: string; readonly value: Value },
  ): OpenOperation | null {
    if (this.#events.length >= eventsMax) return null;
    let slot = 1;
    while (this.#busy.has(`${client}.${slot}`)) slot += 1;
    const open = { process: `${client}.${slot}`, f: operation.f, key: operation.key };
    this.#busy.add(open.process);
    this.#record(open, 'invoke', operation.value);
    return open;
  }

  ok(open: OpenOperation, value: Value): void {
    this.#complete(open, 'ok', value);
  }

  /** The operation definitely had no effect. */
  failed(open: OpenOperation): void {
    this.#complete(open, 'fail', null);
  }

  /** The operation may have taken effect, or may still do so. */
  unknown(open: OpenOperation): void {
    this.#complete(open, 'info', null);
  }

  #complete(open: OpenOperation, type: HistoryEvent['type'], value: Value): void {
    this.#busy.delete(open.process);
    this.#record(open, type, value);
  }

  #record({ process, f, key }: OpenOperation, type: HistoryEvent['type'], value: Value): void {
    this.#events.push({ process, type, f, key, value, timeMs: this.#scheduler.nowMs });
  }
}
