import { expect, it } from 'vitest';
import { remoteHealth, transactionsBehind } from './remote-health.ts';
import { sampleRemote } from './testing/samples.ts';

const { servers, session } = sampleRemote();
const [leader, dead] = servers;

it('derives the health level from server and session states', () => {
  expect(remoteHealth({ servers, session })).toEqual({ level: 'degraded', serving: 1, total: 2 });
  expect(remoteHealth({ servers: servers.slice(1), session }).level).toBe('noQuorum');
  const refused = { kind: 'connecting', words: 'wrong password' } as const;
  expect(remoteHealth({ servers, session: refused }).level).toBe('noSession');
  const unpolled = servers.map((server) => ({ ...server, state: { kind: 'unknown' as const } }));
  expect(remoteHealth({ servers: unpolled, session }).level).toBe('unknown');
});

it('compares zxids only within the same epoch', () => {
  if (leader?.state.kind !== 'answered' || dead === undefined) throw new Error('Unexpected sample data');
  const lagging = { ...leader, state: { ...leader.state, zxid: '0x100000002' } };
  const older = { ...leader, state: { ...leader.state, zxid: '0x0ffffffff' } };
  expect(transactionsBehind(lagging, [leader, lagging])).toBe(10);
  expect(transactionsBehind(older, [leader, older])).toBeNull();
  expect(transactionsBehind(dead, servers)).toBeNull();
});
