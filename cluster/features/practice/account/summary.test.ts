import { describe, expect, it } from 'vitest';
import { faultRequest } from '#api/faults/faults.ts';
import { type WorkloadProfile, type WorkloadSecond, workloadRequest } from '#api/workload/workload.ts';
import { follows, leads } from '#control/supervisor/testing/sample-ensemble.ts';
import { inChinese } from '#i18n/chinese.ts';
import { down, ledIn, Scene } from './testing/scene.ts';

const summaryOf = (scene: Scene) => scene.account?.summary;
const slowDisk = { kind: 'slowDisk', delayMs: 300 } as const;

/** Kills a follower, and starts it after some seconds. */
function killAndStart(
  scene: Scene,
  { seconds, member }: { seconds: number; member: 2 | 3 },
  beforeStart?: () => void,
) {
  scene.set(member === 2 ? [ledIn(2), down, follows] : [ledIn(2), follows, down], 'degraded');
  scene.event('memberKilled', member).run(seconds);
  beforeStart?.();
  return scene
    .set([ledIn(2), follows, follows], 'healthy')
    .event('memberStarted', member)
    .run(1);
}

describe('the summary of a failure', () => {
  it('names all members with the same cause, and the leader among them', () => {
    const scene = new Scene().event('memberKilled', 3).event('memberKilled', 2).event('memberKilled', 1);
    expect(String(summaryOf(scene)?.headline)).toBe('Members 1 (the leader), 2 and 3 were killed.');
    expect(inChinese(summaryOf(scene)?.headline ?? '')).toBe('成员 1（领导者）、2、3 被杀掉。');
  });

  it('does not repeat the members of a second cause', () => {
    const scene = new Scene().event('memberPaused', 2).event('memberPaused', 3);
    scene.event('memberKilled', 2).event('memberKilled', 3);
    expect(String(summaryOf(scene)?.headline)).toBe(
      'Members 2 and 3 were paused, and the same members were killed.',
    );
  });

  it('keeps the leader when it leaves out a cause, and keeps an error message out of the headline', () => {
    const scene = new Scene().fault(slowDisk, 2).event('memberPaused', 3);
    scene.event('memberCrashed', 1, { reason: 'java.io.IOException: Unreasonable length' });
    expect(String(summaryOf(scene)?.headline)).toBe(
      'Every disk write of member 2 was delayed by 300 ms, and the leader (member 1) went down, with 1 more failure.',
    );
    expect(String(scene.account?.events.at(-1)?.text)).toContain('IOException');
  });

  it('measures the stop of a majority that was suspended and resumed from outside', () => {
    const scene = new Scene().run(1);
    const suspended = { process: { kind: 'up', pid: 7 }, ageMs: 0 } as const;
    scene.suspendedPid = 7;
    scene.set([leads, suspended, suspended], 'healthy').run(2).event('leaderLost', 1).run(18);
    expect(scene.texts[0]?.slice(0, 2)).toEqual([
      'Members 2 and 3 were paused.',
      'Writes have been stopped for 20 s. 1 of 3 voters can respond, and a write needs 2.',
    ]);
    scene.suspendedPid = 0;
    scene.run(1);
    expect(summaryOf(scene)?.writesStopped).toEqual({
      durationMs: 21_000,
      isOngoing: false,
      isLowerBound: false,
    });
    expect(String(summaryOf(scene)?.repair)).toBe('Another process resumed members 2 and 3 after 21 s.');
  });

  it('gives no count of lost writes until the new leader is checked', async () => {
    const scene = new Scene().killLeader();
    expect(summaryOf(scene)?.writesLost.count).toBeNull();
    await scene.settle();
    expect(summaryOf(scene)?.writesLost.count).toBe(0);
  });

  it.each([
    ['repaired', 'The operator repaired the disk of member 2 after 2 s.'],
    ['undone', 'The operator undid the fault "slow disk" after 2 s.'],
    ['timedOut', 'Muster repaired the disk of member 2 after 2 s.'],
    ['resolved', 'null'],
  ] as const)('says who has ended a fault that was %s', (ending, expected) => {
    const scene = new Scene().fault(slowDisk, 2).run(2).fault(slowDisk, 2, 'healed', ending);
    expect(String(summaryOf(scene)?.repair)).toBe(expected);
  });

  it('names the client whose fault was undone', () => {
    const scene = new Scene().client(1, 2);
    const request = faultRequest.parse({ fault: { kind: 'client', mode: 'cut' }, target: '2' });
    const client = { session: '1', name: 'worker', ephemerals: 0 };
    const times = { injectedAtMs: scene.nowMs, endsAtMs: null, healedAtMs: null };
    const record = { id: 'f1', request, client, members: [2], done: [], undo: [], ...times };
    scene.service.faultChanged({ ...record, state: 'active' });
    scene.run(2).service.faultChanged({ ...record, state: 'healed' }, 'undone');
    expect(String(summaryOf(scene)?.repair)).toBe('The operator undid the fault of worker after 2 s.');
  });

  it('says when a member failure has ended without an observed repair', () => {
    const scene = new Scene().fault(slowDisk, 2).run(2).fault(slowDisk, 2, 'healed', 'resolved').run(2);
    expect(String(summaryOf(scene)?.repair)).toMatch(
      /^The ensemble was healthy after \d s\. No repair was observed\.$/,
    );
  });

  it('reports no recovery of the ensemble after a loss, or after a failure of a client', async () => {
    const lossy = new Scene().client(1, 2).fault(slowDisk, 2).run(1);
    lossy.write([{ session: 1, counter: 1, kind: 'createEphemeral', path: '/a' }]);
    await lossy.client(1, 2, { closedAtMs: lossy.nowMs }).expire([1]);
    lossy.fault(slowDisk, 2, 'healed', 'resolved');
    const idle = new Scene().client(1, 2).run(1);
    await idle.client(1, 2, { closedAtMs: idle.nowMs }).expire([1]);
    for (const scene of [lossy, idle]) {
      await scene.settle();
      expect(scene.account).toMatchObject({ endedAtMs: expect.any(Number), summary: { repair: null } });
    }
  });

  it('compares a repair by hand with one of the same causes by the autopilot', () => {
    const scene = killAndStart(new Scene(), { seconds: 11, member: 2 });
    expect(String(summaryOf(scene)?.repair)).toBe('The operator started member 2 after 11 s.');
    expect(summaryOf(scene)?.comparison).toBeNull();
    const announce = () => scene.event('autopilotActed', 3, { act: 'start' });
    killAndStart(scene, { seconds: 1, member: 3 }, announce);
    expect(String(summaryOf(scene)?.repair)).toBe('The autopilot started member 3 after 1 s.');
    expect(scene.service.list().map(({ account }) => String(account.summary.comparison?.text))).toEqual(
      Array(2).fill('Time to health: 12 s by hand, 2 s with the autopilot.'),
    );
    scene.fault(slowDisk, 2).run(2).fault(slowDisk, 2, 'healed').run(2);
    expect(summaryOf(scene)).toMatchObject({ timeToHealth: { repairedBy: ['operator'] }, comparison: null });
  });

  it('does not credit the autopilot with a start after its own has failed', () => {
    const scene = new Scene();
    killAndStart(scene, { seconds: 1, member: 2 }, () =>
      scene
        .event('autopilotActed', 2, { act: 'start' })
        .event('autopilotActed', 2, { act: 'start' }, { level: 'warn' }),
    );
    expect(summaryOf(scene)?.timeToHealth?.repairedBy).toEqual(['operator']);
  });
});

