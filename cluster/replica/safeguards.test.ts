/** Behaviour when a drill disables a safeguard. */
import { expect, it } from 'vitest';
import { create } from '../zk/testing/log.ts';
import { VirtualEnsemble } from './testing/virtual-ensemble.ts';

it('with fencing off, a diverged member is reported but keeps serving', () => {
  const ensemble = new VirtualEnsemble(3, {}, { divergence: 'off' });
  const { leader, follower: odd } = ensemble;
  ensemble.member(odd).trouble({ apply: { kind: 'skipping', writes: 1, path: '/' } });
  ensemble.openSession(leader).ask(create('/missed'));
  ensemble.until('divergence is reported', () => ensemble.told('diverged').length > 0);
  ensemble.run(1_000);
  const [report, right] = [ensemble.replica(odd).report(), ensemble.replica(leader).report()];
  expect(report).toMatchObject({ fenced: null, serving: true, applied: right.applied });
  expect(report.digest).not.toBe(right.digest);
});

it('with removal notices off, a removed member keeps running without disrupting the leader', () => {
  const ensemble = new VirtualEnsemble(3, {}, { givenUpSeats: 'off' });
  const gone = ensemble.member(ensemble.follower);
  gone.end('withoutPower');
  ensemble.replica(ensemble.leader).request({
    kind: 'changeMembership',
    change: { kind: 'remove', ids: [gone.id] },
  });
  ensemble.run(2_000);
  const { leader } = ensemble;
  const { term } = ensemble.replica(leader).status;
  gone.start();
  ensemble.run(10_000);
  expect(gone.state).toBe('up');
  expect(ensemble.replica(gone.id).report()).toMatchObject({ role: 'preCandidate', serving: false });
  expect([ensemble.leader, ensemble.replica(leader).status.term]).toEqual([leader, term]);
});
