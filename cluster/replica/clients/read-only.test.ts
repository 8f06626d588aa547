import { describe, expect, it } from 'vitest';
import { defaultSettings } from '../../api/settings.ts';
import type { MemberId } from '../../base/ids.ts';
import { encodeUtf8 } from '../../base/utf8.ts';
import { create, setData } from '../../zk/testing/log.ts';
import { VirtualEnsemble } from '../testing/virtual-ensemble.ts';

const read = { kind: 'getData', path: '/x', watch: true } as const;

/** Connects a client to a follower, then isolates the follower for longer than the grace period. */
function cutOff(readOnlyMode: 'on' | 'off' = 'on') {
  const clients = { ...defaultSettings.clients, readOnlyMode };
  const ensemble = new VirtualEnsemble(3, { clients });
  const { follower } = ensemble;
  const before = ensemble.openSession(follower, { timeoutMs: 40_000 });
  before.ask(create('/x', { data: 'old' }));
  ensemble.run(200);
  const mend = ensemble.isolate(follower);
  ensemble.run(5_000);
  return { ensemble, follower, before, mend };
}

function told(
  ensemble: VirtualEnsemble,
  { member, word }: { readonly member: MemberId; readonly word: string },
) {
  const client = ensemble.client(member);
  client.send(encodeUtf8(word));
  client.readAll();
  return client.text;
}

describe('a member without a quorum', () => {
  it('serves reads to read-only clients and rejects writes and sync', () => {
    const { ensemble, follower } = cutOff();
    const client = ensemble.openSession(follower, { readOnly: true });
    expect(client.welcome).toMatchObject({ readOnly: true, timeoutMs: 10_000 });
    client.ask(
      read,
      setData('/x', 'new'),
      { kind: 'sync', path: '/' },
      { kind: 'ping' },
      { kind: 'closeSession' },
    );
    expect(client.outcomes).toEqual(['data', 'notReadOnly', 'notReadOnly', 'empty', 'empty']);
  });

  it('rejects read-write clients, and all clients if read-only mode is off', () => {
    const { ensemble, follower } = cutOff();
    const writer = ensemble.client(follower);
    writer.connect({});
    const off = cutOff('off');
    const reader = off.ensemble.client(off.follower);
    reader.connect({ readOnly: true });
    expect([writer, reader].map(({ closed, welcome }) => ({ closed, welcome }))).toEqual([
      { closed: true, welcome: null },
      { closed: true, welcome: null },
    ]);
  });

  it('resumes a known session and rejects one it cannot validate', () => {
    const { ensemble, follower, before } = cutOff();
    expect(before.closed).toBe(true);
    const back = ensemble.openSession(follower, { readOnly: true, session: before.session });
    expect(back.session).toEqual(before.session);
    const forged = { ...before.session, password: new Uint8Array(16) };
    const thief = ensemble.client(follower);
    thief.connect({ readOnly: true, session: forged });
    expect({ closed: thief.closed, welcome: thief.welcome }).toEqual({ closed: true, welcome: null });
  });

  it('disconnects read-only clients when quorum returns, and only global sessions resume', () => {
    const { ensemble, follower, before, mend } = cutOff();
    const back = ensemble.openSession(follower, { readOnly: true, session: before.session });
    const local = ensemble.openSession(follower, { readOnly: true });
    mend();
    ensemble.until('both clients are disconnected', () => back.closed && local.closed);
    const again = ensemble.openSession(follower, { readOnly: true, session: before.session });
    expect(again.welcome).toMatchObject({ readOnly: false, session: before.session });
    again.ask(setData('/x', 'new'));
    ensemble.run(200);
    expect(again.outcomes).toEqual(['stat']);
    expect(ensemble.openSession(follower, { session: local.session }).welcome?.timeoutMs).toBe(0);
  });

  it('reports read-only mode in isro and srvr', () => {
    const { ensemble, follower, mend } = cutOff();
    expect(told(ensemble, { member: follower, word: 'isro' })).toBe('ro');
    expect(told(ensemble, { member: follower, word: 'srvr' })).toContain('Mode: read-only\n');
    expect(told(ensemble, { member: ensemble.leader, word: 'isro' })).toBe('rw');
    mend();
    ensemble.run(2_000);
    expect(told(ensemble, { member: follower, word: 'isro' })).toBe('rw');
  });
});
