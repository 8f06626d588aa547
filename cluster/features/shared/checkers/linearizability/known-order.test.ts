// @module-tag slow-file
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { HistoryEvent, Value } from '../history.ts';
import { transactionOrder } from '../transaction-order.ts';
import { checkLinearizable } from './checker.ts';

const names = ['create', 'setData', 'delete', 'getData'] as const;

/** `early` and `late` are the offsets of the call and return from the time the operation takes effect. */
const action = fc.record({
  f: fc.constantFrom(...names),
  early: fc.integer({ min: 0, max: 30 }),
  late: fc.integer({ min: 0, max: 30 }),
  answered: fc.integer({ min: 0, max: 5 }).map((chance) => chance > 0),
});

/** Executes the actions sequentially and returns the history. A read at `corruptIndex` gets a wrong result. */
function recordHistory(
  actions: readonly (typeof action extends fc.Arbitrary<infer Action> ? Action : never)[],
  corruptIndex: number,
) {
  let znode = null as { readonly data: string; readonly version: number } | null;
  const timed: { readonly at: number; readonly event: HistoryEvent }[] = [];
  for (const [number, { f, early, late, answered }] of actions.entries()) {
    const data = `d${number}`;
    const before = znode;
    const errorCode =
      f === 'create' ? (before === null ? null : 'nodeExists') : before === null ? 'noNode' : null;
    if (errorCode === null && f === 'create') znode = { data, version: 0 };
    if (errorCode === null && f === 'setData') znode = { data, version: (before?.version ?? 0) + 1 };
    if (errorCode === null && f === 'delete') znode = null;
    const seen = f === 'getData' && number === corruptIndex ? { data: 'd0', version: 7 } : znode;
    const value: Value = errorCode !== null ? { error: errorCode } : { ...seen, zxid: number + 1 };
    const call = { process: number, f, key: null, timeMs: null };
    timed.push({ at: number * 10 - early, event: { ...call, type: 'invoke', value: { data, version: -1 } } });
    const end = answered ? { type: 'ok' as const, value } : { type: 'info' as const, value: null };
    timed.push({ at: number * 10 + 1 + late, event: { ...call, ...end } });
  }
  return timed.sort((a, b) => a.at - b.at).map(({ event }) => event);
}

function check(events: readonly HistoryEvent[], order: 'known' | 'unknown') {
  const result = checkLinearizable(events, {
    model: 'znode',
    monotonicMs: () => 0,
    ...(order === 'known' ? { placeOf: transactionOrder(events) } : {}),
  });
  if (!result.ok) throw new Error(result.error.message);
  return result.value;
}

describe('history with a known write order', () => {
  it('gets the same verdict as without the order', () => {
    fc.assert(
      fc.property(
        fc.array(action, { maxLength: 12 }),
        fc.integer({ min: 0, max: 20 }),
        (actions, corruptIndex) => {
          const events = recordHistory(actions, corruptIndex);
          expect(check(events, 'known').verdict).toBe(check(events, 'unknown').verdict);
        },
      ),
    );
  });

  it('needs no search if all operations completed, even at high concurrency', () => {
    const actions = Array.from({ length: 600 }, (_, at) => {
      return {
        f: names[at % 7 === 0 ? 0 : at % 5 === 0 ? 2 : at % 2 === 0 ? 1 : 3],
        early: 900,
        late: 900,
        answered: true,
      };
    });
    expect(check(recordHistory(actions, -1), 'known')).toMatchObject({ verdict: 'ok', cost: 0 });
  });
});
