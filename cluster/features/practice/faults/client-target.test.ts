import { expect, it } from 'vitest';
import { ok } from '#base/result.ts';
import { findClients } from './client-target.ts';
import type { FaultContext } from './fault-context.ts';

it('waits for the report of a session that has just opened', async () => {
  const observed = new Map<string, object>();
  async function request() {
    setTimeout(() => observed.set('7', { id: '7', name: 'orders-1', role: 'application' }), 30);
    return ok({ kind: 'queryResult', result: { kind: 'showSession', session: { ephemerals: 1 } } });
  }
  const context = {
    drill: null,
    view: () => ({ leader: 1, members: [{ id: 1, process: { kind: 'up' } }] }),
    memberProcesses: { get: () => ({ request }) },
    sessions: () => observed,
  } as unknown as FaultContext;
  const fault = { kind: 'client', mode: 'expire', path: '/' } as const;
  expect(await findClients(context, { fault, target: '0x7' })).toEqual(
    ok([{ session: '7', name: 'orders-1', ephemerals: 1 }]),
  );
});
