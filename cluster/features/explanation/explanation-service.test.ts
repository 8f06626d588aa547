import { describe, expect, it } from 'vitest';
import type { EngineName } from '../../api/engine/engines.ts';
import type { EnsembleView } from '../../api/ensemble/ensemble.ts';
import {
  type Fault,
  type FaultKind,
  type FaultRecord,
  faultRequest,
  fault as faultSchema,
} from '../../api/faults/faults.ts';
import type { TimelineEvent } from '../../api/history/timeline.ts';
import type { WorkloadSecond } from '../../api/workload/workload.ts';
import { FakeSupervisor, noDrills } from '../../app/testing/fake-supervisor.ts';
import { ok } from '../../base/result.ts';
import {
  crashedWith,
  follows,
  leads,
  type SampleMember,
  sampleMembers,
  stopped,
} from '../../control/supervisor/testing/sample-ensemble.ts';
import { faultCatalogue } from '../../engine/fault-injection/catalogue.ts';
import type { RecordedStep } from '../../engine/observation/observed-step.ts';
import { inChinese } from '../../i18n/chinese.ts';
import { idleView } from '../workload/workload-service.ts';
import { ExplanationService } from './explanation-service.ts';
import { explanationHandlers } from './handlers.ts';

const faultKinds = Object.keys(faultCatalogue) as FaultKind[];
const down = crashedWith();
const ledIn = (term: number): SampleMember => ({ report: { role: 'leader', term } });

