import { expect, it } from 'vitest';
import { FaultySessions } from './session-faults.ts';

function connect(sessions: FaultySessions, sessionId: string | null, isApplication = true) {
  const state = { isDisconnected: false };
  const ignore = () => undefined;
  const reader = {
    sessionId,
    isApplication,
    isTraced: false,
    losesReplyIn: null as string | null,
    losesReplyTo: null as string | null,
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
  sessions.setFaults({ sessions: [{ session: '1', losesReplyIn: null }], applications: null });
  expect(clients.map(({ received }) => received())).toEqual([0, 2]);
  sessions.setFaults({ sessions: [], applications: null });
  expect(clients.map(({ state }) => state.isDisconnected)).toEqual([true, false]);
});

it('lets only the session of the fault lose a reply, and delivers everything until then', () => {
  const sessions = new FaultySessions();
  const clients = ['1', '2'].map((id) => connect(sessions, id));
  sessions.setFaults({ sessions: [{ session: '2', losesReplyIn: '/app' }], applications: null });
  expect(clients.map(({ reader, received }) => [reader.losesReplyIn, received()])).toEqual([
    [null, 2],
    ['/app', 2],
  ]);
});

it('holds back only the new sessions of applications, and closes their connections afterwards', () => {
  const sessions = new FaultySessions();
  const clients = [connect(sessions, null), connect(sessions, '1'), connect(sessions, null, false)];
  sessions.setFaults({ sessions: [], applications: { holdsNewSessions: true, lostReply: null } });
  expect(clients.map(({ received }) => received())).toEqual([0, 2, 2]);
  sessions.setFaults({ sessions: [], applications: { holdsNewSessions: false, lostReply: null } });
  expect(clients.map(({ state }) => state.isDisconnected)).toEqual([true, false, false]);
});

it.each([
  [null, ['delete', 'delete', null]],
  [['2'], [null, 'delete', null]],
])('lets the applications with the sessions %j lose the reply to a kind of request', (targets, kinds) => {
  const sessions = new FaultySessions();
  const clients = [connect(sessions, '1'), connect(sessions, '2'), connect(sessions, '3', false)];
  const lostReply = { kind: 'delete', sessions: targets };
  sessions.setFaults({ sessions: [], applications: { holdsNewSessions: false, lostReply } });
  expect(clients.map(({ reader }) => reader.losesReplyTo)).toEqual(kinds);
});
