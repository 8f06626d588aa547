// @module-tag slow-file
import { describe, expect, it } from 'vitest';
import { defaultSettings } from '#api/ensemble/settings.ts';
import { memberId } from '#base/ids.ts';
import { clientFrameBytesLimit } from '#base/limits.ts';
import { create } from '#engine/store/testing/log.ts';
import { VirtualEnsemble } from '../testing/virtual-ensemble.ts';

const member1 = memberId(1);

describe('client limits', () => {
  it('pause reading while a session has too many outstanding requests', () => {
    const { requestsPerSessionMax } = defaultSettings.clients;
    const ensemble = new VirtualEnsemble(1);
    const client = ensemble.openSession(member1);
    const count = 2 * requestsPerSessionMax + 500;
    client.request(...Array.from({ length: count }, (_, at) => create(`/n${at}`)));
    expect(client.paused).toBe(true);
    expect(ensemble.replica(member1).forwardsPending).toBe(requestsPerSessionMax);
    ensemble.run(2_000);
    expect(client.responses.map(({ xid }) => xid)).toEqual(Array.from({ length: count }, (_, at) => at + 1));
    expect(new Set(client.outcomes)).toEqual(new Set(['created']));
    expect({ paused: client.paused, closed: client.closed }).toEqual({ paused: false, closed: false });
  });

  it('throttle at the member-wide request limit without starving any session', () => {
    const clients = { ...defaultSettings.clients, requestsMax: 10 };
    const ensemble = new VirtualEnsemble(1, { clients });
    const greedy = ensemble.openSession(member1);
    const modest = ensemble.openSession(member1);
    greedy.request(...Array.from({ length: 50 }, (_, at) => create(`/g${at}`)));
    modest.request(create('/m0'), create('/m1'));
    expect(ensemble.replica(member1).vitals.unanswered).toBe(11);
    ensemble.run(2_000);
    expect(
      [greedy, modest].map(({ responses, paused }) => ({ responses: responses.length, paused })),
    ).toEqual([
      { responses: 50, paused: false },
      { responses: 2, paused: false },
    ]);
    expect(ensemble.replica(member1).vitals.unanswered).toBe(0);
  });

  it('take effect as soon as the settings change', () => {
    const limits = { ...defaultSettings.clients, sessionTimeoutMinMs: 6_000, sessionTimeoutMaxMs: 7_000 };
    const ensemble = new VirtualEnsemble(1, { clients: limits });
    const timeouts = () =>
      [1, 6_500, 1e6].map(
        (timeoutMs) => ensemble.openSession(member1, { timeoutMs }).connectResponse?.timeoutMs,
      );
    expect(timeouts()).toEqual([6_000, 6_500, 7_000]);
    const clients = { ...limits, sessionTimeoutMaxMs: 6_000, packetBytesMax: 2_000 };
    ensemble.replica(member1).setSettings({ ...defaultSettings, clients });
    expect(timeouts()).toEqual([6_000, 6_000, 6_000]);
    const client = ensemble.openSession(member1);
    client.request(create('/small', { data: 'x'.repeat(1_900) }));
    ensemble.run(200);
    expect(client.outcomes).toEqual(['created']);
    client.request(create('/large', { data: 'x'.repeat(2_000) }));
    expect(client.closed).toBe(true);
    expect(ensemble.events('clientFrameRefused')).toHaveLength(1);
  });

  it('allow packets of the maximum size to be pipelined, replicated and snapshotted', () => {
    const clients = { ...defaultSettings.clients, packetBytesMax: clientFrameBytesLimit };
    const snapshots = { ...defaultSettings.snapshots, everyEntries: 100 };
    const ensemble = new VirtualEnsemble(3, { clients, snapshots });
    const client = ensemble.openSession(ensemble.follower);
    const data = 'x'.repeat(clientFrameBytesLimit - 200);
    client.request(...['/a', '/b'].map((path) => create(path, { data })));
    ensemble.run(5_000);
    client.request(...Array.from({ length: 110 }, (_, at) => create(`/n${at}`)));
    ensemble.run(5_000);
    expect(new Set(client.outcomes)).toEqual(new Set(['created']));
    expect({ agreed: ensemble.converged, taken: ensemble.events('snapshotTaken').length }).toEqual({
      agreed: true,
      taken: 3,
    });
  });
});