/** An ensemble of three that member 1 leads in term 2, with a clock that the test advances. */
class Scene {
  nowMs = 100_000;
  view = new FakeSupervisor().view();
  hasWorkload = true;
  suspendedPid = 0;
  injecting: readonly FaultRecord[] = [];
  logLines: readonly (readonly [member: number, text: string])[] = [];
  readonly #seconds: WorkloadSecond[] = [];
  readonly service = new ExplanationService({
    nowMs: () => this.nowMs,
    monotonicMs: () => this.nowMs,
    view: () => this.view,
    workload: () => (this.hasWorkload ? { ...idleView, state: 'running', seconds: this.#seconds } : idleView),
    isSuspended: (pid) => pid === this.suspendedPid,
    injecting: () => this.injecting,
    readLogs: async () => {
      const entries = this.logLines.map(([member, text], i) => ({
        id: `${i}`,
        member,
        at: 100_001 + i,
        level: 'info' as const,
        text,
      }));
      return ok({ entries, older: {}, newer: {}, hasMore: false, members: [1, 2, 3] });
    },
  });

  constructor(engine: EngineName = 'raft') {
    this.view = { ...this.view, engine };
    this.set([ledIn(2), follows, follows], 'healthy');
    this.event('leaderElected', 1, { term: 2 });
  }

  set(members: readonly SampleMember[], level: EnsembleView['health']['level']): this {
    const views = sampleMembers(members, this.nowMs);
    const leader = views.find(({ report }) => report?.role === 'leader')?.id ?? null;
    this.view = { ...this.view, members: views, leader, health: { ...this.view.health, level, total: 3 } };
    return this;
  }

  event(kind: TimelineEvent['kind'], member: number, facts: TimelineEvent['facts'] = {}, more = {}): this {
    this.service.addEvent({ sequence: 0, atMs: this.nowMs, level: 'info', kind, member, facts, ...more });
    this.service.update();
    return this;
  }

  fault(fault: Fault, member: number, state: 'active' | 'healed' = 'active'): this {
    const request = faultRequest.parse({ fault, target: `${member}` });
    const times = { injectedAtMs: this.nowMs, endsAtMs: null, healedAtMs: null };
    this.service.faultChanged({ id: 'f1', request, members: [member], state, done: [], undo: [], ...times });
    return this;
  }

  wait(ms: number): this {
    this.nowMs += ms;
    return this;
  }

  /** Lets whole seconds pass, in each of which the clients see this. */
  run(count: number, { gapMs = 40, latencyMs = 5, acknowledged = 20, unknown = 0 } = {}): this {
    for (let done = 0; done < count; done += 1) {
      const writes = { ok: acknowledged, failed: 0, unknown, p50Ms: 1, p99Ms: latencyMs, p999Ms: null };
      const toMs = this.nowMs + 1_000;
      const probe = acknowledged === 0 ? 'bad' : 'good';
      const common = { expiredSessions: 0, skipped: 0, reads: { ...writes, unknown: 0 } };
      this.#seconds.push({ ...common, atMs: this.nowMs, writes, probe, gap: { fromMs: toMs - gapMs, toMs } });
      this.wait(1_000).service.update();
    }
    return this;
  }

  killLeader(): this {
    this.set([down, follows, follows], 'noQuorum').event('memberKilled', 1).event('leaderLost', 1);
    return this.wait(93)
      .set([down, ledIn(3), follows], 'degraded')
      .event('leaderElected', 2, { term: 3 });
  }

  get texts(): readonly (readonly string[])[] {
    return this.service.list().map(({ sentences }) => sentences.map(String));
  }
}

describe('the explanation of a failure', () => {
  it('names the cause, the new leader, its term and the gap that clients saw', () => {
    const scene = new Scene().killLeader().run(1, { gapMs: 120 }).run(1);
    expect(scene.texts).toEqual([
      [
        'The leader (member 1) was killed with SIGKILL.',
        'A majority (2 of 3 voters) was still available and elected member 2 in term 3 after 93 ms, so the service could continue.',
        'For clients, the longest gap between acknowledged writes was 120 ms, and no request failed.',
      ],
    ]);
    expect(scene.service.list()[0]?.sentences.map(inChinese)[0]).toBe('领导者（成员 1）被 SIGKILL 终止。');
  });

  it('keeps its figures while the member stays down, and is over once the ensemble is healthy', () => {
    const scene = new Scene().killLeader().run(5).run(1, { gapMs: 900 });
    expect(scene.texts[0]?.[2]).toContain('was 40 ms');
    expect(scene.service.list()[0]?.isOver).toBe(false);
    scene
      .set([follows, ledIn(3), follows], 'healthy')
      .event('memberStarted', 1)
      .run(2);
    expect(scene.service.list()).toMatchObject([{ isOver: true }]);
  });

  it('is one failure if the election is reported before the exit', () => {
    const scene = new Scene()
      .set([follows, ledIn(3), follows], 'degraded')
      .event('leaderElected', 2, { term: 3 });
    scene
      .wait(50)
      .set([down, ledIn(3), follows], 'degraded')
      .event('memberCrashed', 1, { signal: 'SIGKILL' });
    expect(scene.texts.map(([cause]) => cause)).toEqual([
      'The process of the leader (member 1) was ended by SIGKILL.',
    ]);
    expect(scene.texts[0]?.[1]).toContain('elected member 2 in term 3');
  });

  it('has the time of the last cause that has joined a failure', () => {
    const scene = new Scene().event('memberKilled', 2).wait(700).event('memberKilled', 3);
    const times = scene.service.list().map(({ atMs, lastCauseAtMs = 0 }) => lastCauseAtMs - atMs);
    expect(times).toEqual([700]);
  });

  it('starts a new failure with a cause that follows a repair at once', () => {
    const scene = new Scene().event('memberKilled', 2).wait(300).event('memberStarted', 2);
    scene.wait(300).event('memberKilled', 3);
    expect(scene.texts.map(([cause]) => cause)).toEqual([
      'Member 2 was killed with SIGKILL.',
      'Member 3 was killed with SIGKILL.',
    ]);
  });

  it('describes a lost quorum while it lasts, and then its end', () => {
    const scene = new Scene()
      .set([leads, down, down], 'noQuorum')
      .event('memberKilled', 2)
      .event('memberKilled', 3);
    scene.run(10, { acknowledged: 0, unknown: 2, gapMs: 10_000 });
    expect(scene.texts).toEqual([
      [
        'Member 2 was killed with SIGKILL, and member 3 was killed with SIGKILL.',
        'Only 1 of 3 voters can respond and a write needs 2, so the service has stopped.',
        'Clients have had no write acknowledged for 10 s, and 20 requests failed or timed out.',
      ],
    ]);
    scene
      .set([ledIn(3), follows, down], 'degraded')
      .event('memberStarted', 2)
      .event('leaderElected', 1, { term: 3 });
    expect(scene.run(1).texts[0]?.[1]).toMatch(
      /^Without a majority .* elected member 1 in term 3 after 10 s/,
    );
  });

  it('does not say that an isolated leader has kept its majority', () => {
    const scene = new Scene();
    const members = scene.view.members.map((it) =>
      it.id === 1 ? { ...it, blocked: { to: [2, 3], from: [2, 3] } } : it,
    );
    scene.view = { ...scene.view, members };
    expect(scene.fault({ kind: 'partition' }, 1).texts[0]?.[1]).toContain('cannot reach a majority');
  });

  it('measures a slow disk until it is healed', () => {
    const slowDisk = { kind: 'slowDisk', delayMs: 300 } as const;
    const scene = new Scene().fault(slowDisk, 2).run(10).run(1, { latencyMs: 610 });
    expect(scene.texts[0]?.[2]).toContain('write latency (p99) peaked at 610 ms');
    expect(scene.fault(slowDisk, 2, 'healed').run(5).service.list()).toMatchObject([{ isOver: true }]);
  });

  it('finds a process that was suspended from outside', () => {
    const scene = new Scene();
    scene.suspendedPid = 7;
    scene.set([{ process: { kind: 'up', pid: 7 }, ageMs: 400 }, ledIn(3), follows], 'degraded');
    scene.event('leaderElected', 2, { term: 3 }).run(5);
    scene.event('troubleFound', 1, {}, { finding: { kind: 'memberSilent', member: 1, silentMs: 5_000 } });
    expect(scene.texts.map(([cause]) => cause)).toEqual([
      'The process of the leader (member 1) was suspended by a signal.',
    ]);
  });

  it('invents neither a cause nor a measurement', () => {
    const scene = new Scene();
    scene.hasWorkload = false;
    const [cause, , clients] =
      scene.set([follows, ledIn(3), follows], 'healthy').event('leaderElected', 2, { term: 3 }).texts[0] ??
      [];
    expect(cause).toBe('The leader (member 1) lost its role, and Muster observed no cause.');
    expect(clients).toContain('was not measured');
  });

  it('forgets a finding that has passed without any effect', () => {
    const scene = new Scene().event(
      'troubleFound',
      2,
      {},
      { finding: { kind: 'memberSilent', member: 2, silentMs: 1_600 } },
    );
    expect(scene.texts).toHaveLength(1);
    expect(scene.run(5).texts).toEqual([]);
  });

  it.each(faultKinds.filter((kind) => kind !== 'kill' && kind !== 'stop'))(
    'names the effect of %s',
    (kind) => {
      const [cause] = new Scene().fault(faultSchema.parse({ kind }), 2).service.list()[0]?.sentences ?? [];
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
    expect(scene.texts.map(([cause]) => cause)).toEqual([
      'Member 2 lost all data, including the record of past elections.',
    ]);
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

  it('says what a member received and discarded, and claims no loss before it is verified', () => {
    const at = (commit: number, role: 'leader' | 'follower' = 'follower') => ({
      report: { role, commit, leader: 2, term: scene.view.term },
    });
    const scene = new Scene().killLeader().run(1);
    const removed = [101, 117].map((index) => ({ index }));
    scene.service.addSteps([{ member: 1, input: { kind: 'received' }, removed } as unknown as RecordedStep]);
    scene
      .set([at(800), at(800, 'leader'), at(800)], 'healthy')
      .event('memberStarted', 1)
      .run(6);
    const recovery = () => scene.service.list()[0]?.recovery?.map(String);
    expect(recovery()).toEqual([
      'Member 1 discarded 17 uncommitted entries.',
      'Member 1 received about 700 entries that it had missed.',
      expect.stringContaining('is unknown until'),
    ]);
    scene.event('workloadStopped', 1, { acknowledged: 90, unverified: 90 });
    expect(recovery()?.at(-1)).toContain('90 could not be verified');
    expect(scene.killLeader().service.list()[1]?.recovery).toEqual([]);
  });

  it('keeps only the latest failures', () => {
    const scene = new Scene();
    for (let count = 0; count < 15; count += 1) scene.event('memberKilled', 2).run(5);
    expect(scene.service.list().map(({ id }) => id)).toEqual([6, 7, 8, 9, 10, 11, 12, 13, 14, 15]);
  });

  it('is withheld while a drill runs', async () => {
    const handlers = explanationHandlers(
      { drill: {}, explanations: new Scene().killLeader().service },
      noDrills,
    );
    expect(await handlers['explanation.list']({ run: null })).toEqual(ok([]));
    expect(await handlers['explanation.show']({ run: null, id: 1 })).toEqual(ok(null));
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
