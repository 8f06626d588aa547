import { expect, it } from 'vitest';
import { FaultySessions } from './session-faults.ts';

function connect(sessions: FaultySessions, sessionId: string) {
  const state = { isDisconnected: false };
  const ignore = () => undefined;
  const reader = {
    sessionId,
    losesReplyIn: null as string | null,
    fromClient: ignore,
    toClient: ({ length }: Uint8Array) => length,
    closed: ignore,
  };
  const filter = sessions.filter(reader, () => {
    state.isDisconnected = true;
  });
  return { state, reader, received: () => filter.toClient(Uint8Array.of(1, 2)).length };
}

it('cuts off only the session of the fault, and closes only its connection afterwards', () => {
  const sessions = new FaultySessions();
  const clients = ['1', '2'].map((id) => connect(sessions, id));
  sessions.setFaults([{ session: '1', losesReplyIn: null }]);
  expect(clients.map(({ received }) => received())).toEqual([0, 2]);
  sessions.setFaults([]);
  expect(clients.map(({ state }) => state.isDisconnected)).toEqual([true, false]);
});

it('lets only the session of the fault lose a reply, and delivers everything until then', () => {
  const sessions = new FaultySessions();
  const clients = ['1', '2'].map((id) => connect(sessions, id));
  sessions.setFaults([{ session: '2', losesReplyIn: '/app' }]);
  expect(clients.map(({ reader, received }) => [reader.losesReplyIn, received()])).toEqual([
    [null, 2],
    ['/app', 2],
  ]);
});
