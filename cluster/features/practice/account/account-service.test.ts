import { describe, expect, it } from 'vitest';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import { faultCatalogue } from '#api/faults/catalogue.ts';
import { type FaultKind, faultRequest, fault as faultSchema } from '#api/faults/faults.ts';
import { noDrills } from '#app/testing/fake-supervisor.ts';
import { ok } from '#base/result.ts';
import { follows, leads, stopped } from '#control/supervisor/testing/sample-ensemble.ts';
import { inChinese } from '#i18n/chinese.ts';
import { accountHandlers } from './handlers.ts';
import { down, ledIn, Scene } from './testing/scene.ts';

const faultKinds = Object.keys(faultCatalogue) as FaultKind[];

describe('the account of a failure', () => {
  it('names the cause, the new leader and its term', () => {
    const scene = new Scene().killLeader().run(1);
    expect(scene.texts).toEqual([
      [
        'The leader (member 1) was killed.',
        'Writes stopped for 93 ms. Member 2 now leads in term 3.',
        'No client was connected.',
      ],
    ]);
    expect(inChinese(scene.account?.summary.headline ?? '')).toBe('领导者（成员 1）被杀掉。');
  });

  it('keeps its figures while the member stays down, and is over once the ensemble is healthy', async () => {
    const scene = new Scene().killLeader().run(5);
    expect(scene.texts[0]?.[1]).toContain('stopped for 93 ms');
    expect(scene.account?.endedAtMs).toBeNull();
    await scene
      .set([follows, ledIn(3), follows], 'healthy')
      .event('memberStarted', 1)
      .settle();
    expect(scene.service.list()).toMatchObject([{ account: { endedAtMs: expect.any(Number) } }]);
  });

  it('is one failure if the election is reported before the exit', () => {
    const scene = new Scene()
      .set([follows, ledIn(3), follows], 'degraded')
      .event('leaderElected', 2, { term: 3 });
    scene
      .wait(50)
      .set([down, ledIn(3), follows], 'degraded')
      .event('memberCrashed', 1, { signal: 'SIGKILL' });
    expect(scene.texts.map(([cause]) => cause)).toEqual(['The leader (member 1) was killed.']);
    expect(String(scene.account?.events.at(-1)?.text)).toBe(
      'The process of the leader (member 1) was ended by SIGKILL.',
    );
    expect(scene.texts[0]?.[1]).toContain('Member 2 now leads in term 3');
  });

  it('has the time of the last cause that has joined a failure', () => {
    const scene = new Scene().event('memberKilled', 2).wait(700).event('memberKilled', 3);
    const times = scene.service.list().map(({ atMs, lastCauseAtMs = 0 }) => lastCauseAtMs - atMs);
    expect(times).toEqual([700]);
  });

  it('starts a new failure with a cause that follows the return of health', () => {
    const scene = new Scene().event('memberKilled', 2).wait(300).event('memberStarted', 2);
    scene.run(1).event('memberKilled', 3);
    expect(scene.texts.map(([cause]) => cause)).toEqual(['Member 2 was killed.', 'Member 3 was killed.']);
  });

  it('describes a lost quorum while it lifetime, and then its end', () => {
    const scene = new Scene()
      .set([leads, down, down], 'noQuorum')
      .event('memberKilled', 2)
      .event('memberKilled', 3);
    scene.run(10);
    expect(scene.texts).toEqual([
      [
        'Members 2 and 3 were killed.',
        'Writes have been stopped for 10 s. 1 of 3 voters can respond, and a write needs 2.',
        'No client was connected.',
      ],
    ]);
    scene
      .set([ledIn(3), follows, down], 'degraded')
      .event('memberStarted', 2)
      .event('leaderElected', 1, { term: 3 });
    expect(scene.run(1).texts[0]?.[1]).toBe('Writes stopped for 10 s. Member 1 now leads in term 3.');
  });

  it('does not say that an isolated leader has kept its majority', () => {
    const scene = new Scene();
    const members = scene.view.members.map((it) =>
      it.id === 1 ? { ...it, blocked: { to: [2, 3], from: [2, 3] } } : it,
    );
    scene.view = { ...scene.view, members };
    expect(scene.fault({ kind: 'partition' }, 1).texts[0]?.[1]).toMatch(
      /^Writes have been stopped .* but cannot commit/,
    );
  });

  it('lasts until a slow disk is healed', () => {
    const slowDisk = { kind: 'slowDisk', delayMs: 300 } as const;
    const scene = new Scene().fault(slowDisk, 2).run(10);
    expect(scene.service.list()).toMatchObject([{ account: { endedAtMs: null } }]);
    expect(scene.fault(slowDisk, 2, 'healed').run(5).service.list()).toMatchObject([
      { account: { endedAtMs: expect.any(Number) } },
    ]);
  });

  it('finds a process that was suspended from outside', () => {
    const scene = new Scene();
    scene.suspendedPid = 7;
    scene.set([{ process: { kind: 'up', pid: 7 }, ageMs: 400 }, ledIn(3), follows], 'degraded');
    scene.event('leaderElected', 2, { term: 3 }).run(5);
    scene.event(
      'alertRaised',
      1,
      {},
      { finding: { kind: 'memberUnresponsive', member: 1, silentMs: 5_000 } },
    );
    expect(scene.texts.map(([cause]) => cause)).toEqual(['The leader (member 1) was paused.']);
    expect(String(scene.account?.events[0]?.text)).toBe(
      'The process of the leader (member 1) was suspended by a signal.',
    );
  });

  it.each([
    ['paused', /1 client is without service\..*at most 5 s/],
    ['only silent', /^No client was seen/],
  ])('tells whether the clients of a member wait that is %s', (state, expected) => {
    const scene = new Scene().client(5, 1);
    scene.set([{ process: { kind: 'up', pid: 7 }, ageMs: 0 }, ledIn(3), follows], 'degraded');
    scene.event(state === 'paused' ? 'memberPaused' : 'leaderLost', 1).event('leaderElected', 2, { term: 3 });
    expect(String(scene.wait(5_000).account?.summary.clients)).toMatch(expected);
  });

  it.each([
    ['reconnects', (scene: Scene) => scene.client(5, 1, { openedAtMs: scene.nowMs }), /1 client moved/],
    ['expires', (scene: Scene) => scene.expire([5]), /1 session expired/],
  ])(
    "attributes a paused member's client that %s to the pause, not to the previous failure",
    async (_, end, text) => {
      const scene = new Scene().client(5, 3).event('memberKilled', 2).wait(300).event('memberStarted', 2);
      scene
        .run(1)
        .wait(100)
        .set([ledIn(2), follows, { process: { kind: 'paused', pid: 7 }, ageMs: 100 }], 'degraded');
      scene.suspendedPid = 7;
      scene.event('memberPaused', 3).wait(5_000);
      const counts = () => scene.service.list().map(({ account }) => account.clients.length);
      expect(counts()).toEqual([0, 1]);
      await end(scene);
      expect(counts()).toEqual([0, 1]);
      expect(String(scene.account?.summary.clients)).toMatch(text);
    },
  );

  it('invents neither a cause nor a measurement', () => {
    const scene = new Scene();

    const [cause, , clients] =
      scene.set([follows, ledIn(3), follows], 'healthy').event('leaderElected', 2, { term: 3 }).texts[0] ??
      [];
    expect(cause).toBe('The leader (member 1) lost its role, and Muster observed no cause.');
    expect(clients).toBe('No client was connected.');
  });

  it('forgets a finding that has passed without any effect', () => {
    const scene = new Scene().event(
      'alertRaised',
      2,
      {},
      { finding: { kind: 'memberUnresponsive', member: 2, silentMs: 1_600 } },
    );
    expect(scene.texts).toHaveLength(1);
    expect(scene.run(5).texts).toEqual([]);
  });

  it.each(faultKinds.filter((kind) => kind !== 'kill' && kind !== 'stop'))(
    'names the effect of %s',
    (kind) => {
      const cause = new Scene().fault(faultSchema.parse({ kind }), 2).account?.summary.headline;
      expect(String(cause)).toMatch(/member 2/i);
      expect(String(cause)).not.toMatch(/fault|inject|undefined|null/);
      expect(inChinese(cause ?? '')).toContain('成员 2');
    },
  );

  it('does not name the exits of an injection or of the repair as causes', () => {
    const scene = new Scene();
    const request = faultRequest.parse({ fault: { kind: 'deleteFiles' }, target: '2' });
    const times = { injectedAtMs: scene.nowMs, endsAtMs: null, healedAtMs: null };
    scene.injecting = [{ id: 'f1', request, members: [2], state: 'active', done: [], undo: [], ...times }];
    scene.set([ledIn(2), down, follows], 'degraded').event('memberStopped', 2);
    scene.injecting = [];
    scene.fault(request.fault, 2).run(9).event('memberStopped', 2).event('leaderElected', 3, { term: 3 });
    expect(scene.texts.map(([cause]) => cause)).toEqual(['Member 2 lost all data.']);
  });

  it.each<[string, (scene: Scene) => unknown]>([
    ['the loss of the leader', (scene) => scene.event('leaderLost', 1)],
    ['the loss of the quorum', (scene) => scene.service.update()],
  ])('names the stop of a working leader, although %s is seen before its exit', (_, observe) => {
    const scene = new Scene();
    const stopping = { process: { kind: 'stopping', pid: 1 } } as const;
    observe(scene.set([stopping, follows, follows], 'noQuorum'));
    const reasons = [{ kind: 'memberDown', member: 1 }] as unknown as EnsembleView['health']['reasons'];
    scene.view = { ...scene.view, health: { ...scene.view.health, reasons } };
    scene.service.update();
    scene.wait(50).set([stopped, follows, follows], 'noQuorum').service.update();
    expect(scene.event('memberStopped', 1).texts.map(([cause]) => cause)).toEqual([
      'The leader (member 1) was shut down.',
    ]);
  });

  it('says why an outage lasts', () => {
    const repairing = { report: { repairing: true } };
    const scene = new Scene().set([down, repairing, repairing], 'noQuorum').event('memberKilled', 1);
    expect(String(scene.service.list()[0]?.state)).toMatch(/none may become the leader/);
  });

  it('is one failure until the ensemble is healthy, however much time passes between its causes', () => {
    const scene = new Scene()
      .killLeader()
      .run(60)
      .set([down, ledIn(3), down], 'noQuorum')
      .event('memberKilled', 3);
    scene
      .run(5)
      .set([follows, ledIn(4), down], 'degraded')
      .event('memberStarted', 1)
      .event('leaderElected', 2, { term: 4 });
    expect(scene.service.list()).toHaveLength(1);
    expect(scene.account?.events.map(({ kind }) => kind)).toEqual([
      'cause',
      'election',
      'cause',
      'repair',
      'election',
    ]);
    expect(scene.texts[0]?.[1]).toContain('stopped 2 times, for 5.1 s in total');
  });

  it("adds the workload's verdict, and claims nothing that it has not verified", () => {
    const scene = new Scene().killLeader().event('workloadStopped', 1, { acknowledged: 90, unverified: 90 });
    expect(String(scene.account?.events.findLast(({ kind }) => kind === 'data')?.text)).toContain(
      '90 could not be verified',
    );
  });

  it('lasts until a restarted member has received what it missed', () => {
    const scene = new Scene().set([ledIn(2), down, follows], 'degraded').event('memberKilled', 2);
    scene
      .set([ledIn(2), { report: { commit: 1 } }, follows], 'healthy')
      .event('memberStarted', 2)
      .run(2);
    expect(scene.account?.endedAtMs).toBeNull();
    expect(scene.set([ledIn(2), follows, follows], 'healthy').run(1).account?.endedAtMs).toBe(scene.nowMs);
  });

  it('keeps only the latest failures', () => {
    const scene = new Scene();
    for (let count = 0; count < 15; count += 1) scene.event('memberKilled', 2).run(5);
    expect(scene.service.list().map(({ id }) => id)).toEqual([6, 7, 8, 9, 10, 11, 12, 13, 14, 15]);
  });

  it('is withheld while a drill runs', async () => {
    const handlers = accountHandlers(
      { drill: {}, accounts: new Scene().client(1, 1).killLeader().service },
      noDrills,
    );
    expect(await handlers['account.list']({ run: null })).toEqual(ok([]));
    expect(await handlers['account.show']({ run: null, id: 1 })).toEqual(ok(null));
    expect(await handlers['account.read']({ id: null, all: true, count: 1 })).toMatchObject({
      ok: false,
    });
    expect(await handlers['session.byMember']()).toEqual(ok([]));
  });
});

