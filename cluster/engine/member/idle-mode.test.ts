// @module-tag slow-file
import { describe, expect, it } from 'vitest';
import type { EmbeddedEngineName } from '#api/engine/engines.ts';
import { defaultSettings } from '#api/ensemble/settings.ts';
import type { MemberId } from '#base/ids.ts';
import { createSeededRandom } from '#base/seeded-random.ts';
import { VirtualEnsemble } from '#engine/replica/testing/virtual-ensemble.ts';
import { create } from '#engine/store/testing/log.ts';
import { activityOf, createIdleMode } from './idle-mode.ts';
import type { TickScheduler } from './tick-scheduler.ts';

/** Every member becomes idle within this time. */
const settleMs = 4_000;
const clients = { ...defaultSettings.clients, containerCheckMs: 5_000 };

function idleEnsemble(engine: EmbeddedEngineName, size = 3) {
  const schedulers = new Map<MemberId, TickScheduler>();
  const idle = new Set<MemberId>();
  const sent = { frames: 0 };
  const ensemble = new VirtualEnsemble(
    size,
    { clients },
    {
      engine,
      schedule: ({ id, clock, network, replica }) => {
        const send: typeof network.send = (to, frame) => {
          sent.frames += 1;
          network.send(to, frame);
        };
        const { scheduler, ...ports } = createIdleMode(
          {
            send,
            reply: (to, frame) => network.reply(to, frame),
            listen: (listener) => network.listen(listener),
          },
          {
            clock,
            tickMs: 10,
            electionMinMs: 250,
            activity: () => activityOf(replica()),
            ticked: (isIdle) => void (isIdle ? idle.add(id) : idle.delete(id)),
          },
        );
        schedulers.set(id, scheduler);
        return ports;
      },
    },
  );
  ensemble.run(settleMs);
  expect(idle.size).toBe(size);
  const statuses = () => ensemble.members.map(({ id }) => ensemble.replica(id).status);
  return { ensemble, schedulers, idle, sent, statuses };
}

describe.each(['raft', 'paxos'] as const)('an idle ensemble on %s', (engine) => {
  it('keeps its leader and its links while it skips most heartbeats', () => {
    const { ensemble, idle, sent, statuses } = idleEnsemble(engine);
    const before = statuses().map(({ term, leader }) => ({ term, leader }));
    sent.frames = 0;
    for (let elapsedMs = 0; elapsedMs < 12_000; elapsedMs += 100) {
      ensemble.run(100);
      const links = ensemble.members.flatMap(({ id }) => ensemble.replica(id).links.report());
      expect(Math.max(...links.map(({ heardMsAgo }) => heardMsAgo ?? Number.NaN))).toBeLessThan(1_200);
      expect(idle.size).toBe(3);
    }
    expect(statuses()).toMatchObject(before);
    // The limit covers 200 signals from the leader, plus 18 frames for each batch that is not skipped.
    expect(sent.frames).toBeLessThan(410);
  });

  it('starts an election within the election timeout, whenever the leader is paused', () => {
    for (let offsetMs = 0; offsetMs < 1_200; offsetMs += 110) {
      const { ensemble } = idleEnsemble(engine);
      ensemble.run(offsetMs);
      const leader = ensemble.member(ensemble.leader);
      const followers = ensemble.members.filter((member) => member !== leader);
      const leadersSeen = () => followers.map(({ id }) => ensemble.replica(id).status.leader);
      leader.pause();
      // No election starts yet: the last signal was sent at most 120 ms ago, and the minimum timeout is 250 ms.
      ensemble.run(120);
      expect(leadersSeen()).toEqual([leader.id, leader.id]);
      ensemble.run(390);
      expect(leadersSeen()).not.toContain(leader.id);
      ensemble.until('a new leader is elected', () => !leadersSeen().includes(null));
      leader.resume();
      ensemble.run(100);
      expect(ensemble.replica(leader.id).status).toMatchObject({ role: 'follower', leader: ensemble.leader });
    }
  });

  it('makes the leader step down when both followers are paused', () => {
    const { ensemble } = idleEnsemble(engine);
    const { leader } = ensemble;
    for (const member of ensemble.members) if (member.id !== leader) member.pause();
    ensemble.run(1_700);
    expect(ensemble.replica(leader).status.role).not.toBe('leader');
  });

  it('starts no election when members wake up, write or stall briefly at any time', () => {
    const { ensemble, schedulers, idle, statuses } = idleEnsemble(engine, 5);
    const random = createSeededRandom('idle mode');
    const campaigns = () => ensemble.members.map(({ id }) => ensemble.replica(id).vitals.campaigns);
    const before = { campaigns: campaigns(), terms: statuses().map(({ term }) => term) };
    for (let round = 0; round < 30; round += 1) {
      const member = random.pick(ensemble.members);
      if (round % 3 === 0) schedulers.get(member.id)?.wake();
      else if (round % 3 === 1) {
        member.pause();
        ensemble.run(random.below(120));
        member.resume();
      } else {
        const client = ensemble.openSession(member.id);
        client.request(create(`/${round}`), { kind: 'closeSession' });
        ensemble.run(50);
        expect(ensemble.replica(ensemble.follower).store.stat(`/${round}`)).not.toBeNull();
      }
      ensemble.run(settleMs + random.below(1_100));
      expect(idle.size).toBe(5);
    }
    expect({ campaigns: campaigns(), terms: statuses().map(({ term }) => term) }).toEqual(before);
  });
});

it.each([1, 3])('expires a session and then a TTL znode on time with %i idle members', (size) => {
  const { ensemble, idle } = idleEnsemble('raft', size);
  const { store } = ensemble.replica(ensemble.leader);
  const client = ensemble.openSession(ensemble.leader, { timeoutMs: 10_000 });
  client.request(create('/ttl', { mode: { ttlMs: 40_000, isSequential: false } }));
  ensemble.run(9_900);
  expect([idle.size, store.sessionCount]).toEqual([size, 1]);
  ensemble.run(1_600);
  expect(store.sessionCount).toBe(0);
  ensemble.run(28_000);
  expect([idle.size, store.stat('/ttl') === null]).toEqual([size, false]);
  ensemble.run(clients.containerCheckMs + 1_600);
  expect(store.stat('/ttl')).toBeNull();
});
