import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { HistoryEvent, Value } from '../history.ts';
import { transactionOrder } from '../transaction-order.ts';
import { judgeHistory } from './judge.ts';

const names = ['create', 'setData', 'delete', 'getData'] as const;

/** `early` and `late` are the offsets of the call and return from the time the operation takes effect. */
const act = fc.record({
  f: fc.constantFrom(...names),
  early: fc.integer({ min: 0, max: 30 }),
  late: fc.integer({ min: 0, max: 30 }),
  answered: fc.integer({ min: 0, max: 5 }).map((chance) => chance > 0),
});

/** Executes the actions sequentially and returns the history. A read at `corruptIndex` gets a wrong result. */
function recorded(acts: readonly (typeof act extends fc.Arbitrary<infer Act> ? Act : never)[], lie: number) {
  let znode = null as { readonly data: string; readonly version: number } | null;
  const timed: { readonly at: number; readonly event: HistoryEvent }[] = [];
  for (const [number, { f, early, late, answered }] of acts.entries()) {
    const data = `d${number}`;
    const before = znode;
    const refusal =
      f === 'create' ? (before === null ? null : 'nodeExists') : before === null ? 'noNode' : null;
    if (refusal === null && f === 'create') znode = { data, version: 0 };
    if (refusal === null && f === 'setData') znode = { data, version: (before?.version ?? 0) + 1 };
    if (refusal === null && f === 'delete') znode = null;
    const seen = f === 'getData' && number === lie ? { data: 'd0', version: 7 } : znode;
    const value: Value = refusal !== null ? { error: refusal } : { ...seen, zxid: number + 1 };
    const call = { process: number, f, key: null, timeMs: null };
    timed.push({ at: number * 10 - early, event: { ...call, type: 'invoke', value: { data, version: -1 } } });
    const end = answered ? { type: 'ok' as const, value } : { type: 'info' as const, value: null };
    timed.push({ at: number * 10 + 1 + late, event: { ...call, ...end } });
  }
  return timed.sort((a, b) => a.at - b.at).map(({ event }) => event);
}

function judge(events: readonly HistoryEvent[], order: 'known' | 'unknown') {
  const judged = judgeHistory(events, {
    ...{ model: 'znode', monotonicMs: () => 0 },
    ...(order === 'known' ? { placeOf: transactionOrder(events) } : {}),
  });
  if (!judged.ok) throw new Error(judged.error.message);
  return judged.value;
}

describe('history with a known write order', () => {
  it('gets the same verdict as without the order', () => {
    fc.assert(
      fc.property(fc.array(act, { maxLength: 12 }), fc.integer({ min: 0, max: 20 }), (acts, lie) => {
        const events = recorded(acts, lie);
        expect(judge(events, 'known').verdict).toBe(judge(events, 'unknown').verdict);
      }),
    );
  });

  it('needs no search if all operations completed, even at high concurrency', () => {
    const acts = Array.from({ length: 600 }, (_, at) => {
      return {
        f: names[at % 7 === 0 ? 0 : at % 5 === 0 ? 2 : at % 2 === 0 ? 1 : 3],
        early: 900,
        late: 900,
        answered: true,
      };
    });
    expect(judge(recorded(acts, -1), 'known')).toMatchObject({ verdict: 'ok', cost: 0 });
  });
});