it('shows a ZooKeeper election as its logs report it, with each vote once', async () => {
  const scene = new Scene('zookeeper').killLeader();
  const vote =
    '[WorkerReceiver[myid=3]:FastLeaderElection$Messenger$WorkerReceiver@391] - Notification: my state:LOOKING; n.sid:2, n.state:LOOKING, n.leader:2, n.round:0x2, n.peerEpoch:0x1, n.zxid:0x10000002a, message format version:0x2, n.config version:0x0';
  scene.logLines = [
    [2, '[QuorumPeer[myid=2]:QuorumPeer@1455] - LOOKING'],
    [2, '[QuorumPeer[myid=2]:QuorumPeer@1585] - PeerState set to LOOKING'],
    [3, vote],
    [3, vote],
    [2, '[QuorumPeer[myid=2]:QuorumPeer@1549] - LEADING'],
    [3, '[QuorumPeer[myid=3]:Learner@565] - Getting a diff from the leader 0x10000002a'],
    [
      2,
      '[QuorumPeer[myid=2]:Leader@1519] - Have quorum of supporters, sids: [[2, 3]]; starting up and setting last processed zxid: 0x300000000',
    ],
  ];
  const shown = await scene.service.show(1);
  const rows = shown.ok ? (shown.value?.diagram.rows ?? []) : [];
  expect(rows.map(({ member, title }) => `${member} ${title}`)).toEqual([
    '1 Down',
    '2 LOOKING',
    '3 Notification(LOOKING, 2)',
    '2 LEADING',
    '3 DIFF',
    '2 Quorum',
  ]);
  expect(rows.at(-1)?.roles).toEqual(['crashed', 'leader', 'follower']);
  expect(String(rows.at(-1)?.sentences)).toBe(
    'Member 2 has a quorum of supporters (2, 3) and starts serving epoch 3.',
  );
});
