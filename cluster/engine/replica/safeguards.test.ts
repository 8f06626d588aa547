/** Behaviour when a drill disables a safeguard. */
import { expect, it } from 'vitest';
import { create } from '#engine/store/testing/log.ts';
import { VirtualEnsemble } from './testing/virtual-ensemble.ts';

it('with fencing off, a diverged member is reported but keeps serving', () => {
  const ensemble = new VirtualEnsemble(3, {}, { safeguards: { divergence: 'off' } });
  const { leader, follower: diverged } = ensemble;
  ensemble.member(diverged).injectFault({ apply: { kind: 'skipping', writes: 1, path: '/' } });
  ensemble.openSession(leader).request(create('/missed'));
  ensemble.until('divergence is reported', () => ensemble.events('diverged').length > 0);
  ensemble.run(1_000);
  const report = ensemble.replica(diverged).report();
  const leaderReport = ensemble.replica(leader).report();
  expect(report).toMatchObject({ fenced: null, serving: true, applied: leaderReport.applied });
  expect(report.digest).not.toBe(leaderReport.digest);
});

it('with removal notices off, a removed member keeps running without disrupting the leader', () => {
  const ensemble = new VirtualEnsemble(3, {}, { safeguards: { removedMembers: 'off' } });
  const removed = ensemble.member(ensemble.follower);
  removed.end('withoutPower');
  ensemble.replica(ensemble.leader).request({
    kind: 'changeMembership',
    change: { kind: 'remove', ids: [removed.id] },
  });
  ensemble.run(2_000);
  const { leader } = ensemble;
  const { term } = ensemble.replica(leader).status;
  removed.start();
  ensemble.run(10_000);
  expect(removed.state).toBe('up');
  expect(ensemble.replica(removed.id).report()).toMatchObject({ role: 'preCandidate', serving: false });
  expect([ensemble.leader, ensemble.replica(leader).status.term]).toEqual([leader, term]);
});
