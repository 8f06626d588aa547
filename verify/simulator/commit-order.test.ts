// @module-tag slow-file
import { expect, it } from 'vitest';
import { create, remove } from '#engine/store/testing/log.ts';
import type { HistoryEvent, Value } from '#features/shared/checkers/history.ts';
import { checkLinearizable } from '#features/shared/checkers/linearizability/checker.ts';
import { commitOrder } from './commit-order.ts';

/** Two identical deletes overlap. The first loses its response and is committed last. */
function checkWithFinalRead(read: Value) {
  const rows: readonly (readonly [number, HistoryEvent['type'], string, Value])[] = [
    [1, 'invoke', 'create', { data: 'a' }],
    [1, 'ok', 'create', {}],
    [2, 'invoke', 'delete', { version: -1 }],
    [2, 'info', 'delete', null],
    [1, 'invoke', 'delete', { version: -1 }],
    [1, 'ok', 'delete', {}],
    [1, 'invoke', 'create', { data: 'b' }],
    [1, 'ok', 'create', {}],
    [1, 'invoke', 'getData', null],
    [1, 'ok', 'getData', read],
  ];
  const events = rows.map(([process, type, f, value]) => ({
    process,
    type,
    f,
    value,
    key: '/r',
    timeMs: null,
  }));
  const placeOf = commitOrder(events, [
    { request: create('/r', { data: 'a' }), at: 1 },
    { request: remove('/r'), at: 5 },
    { request: create('/r', { data: 'b' }), at: 7 },
    { request: remove('/r'), at: 8 },
  ]);
  return checkLinearizable(events, { model: 'znode', monotonicMs: () => 0, placeOf });
}

it('proves a history with a lost response linearizable without a search', () => {
  expect(checkWithFinalRead({ error: 'noNode' })).toMatchObject({ value: { verdict: 'ok', cost: 0 } });
});

it('does not hide a stale read', () => {
  expect(checkWithFinalRead({ data: 'a', version: 0 })).toMatchObject({ value: { verdict: 'illegal' } });
});
