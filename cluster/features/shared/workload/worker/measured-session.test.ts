// @module-tag slow-file
import { expect, it } from 'vitest';
import { MeasuredSession, type SessionOptions } from './measured-session.ts';

it.each([
  { readBarrier: 'sync', end: { kind: 'expired' }, notes: ['ended'] },
  { readBarrier: 'sync', end: { kind: 'closed', ended: true }, notes: ['ended'] },
  { readBarrier: 'transaction', end: { kind: 'closed', ended: true }, notes: ['ended'] },
  { readBarrier: 'transaction', end: { kind: 'expired' }, notes: [] },
])('records $notes for a session that is $end.kind, with the barrier $readBarrier', (example) => {
  const listeners: ((state: object) => void)[] = [];
  const notes: string[] = [];
  const client = {
    exactSessionId: 7n,
    onState: (listener: (state: object) => void) => listeners.push(listener),
  };
  const history = { note: (_: string, { observed }: { observed: { f: string } }) => notes.push(observed.f) };
  const options = {
    request: {},
    history,
    meter: { sessionExpired: () => undefined },
    connect: () => client,
    readBarrier: example.readBarrier,
  };
  new MeasuredSession(options as unknown as SessionOptions);
  for (const state of [{ kind: 'connected' }, example.end]) for (const listener of listeners) listener(state);
  expect(notes).toEqual(example.notes);
});
