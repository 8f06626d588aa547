import { describe, expect, it } from 'vitest';
import { create } from '#engine/store/testing/log.ts';
import { VirtualEnsemble } from './testing/virtual-ensemble.ts';

describe('leadership transfer', () => {
  it('elects the requested member without disconnecting clients', () => {
    const ensemble = new VirtualEnsemble(3);
    const { leader, follower } = ensemble;
    const clients = ensemble.members.map(({ id }) => ensemble.openSession(id));
    const { term } = ensemble.replica(leader).status;
    expect(ensemble.replica(leader).request({ kind: 'transfer', to: follower })).toEqual({
      ok: true,
      value: null,
    });
    for (const [at, client] of clients.entries()) client.request(create(`/during-${at}`));
    ensemble.run(300);
    expect(ensemble.leader).toBe(follower);
    expect(ensemble.replica(follower).status.term).toBe(term + 1);
    expect(clients.map(({ outcomes, closed }) => ({ outcomes, closed }))).toEqual(
      clients.map(() => ({ outcomes: ['created'], closed: false })),
    );
    expect(ensemble.events('leadershipTransferred')).toHaveLength(1);
  });

  it('is aborted if the target is unreachable', () => {
    const ensemble = new VirtualEnsemble(3);
    const { leader, follower } = ensemble;
    const heal = ensemble.isolate(follower);
    ensemble.run(100);
    const result = ensemble.replica(leader).request({ kind: 'transfer', to: follower });
    ensemble.run(2_000);
    heal();
    expect(ensemble.leader).toBe(leader);
    if (result.ok) expect(ensemble.events('transferAborted')).toHaveLength(1);
    else expect(result.error).toBe('lagging');
  });

  it('runs before a leader stops, so that clients of other members are unaffected', async () => {
    const ensemble = new VirtualEnsemble(3);
    const { leader, follower } = ensemble;
    const client = ensemble.openSession(follower);
    const { term } = ensemble.replica(leader).status;
    const stopped = ensemble.replica(leader).stop();
    client.request(create('/during'));
    for (let turn = 0; turn < 60; turn += 1) {
      ensemble.run(10);
      await Promise.resolve();
    }
    await stopped;
    ensemble.member(leader).end('killed');
    ensemble.run(100);
    expect({ outcomes: client.outcomes, closed: client.closed }).toEqual({
      outcomes: ['created'],
      closed: false,
    });
    expect(ensemble.replica(ensemble.leader).status.term).toBe(term + 1);
  });
});

describe('in manual election mode', () => {
  it('there is no leader until a member is asked to campaign', () => {
    const ensemble = new VirtualEnsemble(3, { elections: 'manual' });
    ensemble.run(10_000);
    expect(ensemble.ensemble.leader).toBeNull();
    const [, second] = ensemble.members;
    expect(second?.replica?.request({ kind: 'campaign' })).toEqual({ ok: true, value: null });
    ensemble.run(500);
    expect(ensemble.leader).toBe(second?.id);
  });
});
