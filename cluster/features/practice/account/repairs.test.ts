import { describe, expect, it } from 'vitest';
import type { EnsembleChange } from '#api/ensemble/changes.ts';
import { fault } from '#api/faults/faults.ts';
import type { HealthReason } from '#api/findings/health.ts';
import { follows, type SampleMember, stopped } from '#control/supervisor/testing/sample-ensemble.ts';
import { down, ledIn, Scene } from './testing/scene.ts';

const electing: SampleMember = { report: { role: 'preCandidate', leader: null } };
const removed: SampleMember = { ...down, membership: 'lost' };

const openingOf = (scene: Scene) => {
  const { headline, reason, state } = scene.account?.summary.opening ?? {};
  return [headline, reason, state].map(String);
};
const eventsOf = (scene: Scene, wanted: string) =>
  scene.account?.events.flatMap(({ kind, text }) => (kind === wanted ? String(text) : []));

/** Member 2 is stopped, misses a write, and returns after members 1 and 3 have lost their disks. */
function loseTwoDisks(): Scene {
  const missing = [1, 3].map(
    (member): HealthReason => ({ kind: 'directoryRefused', member, problem: 'missing', lastOutput: null }),
  );
  const scene = new Scene()
    .run(1)
    .set([ledIn(2), stopped, follows], 'degraded')
    .event('memberStopped', 2)
    .run(1);
  scene.set([down, stopped, down], 'stopped', missing);
  for (const member of [1, 3]) {
    scene.faultId = `disk ${member}`;
    scene.fault(fault.parse({ kind: 'deleteFiles' }), member);
  }
  return scene.run(1).set([down, electing, down], 'noQuorum', missing).event('memberStarted', 2).run(2);
}

function forceRecovery(scene: Scene): Scene {
  const lost = [1, 3].map((member): HealthReason => ({ kind: 'memberLost', member }));
  scene.event('recoveryStarted', 2).set([down, stopped, down], 'stopped').event('memberStopped', 2);
  scene.set([removed, stopped, removed], 'stopped', lost).run(5);
  scene.set([removed, ledIn(3), removed], 'degraded', lost).event('memberStarted', 2);
  return scene.event('leaderElected', 2, { term: 3 }).event('recoveryFinished', 2).run(1);
}

describe('the account of two lost disks', () => {
  const headline = 'Members 1 and 3 lost their data, which left no quorum.';
  const reason =
    'Member 2 was shut down, and members 1 (the leader) and 3 lost all data. 2 of 3 members were down, so no majority remained.';

  it('names the disks, and not the survivor that was briefly away', () => {
    expect(openingOf(loseTwoDisks())).toEqual([
      headline,
      reason,
      'Writes are still stopped. Members 1 and 3 have no usable data.',
    ]);
  });

  it('keeps the voters of that time, and takes the steps of the recovery for one repair', () => {
    const scene = forceRecovery(loseTwoDisks());
    expect(openingOf(scene)).toEqual([
      headline,
      reason,
      'Writes are back. Members 1 and 3 must still be replaced.',
    ]);
    expect(eventsOf(scene, 'repair')).toEqual([
      'The operator started member 2.',
      'The operator began a forced recovery.',
    ]);
  });

  it.each([
    ['changeFinished', 'done', 'The operator replaced member 1.'],
    ['changeFailed', 'failed', 'The operator failed to replace member 1.'],
  ] as const)('names a replacement only by its outcome: %s', (kind, state, text) => {
    const scene = forceRecovery(loseTwoDisks());
    const change: EnsembleChange = {
      id: 'c',
      kind: 'replace',
      member: 1,
      state: 'running',
      step: 'catchUp',
      by: 'operator',
      progress: null,
      cut: null,
      error: null,
      archive: null,
      startedAtMs: scene.nowMs,
    };
    scene.view = { ...scene.view, change };
    scene.set([{ membership: 'learner' }, ledIn(3), removed], 'degraded', [
      { kind: 'replacementRunning', member: 1 },
    ]);
    scene.event('memberStarted', 1).run(1);
    expect(openingOf(scene)[2]).toContain('Member 1 is being replaced.');
    expect(eventsOf(scene, 'repair')).toHaveLength(2);
    scene.view = { ...scene.view, change: { ...change, state } };
    expect(eventsOf(scene.event(kind, 1, { change: 'replace' }), 'repair')?.slice(2)).toEqual([text]);
  });
});

