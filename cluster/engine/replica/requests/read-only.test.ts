import { describe, expect, it } from 'vitest';
import { defaultSettings } from '#api/ensemble/settings.ts';
import type { MemberId } from '#base/ids.ts';
import { encodeUtf8 } from '#base/utf8.ts';
import { create, setData } from '#engine/store/testing/log.ts';
import { VirtualEnsemble } from '../testing/virtual-ensemble.ts';

const read = { kind: 'getData', path: '/x', watch: true } as const;

/** Connects a client to a follower, then isolates the follower for longer than the grace period. */
function isolateFollower(readOnlyMode: 'on' | 'off' = 'on') {
  const clients = { ...defaultSettings.clients, readOnlyMode };
  const ensemble = new VirtualEnsemble(3, { clients });
  const { follower } = ensemble;
  const before = ensemble.openSession(follower, { timeoutMs: 40_000 });
  before.request(create('/x', { data: 'old' }));
  ensemble.run(200);
  const heal = ensemble.isolate(follower);
  ensemble.run(5_000);
  return { ensemble, follower, before, heal };
}

function sendCommand(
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
    const { ensemble, follower } = isolateFollower();
    const client = ensemble.openSession(follower, { readOnly: true });
    expect(client.connectResponse).toMatchObject({ readOnly: true, timeoutMs: 10_000 });
    client.request(
      read,
      setData('/x', 'new'),
      { kind: 'sync', path: '/' },
      { kind: 'ping' },
      { kind: 'closeSession' },
    );
    expect(client.outcomes).toEqual(['data', 'notReadOnly', 'notReadOnly', 'empty', 'empty']);
  });

  it('rejects read-write clients, and all clients if read-only mode is off', () => {
    const { ensemble, follower } = isolateFollower();
    const writer = ensemble.client(follower);
    writer.connect({});
    const off = isolateFollower('off');
    const reader = off.ensemble.client(off.follower);
    reader.connect({ readOnly: true });
    expect([writer, reader].map(({ closed, connectResponse }) => ({ closed, connectResponse }))).toEqual([
      { closed: true, connectResponse: null },
      { closed: true, connectResponse: null },
    ]);
  });

  it('resumes a known session and rejects one it cannot validate', () => {
    const { ensemble, follower, before } = isolateFollower();
    expect(before.closed).toBe(true);
    const resumed = ensemble.openSession(follower, { readOnly: true, session: before.session });
    expect(resumed.session).toEqual(before.session);
    const forged = { ...before.session, password: new Uint8Array(16) };
    const impostor = ensemble.client(follower);
    impostor.connect({ readOnly: true, session: forged });
    expect({ closed: impostor.closed, connectResponse: impostor.connectResponse }).toEqual({
      closed: true,
      connectResponse: null,
    });
  });

  it('does not resume the session of a lock holder until the quorum is back', () => {
    const ensemble = new VirtualEnsemble(3);
    const { follower } = ensemble;
    const holder = ensemble.openSession(follower, { timeoutMs: 40_000, readOnly: true });
    holder.request(create('/lock', { mode: 'ephemeral' }));
    ensemble.run(200);
    const heal = ensemble.isolate(follower);
    ensemble.run(5_000);
    const again = ensemble.client(follower);
    again.connect({ readOnly: true, session: holder.session });
    expect([holder.closed, again.closed, again.connectResponse]).toEqual([true, true, null]);
    heal();
    ensemble.run(2_000);
    const resumed = ensemble.openSession(follower, { readOnly: true, session: holder.session });
    expect(resumed.connectResponse).toMatchObject({ readOnly: false, session: holder.session });
  });

  it('disconnects read-only clients when quorum returns, and only global sessions resume', () => {
    const { ensemble, follower, before, heal } = isolateFollower();
    const resumed = ensemble.openSession(follower, { readOnly: true, session: before.session });
    const local = ensemble.openSession(follower, { readOnly: true });
    heal();
    ensemble.until('both clients are disconnected', () => resumed.closed && local.closed);
    const again = ensemble.openSession(follower, { readOnly: true, session: before.session });
    expect(again.connectResponse).toMatchObject({ readOnly: false, session: before.session });
    again.request(setData('/x', 'new'));
    ensemble.run(200);
    expect(again.outcomes).toEqual(['stat']);
    expect(ensemble.openSession(follower, { session: local.session }).connectResponse?.timeoutMs).toBe(0);
  });

  it('reports read-only mode in isro and srvr', () => {
    const { ensemble, follower, heal } = isolateFollower();
    expect(sendCommand(ensemble, { member: follower, word: 'isro' })).toBe('ro');
    expect(sendCommand(ensemble, { member: follower, word: 'srvr' })).toContain('Mode: read-only\n');
    expect(sendCommand(ensemble, { member: ensemble.leader, word: 'isro' })).toBe('rw');
    heal();
    ensemble.run(2_000);
    expect(sendCommand(ensemble, { member: follower, word: 'isro' })).toBe('rw');
  });
});
