import { describe, expect, it } from 'vitest';
import { faultRequest } from '#api/faults/faults.ts';
import type { SampleMember } from '#control/supervisor/testing/sample-ensemble.ts';
import { down, ledIn, Scene } from './testing/scene.ts';

const following = (leader: number, term: number, more = {}): SampleMember => ({
  report: { leader, term, ...more },
});
const electing: SampleMember = { report: { role: 'candidate', leader: null } };
const write = [{ session: 1, counter: 1, path: '/a' }];
const lockOf = (session: number) =>
  ({ session, counter: session, kind: 'createEphemeral', path: `/lock/lock-000000000${session}` }) as const;

function healthy(options = {}): Scene {
  const scene = new Scene('raft', options).set([ledIn(2), following(1, 2), following(1, 2)], 'healthy');
  scene.service.update();
  return scene;
}

function isolateLeader(scene: Scene): Scene {
  const members = scene.view.members.map((it) => {
    const peers = it.id === 1 ? [2, 3] : [1];
    return { ...it, blocked: { to: peers, from: peers } };
  });
  scene.view = { ...scene.view, members };
  return scene.fault({ kind: 'partition' }, 1);
}

describe('the lanes of the members and the writes', () => {
  it('show a kill, an election of 60 ms, the start and the catching up', () => {
    const scene = healthy()
      .run(1)
      .set([down, electing, electing], 'noQuorum')
      .event('memberKilled', 1)
      .wait(60);
    scene
      .set([down, ledIn(3), following(2, 3)], 'degraded')
      .event('leaderElected', 2, { term: 3 })
      .run(1);
    scene
      .set([following(2, 3, { commit: 1 }), ledIn(3), following(2, 3)], 'healthy')
      .event('memberStarted', 1);
    scene.set([following(2, 3), ledIn(3), following(2, 3)], 'healthy').run(2);
    expect(scene.lanes({ failure: 1 })).toEqual({
      writes: '0 available, 1000 stopped, 1060 available',
      members: [
        '0 leader 2, 1000 down, 2060 follower 3 catchingUp, 3060 follower 3',
        '0 follower 2, 1000 electing, 1060 leader 3',
        '0 follower 2, 1000 electing, 1060 follower 3',
      ],
      clients: [],
      marks: ['1000 Member 1 killed', '1060 Member 2 elected', '2060 Operator started member 1'],
    });
  });

  it('end a stop with the first write of the new leader, although the members report later', () => {
    const scene = healthy()
      .write(write)
      .wait(500)
      .set([down, electing, electing], 'noQuorum')
      .event('memberKilled', 1);
    const later = { term: 3, member: 3 };
    scene.wait(200).write(write).wait(105).write(write, later).wait(100).write(write, later).wait(100);
    scene
      .set([down, ledIn(3), following(2, 3)], 'degraded')
      .event('leaderElected', 2, { term: 3 })
      .write(write, later)
      .wait(1);
    expect(scene.lanes().writes).toBe('0 acknowledged, 500 stopped, 805 acknowledged');
    expect(scene.account?.summary.writesStopped.durationMs).toBe(305);
    expect(scene.lanes().members[1]).toBe('0 follower 2, 500 electing, 805 leader 3');
    expect(scene.lanes().marks).toContain('805 Member 2 elected');
  });

  it('end a stop with the first write of a leader whose follower reports later', () => {
    const scene = healthy().run(1).set([down, electing, electing], 'noQuorum').event('memberKilled', 1);
    scene
      .wait(500)
      .set([down, ledIn(3), electing], 'noQuorum')
      .service.update();
    scene.wait(100).write(write, { term: 3, member: 2 }).wait(200);
    scene.set([down, ledIn(3), following(2, 3)], 'degraded').event('leaderElected', 2, { term: 3 });
    expect(scene.account?.summary.writesStopped.durationMs).toBe(600);
  });

  it('end a stop with a write whose report is read after the end', () => {
    const scene = healthy().run(1).set([down, electing, electing], 'noQuorum').event('memberKilled', 1);
    scene
      .wait(700)
      .set([down, ledIn(3), following(2, 3)], 'degraded')
      .event('leaderElected', 2, { term: 3 });
    scene.write(write, { term: 3, member: 2, atMs: scene.nowMs - 200 }).wait(1);
    expect(scene.lanes().writes).toMatch(/1000 stopped, 1500 acknowledged/);
  });

  it('date a start by its launch', () => {
    const scene = healthy()
      .set([ledIn(2), following(1, 2), down], 'degraded')
      .event('memberKilled', 3)
      .wait(1_000);
    const starting = { process: { kind: 'starting', pid: 3, sinceMs: scene.nowMs - 700 } } as const;
    scene.set([ledIn(2), following(1, 2), starting], 'degraded').service.update();
    expect(scene.wait(100).lanes().members[2]).toBe('0 down, 300 starting');
  });

  it('do not resume a stop for late reports while the new leader acknowledges writes', () => {
    const scene = healthy().run(1).set([down, electing, electing], 'noQuorum').event('memberKilled', 1);
    scene
      .wait(770)
      .write(write, { term: 3, member: 3 })
      .run(1)
      .wait(500)
      .write(write, { term: 3, member: 3 });
    scene.set([down, ledIn(3), following(2, 3)], 'degraded').event('leaderElected', 2, { term: 3 });
    expect(scene.account?.summary.writesStopped.durationMs).toBe(770);
  });

  it('show a stop while a paused leader has no successor, whatever the others report', () => {
    const paused = { ...ledIn(2), process: { kind: 'paused', pid: 1 } } as const;
    const scene = healthy()
      .run(1)
      .set([paused, { ageMs: 2_000 }, { ageMs: 2_000 }], 'degraded');
    scene.view = { ...scene.view, leader: null };
    expect(scene.event('memberPaused', 1).wait(2_000).lanes().writes).toBe('0 available, 1000 stopped');
  });

  it('name two killed leaders in their order', () => {
    const scene = healthy()
      .run(1)
      .killLeader()
      .run(2)
      .set([down, down, electing], 'noQuorum')
      .event('memberKilled', 2);
    expect(String(scene.account?.summary.headline)).toBe(
      'The leader (member 1) was killed, and then its successor (member 2).',
    );
  });

  it('name a missing data directory that no injected fault explains', () => {
    const finding = { kind: 'directoryRefused', member: 2, problem: 'missing', lastOutput: '' };
    const scene = healthy()
      .set([ledIn(2), down, following(1, 2)], 'degraded')
      .event('memberKilled', 2);
    scene.run(1).event('alertRaised', 2, {}, { finding });
    expect(String(scene.account?.summary.headline)).toBe(
      'Member 2 was killed, and the data directory of member 2 was found missing.',
    );
  });

  it('give equal causes within a second one mark', () => {
    const scene = healthy().event('memberKilled', 3).wait(20).event('memberKilled', 2).run(2);
    expect(scene.event('memberKilled', 1).lanes().marks).toEqual([
      '0 Members 2 and 3 killed',
      '2020 Member 1 killed',
    ]);
  });

  it('mark a start when its process is launched', () => {
    const scene = healthy().set([ledIn(2), down, following(1, 2)], 'degraded');
    scene.event('memberKilled', 2).run(1);
    scene.set([ledIn(2), { process: { kind: 'starting', pid: 2 } }, following(1, 2)], 'degraded').run(3);
    expect(scene.event('memberStarted', 2).lanes().marks.at(-1)).toBe('2000 Operator started member 2');
  });

  it('show an isolated leader as cut off, and its writes as stopped', () => {
    expect(isolateLeader(healthy().run(1)).run(1).lanes()).toMatchObject({
      writes: '0 available, 1000 stopped',
      members: ['0 leader 2, 1000 leader 2 cutOff', '0 follower 2', '0 follower 2'],
    });
  });

  it('show a stop if a leader with a quorum commits nothing of what it has', () => {
    const stalled = { report: { ...ledIn(2).report, last: 105, commit: 100 } };
    const scene = healthy().set([stalled, following(1, 2), following(1, 2)], 'healthy');
    expect(scene.run(3).lanes().writes).toBe('0 available, 1000 stopped');
  });

  it('show the time in which the supervisor did not run as unknown, also at the end', () => {
    const { writes, members, clients } = healthy().client(1, 1).run(1).wait(9_000).run(2).wait(5_000).lanes();
    expect([writes, members[0], clients[0]]).toEqual([
      '0 available, 1000 unknown, 11000 available, 12000 unknown',
      '0 leader 2, 1000 unknown, 11000 leader 2, 12000 unknown',
      'Session 0x1: 0 served 1, 1000 unknown, 11000 served 1, 12000 unknown',
    ]);
  });

  it('show a silent member as unknown from its last report on', () => {
    const scene = healthy().run(1).wait(2_000);
    scene.set([ledIn(2), { ageMs: 2_000 }, following(1, 2)], 'degraded').service.update();
    expect(scene.lanes().members[1]).toBe('0 follower 2, 1000 unknown');
  });

  it('show a member that lags as catching up only while it advances', () => {
    const reasons = [{ kind: 'memberLagging', member: 2, behind: 500, sinceMs: 0 } as const];
    const scene = healthy();
    scene.view = { ...scene.view, health: { ...scene.view.health, reasons } };
    for (const applied of [1, 2, 2, 2, 2, 3, 4]) {
      const members = scene.view.members.map((it) =>
        it.id === 2 && it.report ? { ...it, report: { ...it.report, persisted: 9, applied } } : it,
      );
      scene.view = { ...scene.view, members };
      scene.run(1);
    }
    expect(scene.lanes().members[1]).toBe(
      '0 follower 2, 1000 follower 2 catchingUp, 4000 follower 2 impaired, 6000 follower 2 catchingUp',
    );
  });

  it('show a restarted member as impaired if it makes no progress', () => {
    const scene = healthy()
      .set([ledIn(2), down, following(1, 2)], 'degraded')
      .run(1);
    const stuck = { report: { ...following(1, 2).report, commit: 0 } };
    const leader = { report: { ...ledIn(2).report, commit: 500 } };
    scene.set([leader, stuck, following(1, 2)], 'degraded').run(5);
    expect(scene.lanes().members[1]).toMatch(/down, \d+ follower 2 catchingUp, \d+ follower 2 impaired$/);
  });

  it('show a member that receives a snapshot as catching up, although its index does not change', () => {
    const reasons = [{ kind: 'memberLagging', member: 2, behind: 500, sinceMs: 0 } as const];
    const followers = [{ id: 2, match: 0, next: 1, silentMs: 0, mode: 'snapshot' as const }];
    const scene = healthy();
    const members = scene.view.members.map((it) =>
      it.id === 1 && it.report ? { ...it, report: { ...it.report, followers } } : it,
    );
    scene.view = { ...scene.view, members, health: { ...scene.view.health, reasons } };
    expect(scene.run(5).lanes().members[1]).toBe('0 follower 2, 1000 follower 2 catchingUp');
  });

  it('show only symptoms during a drill, and neither a cut, a suspension nor a load', () => {
    const scene = isolateLeader(healthy({ isDrill: true }).client(1, 1, { role: 'load' }).run(1));
    scene.suspendedPid = 7;
    const members = scene.view.members.map((it) =>
      it.id === 3 ? { ...it, process: { kind: 'up', pid: 7 } as const } : it,
    );
    scene.view = { ...scene.view, members };
    expect(scene.run(3).lanes()).toEqual({
      writes: '0 available, 1000 stopped',
      members: ['0 leader 2', '0 follower 2', '0 follower 2, 1000 unknown'],
      clients: [],
      marks: ['1000 Member 3 not reporting'],
    });
    expect(() => scene.lanes({ failure: 1 })).toThrow(/drill/);
  });

  it("name the members that answer a drill's question only after it is answered", () => {
    const scene = healthy({ isDrill: true }).run(1);
    const members = scene.view.members.map((it) =>
      it.id === 3 ? { ...it, process: { kind: 'stopped' } as const, report: null } : it,
    );
    scene.view = { ...scene.view, members };
    const accountWith = (answer: readonly number[]) => {
      scene.run(1).service.lanes.withheldAnswer = answer;
      const read = scene.service.lanes.read({ failure: null, fromMs: null, toMs: null, clients: 0 });
      return JSON.stringify(read.ok && [read.value.observed, read.value.marks.map(({ text }) => text)]);
    };
    expect(accountWith([3])).not.toMatch(/member 3/i);
    expect(accountWith([2])).toMatch(/member 3/i);
    expect(accountWith([])).toMatch(/member 3/i);
  });
});