it('gives a whole restore as the only cause of the stops that it makes', async () => {
  const scene = new Scene('zookeeper').run(1);
  await scene.service.duringRestore(async () => {
    const fromMs = scene.nowMs;
    scene.set([stopped, stopped, stopped], 'stopped');
    for (const member of [1, 2, 3]) scene.event('memberStopped', member);
    scene.run(3).service.addRestore({ zxid: '5', fromMs, toMs: scene.nowMs });
    scene.set([ledIn(3), follows, follows], 'healthy');
    for (const member of [1, 2, 3]) scene.event('memberStarted', member);
  });
  await scene.settle();
  expect(openingOf(scene).slice(0, 2)).toEqual([
    'Writes stopped for 3 s.',
    'The restore stopped the writes while it replaced the tree.',
  ]);
  expect(scene.lanes().marks).toEqual(['1000 Restore of the whole tree']);
});

describe('an exit that is seen after the election of a successor', () => {
  const electFirst = () =>
    new Scene()
      .run(1)
      .wait(90)
      .set([{ ...ledIn(2), ageMs: 90 }, ledIn(3), follows], 'degraded');

  it('is dated by its signal', () => {
    const scene = electFirst();
    scene.view = { ...scene.view, leader: 2 };
    scene
      .event('leaderElected', 2, { term: 3 })
      .wait(100)
      .set([down, ledIn(3), follows], 'degraded');
    scene.event('memberKilled', 1, {}, { atMs: scene.nowMs - 180 }).run(1);
    expect(scene.lanes().marks).toEqual(['1010 Member 1 killed', '1090 Member 2 elected']);
    expect(openingOf(scene).slice(0, 2)).toEqual([
      'Writes stopped for 80 ms when the leader (member 1) became unavailable.',
      'The leader (member 1) was down, so the other members had to elect a new leader.',
    ]);
  });

  it('precedes that election, if nobody has announced it', () => {
    const scene = electFirst();
    scene.view = { ...scene.view, leader: 2 };
    scene.event('leaderElected', 2, { term: 3 }).wait(100);
    scene.set([{ ...down, ...ledIn(2), ageMs: 190 }, ledIn(3), follows], 'degraded');
    scene.view = { ...scene.view, leader: 2 };
    scene.event('memberCrashed', 1, { signal: 'SIGKILL' }).run(1);
    expect(scene.lanes().marks).toEqual(['1089 Member 1 killed', '1090 Member 2 elected']);
  });
});

it('counts a stop for a leader whose suspension is found only after the election', () => {
  const scene = new Scene().run(1).wait(400);
  scene.suspendedPid = 7;
  scene.set([{ ...ledIn(2), process: { kind: 'up', pid: 7 }, ageMs: 400 }, ledIn(3), follows], 'degraded');
  scene.view = { ...scene.view, leader: 2 };
  scene.event('leaderElected', 2, { term: 3 }).run(1);
  expect(scene.account?.summary.writesStopped.durationMs).toBe(400);
});

describe('a symptom of several members', () => {
  it('names all that have reported it', () => {
    const scene = new Scene().set([ledIn(2), follows, follows], 'degraded');
    for (const member of [2, 1, 2, 3]) scene.event('diskFull', member);
    expect(scene.texts[0]?.[0]).toBe('The disks of members 1 (the leader), 2 and 3 were full.');
  });

  it('names the finding of each', () => {
    const scene = new Scene().set([ledIn(2), follows, follows], 'degraded');
    for (const member of [2, 3])
      scene.event('alertRaised', member, {}, { finding: { kind: 'memberRepairing', member } });
    expect(scene.texts[0]?.[0]).toMatch(/^Member 2 .*; member 3 /);
  });
});
