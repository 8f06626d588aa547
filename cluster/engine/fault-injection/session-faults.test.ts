import { expect, it } from 'vitest';
import { FaultySessions, type ReplyGate } from './session-faults.ts';

function connect(sessions: FaultySessions, sessionId: string | null, isApplication = true) {
  const state = { isDisconnected: false };
  const ignore = () => undefined;
  const reader = {
    sessionId,
    isApplication,
    gate: null as ReplyGate | null,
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
  const withheld = (path: string) =>
    clients.map(({ reader }) => reader.gate?.withholds({ answered: null, writtenPaths: ['/other', path] }));
  expect(['/app/a', '/apple'].map(withheld)).toEqual([
    [undefined, true],
    [undefined, false],
  ]);
  expect(clients.map(({ reader, received }) => [reader.gate?.isTraced, received()])).toEqual([
    [undefined, 2],
    [false, 2],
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
  [null, [], [true, true, undefined]],
  [['2'], [], [false, true, undefined]],
  [null, ['2'], [true, false, undefined]],
])('lets the sessions %j, except %j, lose the reply to a kind of request', (targets, exempt, expected) => {
  const sessions = new FaultySessions();
  const clients = [connect(sessions, '1'), connect(sessions, '2'), connect(sessions, '3', false)];
  const lostReply = { kind: 'delete', sessions: targets, exempt };
  sessions.setFaults({ sessions: [], applications: { holdsNewSessions: false, lostReply } });
  const withheld = (kind: string | null) =>
    clients.map(({ reader }) =>
      reader.gate?.withholds({ answered: kind === null ? null : { kind, path: '/a' }, writtenPaths: ['/a'] }),
    );
  expect(withheld('delete')).toEqual(expected);
  expect([...withheld('create'), ...withheld(null)]).not.toContain(true);
  expect(clients.map(({ reader }) => reader.gate?.isTraced)).toEqual([true, true, undefined]);
});

it('spares the requests in the places that the fault excepts, whatever their numbers', () => {
  const sessions = new FaultySessions();
  const { reader } = connect(sessions, '1');
  const lostReply = { kind: 'delete', sessions: null, exempt: [], except: ['/jobs-*/**', '/a/w*'] };
  sessions.setFaults({ sessions: [], applications: { holdsNewSessions: false, lostReply } });
  const paths = ['/jobs-7/x', '/a/w12', '/a/leader', '/jobs-7'];
  const isLost = (path: string) =>
    reader.gate?.withholds({ answered: { kind: 'delete', path }, writtenPaths: [] });
  expect(paths.filter(isLost)).toEqual(['/a/leader', '/jobs-7']);
});