describe('the line of the workload', () => {
  const running = (profile: WorkloadProfile) => {
    const scene = new Scene();
    scene.workload = { ...scene.workload, state: 'running', request: workloadRequest.parse({ profile }) };
    return scene;
  };
  const lineOf = (scene: Scene) =>
    `${summaryOf(scene)?.workload?.verdict}: ${summaryOf(scene)?.workload?.text}`;
  const addSecond = (
    scene: Scene,
    { failed = 0, ...more }: { failed?: number } & Partial<WorkloadSecond>,
  ) => {
    const stats = { ok: 10, failed, unknown: 0, p50Ms: 1, p99Ms: 1, p999Ms: 1 };
    const rest = { probe: 'good', expiredSessions: 0, skipped: 0, gap: { fromMs: 0, toMs: 0 } } as const;
    const second = { atMs: scene.nowMs, writes: stats, reads: stats, ...rest, ...more };
    scene.workload = { ...scene.workload, seconds: [...scene.workload.seconds, second] };
    return lineOf(scene.run(1));
  };

  it('is absent without a workload', () => {
    expect(summaryOf(new Scene().killLeader().run(1))?.workload).toBeNull();
  });

  it('counts the failed requests of the default traffic', () => {
    const scene = running('mixed').killLeader();
    expect([addSecond(scene, {}), addSecond(scene, { failed: 2 })]).toEqual([
      'ok: No request of the workload has failed.',
      'failed: 4 of 44 requests failed or timed out.',
    ]);
  });

  it('reports no success while a client of the workload waits', () => {
    const scene = running('mixed').client(1, 1, { role: 'workload' }).killLeader();
    expect(addSecond(scene, {})).toBe('unknown: A client of the workload is waiting for service.');
  });

  it('confirms the total of the accounts only with an audit after the failure', () => {
    const scene = running('finance');
    addSecond(scene, { audits: { count: 3, wrong: 0 } });
    scene.killLeader();
    const audits = [undefined, { count: 2, wrong: 0 }, { count: 1, wrong: 1 }];
    expect(audits.map((audit) => addSecond(scene, { audits: audit }))).toEqual([
      'unknown: The balances have not been audited since the failure.',
      'ok: The balances still have their total.',
      'failed: The balances had a wrong total in 1 of 3 audits.',
    ]);
  });

  it('follows the registrations of the devices', async () => {
    const role = 'workload';
    const register = (session: number) =>
      [{ session, counter: session, kind: 'createEphemeral', path: `/devices/d${session}` }] as const;
    const scene = running('iot')
      .client(1, 1, { role })
      .client(2, 2, { role })
      .write(register(1))
      .write(register(2));
    expect(lineOf(scene.killLeader())).toMatch(/^unknown: Some devices are without service/);
    await scene.expire([1]);
    expect(lineOf(scene)).toBe('failed: Only 1 of 2 devices are registered.');
    scene.client(3, 2, { role }).write(register(3)).run(1);
    expect(lineOf(scene)).toBe(
      'failed: 1 of the devices lost their registration, and all have registered again.',
    );
  });

  it('says whether Kafka has kept writing', () => {
    const scene = running('kafka');
    const acknowledge = (acknowledged: number) => {
      const application = {
        name: 'kafka' as const,
        folder: '',
        active: null,
        processes: [],
        consumed: 0,
        acknowledged,
      };
      scene.workload = { ...scene.workload, application };
      return scene;
    };
    acknowledge(1).killLeader();
    expect([lineOf(acknowledge(2).run(1)), lineOf(scene.run(5)), lineOf(acknowledge(3).run(1))]).toEqual([
      'ok: Kafka kept writing.',
      'failed: Kafka has written nothing for 5 s.',
      'failed: Kafka wrote nothing for 5 s, and then continued.',
    ]);
  });
});
