// @module-tag slow-file
import { describe, expect, it } from 'vitest';
import type { EventType, HistoryEvent, Value } from './history.ts';
import { pairOperations } from './history-operations.ts';

const event = (process: number, type: EventType, f: string, value: Value = null): HistoryEvent => {
  return { process, type, f, key: null, value, timeMs: null };
};

function pair(...events: readonly HistoryEvent[]) {
  const paired = pairOperations(events);
  if (!paired.ok) throw new Error(`${paired.error.place}: ${paired.error.message}`);
  return paired.value;
}

describe('pairOperations', () => {
  it('pairs an invocation with its completion and result', () => {
    const { operations } = pair(event(0, 'invoke', 'read'), event(0, 'ok', 'read', 4));
    expect(operations).toMatchObject([{ outcome: 'ok', output: 4, calledAt: 0, returnedAt: 1 }]);
  });

  it('drops and counts failed operations', () => {
    expect(pair(event(0, 'invoke', 'write', 1), event(0, 'fail', 'write', 1))).toEqual({
      operations: [],
      failed: 1,
    });
  });

  it('leaves an operation open after info or without a completion', () => {
    const { operations } = pair(
      event(0, 'invoke', 'write', 1),
      event(1, 'invoke', 'write', 2),
      event(0, 'info', 'write', 1),
    );
    expect(operations.map(({ outcome, returnedAt }) => [outcome, returnedAt])).toEqual([
      ['unknown', Number.POSITIVE_INFINITY],
      ['unknown', Number.POSITIVE_INFINITY],
    ]);
  });

  it('allows a process to continue after info', () => {
    const { operations } = pair(
      event(0, 'invoke', 'write', 1),
      event(0, 'info', 'write', 1),
      event(0, 'invoke', 'read'),
      event(0, 'ok', 'read', 1),
    );
    expect(operations.map(({ f, outcome }) => [f, outcome])).toEqual([
      ['write', 'unknown'],
      ['read', 'ok'],
    ]);
  });

  it('takes a missing input from the completion', () => {
    const { operations } = pair(event(0, 'invoke', 'write'), event(0, 'ok', 'write', 5));
    expect(operations[0]?.input).toBe(5);
  });

  it('ignores info from a process with no open operation', () => {
    expect(pair(event(3, 'info', 'reconnect')).operations).toEqual([]);
  });

  it.each([
    [
      'overlapping invocations by one process',
      [event(0, 'invoke', 'read'), event(0, 'invoke', 'write', 1)],
      "event 2: process 0 invokes write 1 while its read null (event 1) is open; expected that operation's ok, fail or info first.",
    ],
    [
      'a completion without an invocation',
      [event(0, 'ok', 'read', 1)],
      'event 1: ok of read 1 by process 0, which has no operation open; expected a preceding invoke (info also completes an operation).',
    ],
    [
      'a mismatched completion',
      [event(0, 'invoke', 'read'), event(0, 'ok', 'write', 1)],
      'event 2: process 0 completes write 1, but its open operation is read null (event 1).',
    ],
  ])('rejects %s', (_, events, message) => {
    expect(() => pair(...events)).toThrow(message);
  });
});
