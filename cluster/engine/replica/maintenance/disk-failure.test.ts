import { describe, expect, it } from 'vitest';
import { type DiskFaults, noDiskFaults } from '#api/faults/definition/member-faults.ts';
import { create } from '#engine/store/testing/log.ts';
import { VirtualEnsemble } from '../testing/virtual-ensemble.ts';
import { failingDiskTimeoutMs } from './disk-monitor.ts';

const full: DiskFaults = { ...noDiskFaults, freeBytes: 0 };
const failing: DiskFaults = { ...noDiskFaults, writes: 'failing' };

describe('a leader whose disk is full', () => {
  it('transfers leadership, persists nothing and rejoins once space is free', () => {
    const ensemble = new VirtualEnsemble(3);
    const { leader, follower } = ensemble;
    const atFollower = ensemble.openSession(follower);
    const atLeader = ensemble.openSession(leader);
    ensemble.member(leader).injectFault({ disk: full });
    atFollower.request(create('/while-full'));
    atLeader.request(create('/from-the-full-one'));
    ensemble.run(1_500);
    expect(ensemble.leader).not.toBe(leader);
    expect({ outcomes: atFollower.outcomes, closed: atFollower.closed }).toEqual({
      outcomes: ['created'],
      closed: false,
    });
    const { persisted } = ensemble.replica(leader).status;
    expect(ensemble.replica(leader).report().disk.kind).toBe('full');
    ensemble.run(4_000);
    expect(atLeader.closed).toBe(true);
    expect(ensemble.replica(leader).status.persisted).toBe(persisted);
    ensemble.member(leader).healDisk();
    ensemble.until('it has caught up', () => ensemble.converged);
    ensemble.run(1_000);
    expect(ensemble.replica(leader).report()).toMatchObject({ disk: { kind: 'ok' }, serving: true });
    expect([ensemble.events('diskFull').length, ensemble.events('diskRecovered').length]).toEqual([1, 1]);
    ensemble.member(leader).end('withoutPower');
    ensemble.member(leader).start();
    ensemble.until('it recovers after a restart', () => ensemble.converged);
  });
});

describe('a member whose disk fails', () => {
  it('retries for 30 seconds, then stops with an error', () => {
    const ensemble = new VirtualEnsemble(3);
    const { follower } = ensemble;
    const client = ensemble.openSession(ensemble.leader, { timeoutMs: 40_000 });
    ensemble.member(follower).injectFault({ disk: failing });
    client.request(create('/a'));
    ensemble.run(failingDiskTimeoutMs - 1_000);
    expect(ensemble.replica(follower).report().disk.kind).toBe('failing');
    expect(client.outcomes).toEqual(['created']);
    ensemble.until('it stops', () => ensemble.lines.some((line) => line.includes('writing the log failed')));
  });

  it('continues if the disk recovers in time', () => {
    const ensemble = new VirtualEnsemble(3);
    const { follower } = ensemble;
    const client = ensemble.openSession(ensemble.leader, { timeoutMs: 40_000 });
    ensemble.member(follower).injectFault({ disk: failing });
    client.request(create('/a'));
    ensemble.run(5_000);
    ensemble.member(follower).healDisk();
    ensemble.until('it has caught up', () => ensemble.converged);
    expect(ensemble.events('diskRecovered')).toHaveLength(1);
  });
});

it('drains its clients for the requested duration', () => {
  const ensemble = new VirtualEnsemble(3);
  const { follower } = ensemble;
  const client = ensemble.openSession(follower, { timeoutMs: 40_000 });
  const replica = ensemble.replica(follower);
  expect(replica.request({ kind: 'drainClients', ticks: 6_000 / replica.tickMs }).ok).toBe(true);
  ensemble.run(4_000);
  expect(client.closed).toBe(true);
  expect(replica.report()).toMatchObject({ serving: false, clientsAway: true, leader: ensemble.leader });
  ensemble.run(4_000);
  expect(replica.report()).toMatchObject({ serving: true, clientsAway: false });
  ensemble.openSession(follower).request(create('/back'));
  ensemble.until('all agree', () => ensemble.converged);
});

describe('an ensemble whose disks are all full', () => {
  it('acknowledges no writes until space is free, and loses no data', () => {
    const ensemble = new VirtualEnsemble(3);
    const client = ensemble.openSession(ensemble.leader, { timeoutMs: 40_000 });
    client.request(create('/before'));
    ensemble.run(200);
    for (const member of ensemble.members) member.injectFault({ disk: full });
    client.request(create('/while-full'));
    ensemble.run(2_000);
    expect(client.outcomes).toEqual(['created']);
    for (const member of ensemble.members) member.healDisk();
    ensemble.until('all agree', () => ensemble.ensemble.leader !== null && ensemble.converged);
    ensemble.run(2_000);
    expect(ensemble.replica(ensemble.leader).store.stat('/before')).not.toBeNull();
    const after = ensemble.openSession(ensemble.leader);
    after.request(create('/after'));
    ensemble.run(200);
    expect(after.outcomes).toEqual(['created']);
  });
});

describe('a leader whose disk is slow while the others are not', () => {
  const slow: DiskFaults = { ...noDiskFaults, syncDelayMs: 80 };

  function writeWithSlowLeader(slowDiskMs: number | null): {
    readonly ensemble: VirtualEnsemble;
    readonly slow: number;
  } {
    const ensemble = new VirtualEnsemble(3, { slowDiskMs });
    const { leader } = ensemble;
    const client = ensemble.openSession(ensemble.follower, { timeoutMs: 40_000 });
    ensemble.member(leader).injectFault({ disk: slow });
    for (let at = 0; at < 60; at += 1) {
      client.request(create(`/n-${at}`));
      ensemble.run(100);
    }
    expect(client.outcomes.filter((outcome) => outcome !== 'created')).toEqual([]);
    return { ensemble, slow: leader };
  }

  it('transfers leadership if slowDiskMs is set', () => {
    const { ensemble, slow: slowMember } = writeWithSlowLeader(50);
    expect(ensemble.leader).not.toBe(slowMember);
    expect(ensemble.events('diskSlow')).toHaveLength(1);
  });

  it('stays leader if slowDiskMs is not set', () => {
    const { ensemble, slow: slowMember } = writeWithSlowLeader(null);
    expect(ensemble.leader).toBe(slowMember);
  });
});
