/** Derives the write order from `zxid` in write responses and `written` (the mzxid) in read responses. */
import { type HistoryEvent, isObject, numberField, type Value } from './history.ts';
import type { WritePosition } from './linearizability/known-order.ts';

/** A write without a response is located by a read of its value, so values must be unique. */
export function transactionOrder(events: readonly HistoryEvent[]): WritePosition {
  const seen = new Map<Value, number>();
  for (const { type, f, value } of events) {
    const written = type === 'ok' && f === 'getData' ? numberField(value, 'written') : 0;
    if (written > 0 && isObject(value)) seen.set(value['data'] ?? null, written);
  }
  return ({ outcome, input, output }) => {
    if (outcome === 'ok') return numberField(output, 'zxid') || null;
    return isObject(input) ? (seen.get(input['data'] ?? null) ?? null) : null;
  };
}
