/** History builders for the workload checker tests. */
import type { HistoryEvent, Value } from '../../history.ts';
import { type Operation, pairOperations } from '../../history-operations.ts';
import { encodeWorkloadValue } from '../values.ts';

type Outcome = 'ok' | 'fail' | 'info';

/** Sequential operations, one per millisecond, with zxids counting from 1. */
export class ScriptedHistory {
  readonly events: HistoryEvent[] = [];
  #zxid = 0;
  #timeMs = 0;

  create(key: string, serial: string, outcome: Outcome = 'ok'): this {
    return this.#add({ f: 'create', key, value: { data: serial } }, outcome);
  }

  set(key: string, serial: string, outcome: Outcome = 'ok'): this {
    return this.#add({ f: 'setData', key, value: { data: serial, version: -1 } }, outcome);
  }

  remove(key: string, serial: string, outcome: Outcome = 'ok'): this {
    return this.#add({ f: 'delete', key, value: { serial, version: -1 } }, outcome);
  }

  read(key: string, serial: string | null): this {
    const value = serial === null ? { error: 'noNode' } : { data: serial };
    return this.#add({ f: 'getData', key, value: null }, 'ok', value);
  }

  /** Starts the next term. */
  elect(): this {
    this.#zxid = (Math.floor(this.#zxid / 2 ** 32) + 1) * 2 ** 32;
    return this;
  }

  get operations(): readonly Operation[] {
    const paired = pairOperations(this.events);
    if (!paired.ok) throw new Error(paired.error.message);
    return paired.value.operations;
  }

  #add(call: Pick<HistoryEvent, 'f' | 'key' | 'value'>, type: Outcome, response: Value = {}): this {
    this.#zxid += 1;
    this.#timeMs += 1;
    const process = 'client/1';
    const value = type === 'ok' ? { ...(response as object), zxid: this.#zxid } : null;
    this.events.push({ process, type: 'invoke', ...call, timeMs: this.#timeMs });
    this.events.push({ process, type, f: call.f, key: call.key, value, timeMs: this.#timeMs + 0.5 });
    return this;
  }
}

/** Builds a member's final state from a map of paths to serials. */
export function finalState(serials: Readonly<Record<string, string>>, zxid = Number.MAX_SAFE_INTEGER) {
  return Object.entries(serials).map(([path, serial]) => {
    return { path, data: encodeWorkloadValue(serial, {}), owner: 0, zxid };
  });
}
