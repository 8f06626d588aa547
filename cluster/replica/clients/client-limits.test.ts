import { describe, expect, it } from 'vitest';
import { defaultSettings } from '../../api/settings.ts';
import { memberId } from '../../base/ids.ts';
import { clientFrameBytesLimit } from '../../base/limits.ts';
import { create } from '../../zk/testing/log.ts';
import { VirtualEnsemble } from '../testing/virtual-ensemble.ts';

const one = memberId(1);

describe('client limits', () => {
  it('pause reading while a session has too many outstanding requests', () => {
    const { requestsPerSessionMax } = defaultSettings.clients;
    const ensemble = new VirtualEnsemble(1);
    const client = ensemble.openSession(one);
    const count = 2 * requestsPerSessionMax + 500;
    client.ask(...Array.from({ length: count }, (_, at) => create(`/n${at}`)));
    expect(client.paused).toBe(true);
    expect(ensemble.replica(one).forwardsPending).toBe(requestsPerSessionMax);
    ensemble.run(2_000);
    expect(client.heard.map(({ xid }) => xid)).toEqual(Array.from({ length: count }, (_, at) => at + 1));
    expect(new Set(client.outcomes)).toEqual(new Set(['created']));
    expect({ paused: client.paused, closed: client.closed }).toEqual({ paused: false, closed: false });
  });

  it('throttle at the member-wide request limit without starving any session', () => {
    const clients = { ...defaultSettings.clients, requestsMax: 10 };
    const ensemble = new VirtualEnsemble(1, { clients });
    const [greedy, modest] = [ensemble.openSession(one), ensemble.openSession(one)];
    greedy.ask(...Array.from({ length: 50 }, (_, at) => create(`/g${at}`)));
    modest.ask(create('/m0'), create('/m1'));
    expect(ensemble.replica(one).vitals.unanswered).toBe(11);
    ensemble.run(2_000);
    expect([greedy, modest].map(({ heard, paused }) => ({ heard: heard.length, paused }))).toEqual([
      { heard: 50, paused: false },
      { heard: 2, paused: false },
    ]);
    expect(ensemble.replica(one).vitals.unanswered).toBe(0);
  });

  it('take effect as soon as the settings change', () => {
    const limits = { ...defaultSettings.clients, sessionTimeoutMinMs: 6_000, sessionTimeoutMaxMs: 7_000 };
    const ensemble = new VirtualEnsemble(1, { clients: limits });
    const timeouts = () =>
      [1, 6_500, 1e6].map((timeoutMs) => ensemble.openSession(one, { timeoutMs }).welcome?.timeoutMs);
    expect(timeouts()).toEqual([6_000, 6_500, 7_000]);
    const clients = { ...limits, sessionTimeoutMaxMs: 6_000, packetBytesMax: 2_000 };
    ensemble.replica(one).setSettings({ ...defaultSettings, clients });
    expect(timeouts()).toEqual([6_000, 6_000, 6_000]);
    const client = ensemble.openSession(one);
    client.ask(create('/small', { data: 'x'.repeat(1_900) }));
    ensemble.run(200);
    expect(client.outcomes).toEqual(['created']);
    client.ask(create('/large', { data: 'x'.repeat(2_000) }));
    expect(client.closed).toBe(true);
    expect(ensemble.told('clientFrameRefused')).toHaveLength(1);
  });

  it('allow packets of the maximum size to be pipelined, replicated and snapshotted', () => {
    const clients = { ...defaultSettings.clients, packetBytesMax: clientFrameBytesLimit };
    const snapshots = { ...defaultSettings.snapshots, everyEntries: 100 };
    const ensemble = new VirtualEnsemble(3, { clients, snapshots });
    const client = ensemble.openSession(ensemble.follower);
    const data = 'x'.repeat(clientFrameBytesLimit - 200);
    client.ask(...['/a', '/b'].map((path) => create(path, { data })));
    ensemble.run(5_000);
    client.ask(...Array.from({ length: 110 }, (_, at) => create(`/n${at}`)));
    ensemble.run(5_000);
    expect(new Set(client.outcomes)).toEqual(new Set(['created']));
    expect({ agreed: ensemble.agreed, taken: ensemble.told('snapshotTaken').length }).toEqual({
      agreed: true,
      taken: 3,
    });
  });
});