describe('the lanes of the clients', () => {
  const cutOff = (scene: Scene, state: 'active' | 'healed', injectedAtMs = scene.nowMs) => {
    const request = faultRequest.parse({ fault: { kind: 'client', mode: 'cut' }, target: '/lock' });
    const client = { session: '1', name: 'a', ephemerals: 1 };
    const times = { injectedAtMs, endsAtMs: null, healedAtMs: null };
    scene.service.faultChanged({
      id: 'f1',
      request,
      members: [1, 2, 3],
      client,
      state,
      done: [],
      undo: [],
      ...times,
    });
    return scene;
  };
  const contenders = () =>
    healthy()
      .client(1, 1, { label: 'a' })
      .client(2, 2, { label: 'b' })
      .write([lockOf(1), lockOf(2)])
      .run(1);

  it("count a holder's time from its cut, and pass the lock on at its expiry", async () => {
    const scene = cutOff(contenders(), 'active').run(4);
    expect(String(scene.account?.summary.headline)).toBe('a was cut off from every member.');
    await scene.client(1, 1, { closedAtMs: scene.nowMs }).run(2).expire([1]);
    expect(scene.lanes()).toMatchObject({
      clients: [
        'a: 0 served 1 holds, 1000 waiting holds, 7000 expired',
        'b: 0 served 2 queued, 7000 served 2 holds',
      ],
      marks: ['1000 a cut off', '7000 Session expired: a'],
    });
    expect(scene.account).toMatchObject({
      clients: [{ withoutServiceMs: 6_000 }],
      summary: { sessionsLost: 1 },
    });
    expect(scene.account?.summary.losses.map(String)).toEqual(['a lost the lock /lock.']);
  });

  it('continue with the new session of the same client, which the range includes', async () => {
    const scene = cutOff(contenders(), 'active').run(4);
    await scene.client(1, 1, { closedAtMs: scene.nowMs }).run(2).expire([1]);
    cutOff(scene, 'healed').run(20).client(3, 2, { label: 'a', openedAtMs: scene.nowMs }).run(5);
    expect(scene.lanes({ failure: 1 }).clients).toEqual([
      'a: 0 served 1 holds, 1000 waiting holds, 7000 expired, 34000 served 2',
      'b: 0 served 2 queued, 7000 served 2 holds',
    ]);
  });

  it('tell a late response from a lost connection', () => {
    const scene = healthy().client(1, 1).run(2);
    scene
      .client(1, 1, { waited: { fromMs: scene.nowMs - 900, toMs: scene.nowMs, isUpperBound: false } })
      .run(1);
    scene.client(1, 1, { closedAtMs: scene.nowMs }).run(1).client(1, 2, { openedAtMs: scene.nowMs }).run(1);
    const read = scene.service.lanes.read({ failure: null, fromMs: null, toMs: null, clients: 4 });
    const waits = read.ok ? read.value.clients[0]?.spans.filter(({ state }) => state === 'waiting') : [];
    expect(waits?.map(({ isSlow }) => isSlow)).toEqual([true, undefined]);
  });

  it('serve a connection again that has outlived its cut', () => {
    const scene = cutOff(cutOff(contenders(), 'active').run(2), 'healed').run(1);
    expect(scene.lanes().clients[0]).toBe('a: 0 served 1 holds, 1000 waiting holds, 3000 served 1 holds');
  });

  it("count from a cut of a member's client links only for a connection that is lost", () => {
    const scene = contenders();
    scene.client(1, 1, { cutAtMs: scene.nowMs }).client(3, 1, { cutAtMs: scene.nowMs });
    scene.run(3).client(1, 3, { openedAtMs: scene.nowMs }).run(1);
    expect(scene.lanes().clients).toEqual([
      'a: 0 served 1 holds, 1000 waiting holds, 4000 served 3 holds',
      'b: 0 served 2 queued',
      'Session 0x3: 0 served 1',
    ]);
  });

  it('do not count from that cut for a connection that it has spared', () => {
    const scene = contenders();
    const request = faultRequest.parse({ fault: { kind: 'clientLinks', mode: 'cut' }, target: '1' });
    const times = { injectedAtMs: scene.nowMs, endsAtMs: null, healedAtMs: null };
    scene.activeFaults = [{ id: 'f1', request, members: [1], state: 'active', done: [], undo: [], ...times }];
    scene.run(3).client(1, 1, { closedAtMs: scene.nowMs });
    scene.run(1).client(1, 3, { openedAtMs: scene.nowMs }).run(1);
    expect(scene.lanes().clients[0]).toBe('a: 0 served 1 holds, 4000 waiting holds, 5000 served 3 holds');
  });

  it("give the worst affected their own lanes, and group the others and Muster's", () => {
    const scene = healthy();
    for (let id = 1; id <= 1_000; id += 1)
      scene.client(id, 2, { role: id > 993 ? 'workload' : 'application' });
    scene.client(2_000, 2, { role: 'console' }).run(3);
    for (const [id, ms] of [
      [7, 500],
      [8, 900],
      [9, 300],
      [10, 300],
    ] as const)
      scene.client(id, 2, { waited: { fromMs: 101_000, toMs: 101_000 + ms, isUpperBound: false } });
    expect(scene.lanes({ clients: 2 }).clients).toEqual([
      'Session 0x8: 0 served 2, 1000 waiting, 1900 served 2',
      'Session 0x7: 0 served 2, 1000 waiting, 1500 served 2',
      '991 other clients: 0 served x991, 1000 waiting x2, 1300 served x991',
      "Muster's 7 clients: 0 served x7",
    ]);
  });
});
