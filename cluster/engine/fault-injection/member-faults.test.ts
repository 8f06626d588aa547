/** Apply faults and crash points in a simulated ensemble. */
import { describe, expect, it } from 'vitest';
import type { CrashPoint } from '#api/faults/definition/settings.ts';
import { VirtualEnsemble } from '#engine/replica/testing/virtual-ensemble.ts';
import { create } from '#engine/store/testing/log.ts';

describe('a member with stalled apply', () => {
  it('responds to ruok, completes no writes and catches up after healing', () => {
    const ensemble = new VirtualEnsemble(3);
    const { leader, follower } = ensemble;
    const leaderSession = ensemble.openSession(leader);
    const followerSession = ensemble.openSession(follower);
    const { applied } = ensemble.replica(follower).status;
    const heal = ensemble.member(follower).injectFault({ apply: { kind: 'stalled' } });
    for (let index = 0; index < 20; index += 1) leaderSession.request(create(`/n-${index}`));
    followerSession.request(create('/here'));
    const word = ensemble.client(follower);
    word.send(new TextEncoder().encode('ruok'));
    ensemble.run(3_000);
    const { status } = ensemble.replica(follower);
    expect({ applied: status.applied, isBehind: status.commit > applied + 20 }).toEqual({
      applied,
      isBehind: true,
    });
    expect({ word: word.text, outcomes: followerSession.outcomes }).toEqual({ word: 'imok', outcomes: [] });
    heal();
    ensemble.until('it has caught up', () => ensemble.converged);
    ensemble.run(200);
    expect(followerSession.outcomes).toEqual(['created']);
  });

  it('applies again after a restart', () => {
    const ensemble = new VirtualEnsemble(3);
    const { follower } = ensemble;
    ensemble.member(follower).injectFault({ apply: { kind: 'stalled' } });
    ensemble.openSession(ensemble.leader).request(create('/a'));
    ensemble.member(follower).end('killed');
    ensemble.member(follower).start();
    ensemble.until('it has caught up', () => ensemble.converged);
  });
});

it('skips the requested number of writes from other members and diverges', () => {
  const ensemble = new VirtualEnsemble(3);
  const { leader, follower } = ensemble;
  const leaderSession = ensemble.openSession(leader);
  const followerSession = ensemble.openSession(follower);
  ensemble.member(follower).injectFault({ apply: { kind: 'skipping', writes: 2, path: '/' } });
  followerSession.request(create('/its-own'));
  ensemble.run(100);
  for (const path of ['/a', '/b', '/c']) leaderSession.request(create(path));
  ensemble.run(100);
  const { store } = ensemble.replica(follower);
  expect(['/its-own', '/a', '/b', '/c'].filter((path) => store.stat(path) !== null)).toEqual([
    '/its-own',
    '/c',
  ]);
  expect([followerSession.outcomes, leaderSession.outcomes]).toEqual([
    ['created'],
    ['created', 'created', 'created'],
  ]);
  ensemble.until('the member is fenced', () => ensemble.replica(follower).fenced !== null);
});

it('skips only writes at or below the given path', () => {
  const ensemble = new VirtualEnsemble(3);
  const { leader, follower } = ensemble;
  const client = ensemble.openSession(leader);
  ensemble.member(follower).injectFault({ apply: { kind: 'skipping', writes: 1, path: '/prices' } });
  for (const path of ['/pricesheet', '/prices', '/orders']) client.request(create(path));
  ensemble.run(100);
  const { store } = ensemble.replica(follower);
  expect(['/pricesheet', '/prices', '/orders'].filter((path) => store.stat(path) === null)).toEqual([
    '/prices',
  ]);
});

describe('a crash point', () => {
  const points: readonly CrashPoint[] = [
    'beforeSave',
    'afterSave',
    'beforeApply',
    'afterApply',
    'duringSnapshot',
  ];

  it.each(points)('%s crashes the member once and loses no writes', (crashAt) => {
    const ensemble = new VirtualEnsemble(3, {
      snapshots: { everyEntries: 10, everyBytes: 1_000_000, kept: 2, logEntriesKept: 10 },
    });
    const { follower } = ensemble;
    const member = ensemble.member(follower);
    const client = ensemble.openSession(ensemble.leader, { timeoutMs: 40_000 });
    member.injectFault({ crashAt });
    for (let index = 0; index < 30; index += 1) {
      client.request(create(`/n-${index}`));
      ensemble.run(50);
    }
    expect(member.bootCount).toBe(2);
    ensemble.until('it has caught up', () => ensemble.converged);
    expect(client.outcomes).toEqual(Array(30).fill('created'));
  });
});
