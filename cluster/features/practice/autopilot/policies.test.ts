import { describe, expect, it } from 'vitest';
import type { AutopilotPolicy } from '#api/ensemble/autopilot.ts';
import { defaultSettings, redactSettings } from '#api/ensemble/settings.ts';
import type { HealthReason } from '#api/findings/health.ts';
import type { BackupView } from '#api/recovery/backups.ts';
import type { NextStep } from '#api/recovery/next-step.ts';
import { inEnglish } from '#base/testing/in-english.ts';
import {
  crashedWith,
  follows,
  leads,
  sampleNowMs as nowMs,
  type SampleMember,
  stopped,
} from '#control/supervisor/testing/sample-ensemble.ts';
import { changeMembership, finishChange, inspect, operate } from '../next-step/steps.ts';
import { intentionOf } from './intention.ts';
import { backups } from './policies/backups.ts';
import { avoidSlowDisk, readOnlyWhenFull } from './policies/disks.ts';
import { takeSteps } from './policies/repairs.ts';
import { type Action, type ActionRecord, type PolicyContext, pruneHistory } from './policy.ts';
import { connectedLeader, missingDirectory, sampleContext, secondCrashed } from './testing/sample-context.ts';

type Ensemble = PolicyContext['ensemble'];

const pastAction = (
  action: Action,
  agoMs: number,
  policy: AutopilotPolicy = 'restartCrashed',
): ActionRecord => ({
  policy,
  action,
  atMs: nowMs - agoMs,
  endedMs: nowMs - agoMs,
});
const start = { kind: 'start', member: 2 } as const;

const withSteps =
  (policy: AutopilotPolicy, ...memberSteps: NextStep[]) =>
  (context: PolicyContext) =>
    takeSteps(policy)({ ...context, memberSteps });
const replacement = changeMembership('replace', 2, 'Damaged.');
const restartCrashed = withSteps('restartCrashed', operate('start', 2, ''));
const restartStalled = withSteps('restartStalled', operate('restart', 2, ''), operate('restart', 3, ''));
const resumePaused = withSteps('resumePaused', operate('resume', 2, ''));
const replaceLost = withSteps('replaceLost', replacement);

describe('a crashed member', () => {
  const adviceAfterStarts = (...agesMs: readonly number[]) =>
    restartCrashed(
      sampleContext([connectedLeader, crashedWith(), follows], [secondCrashed], {
        history: agesMs.map((agoMs) => pastAction(start, agoMs)),
      }),
    );

  it('is started, with its exit message as the reason', () => {
    expect(adviceAfterStarts()).toEqual([{ kind: 'act', action: start, why: 'Why.' }]);
  });

  it('is not started before the inspection, or if it must be replaced', () => {
    const context = sampleContext([connectedLeader, crashedWith(), follows], [secondCrashed]);
    expect(withSteps('restartCrashed', inspect)(context)).toEqual([]);
    expect(withSteps('restartCrashed', replacement)(context)).toEqual([]);
    expect(replaceLost(context)).toMatchObject([{ action: { kind: 'replace', member: 2 } }]);
  });

  it('is restarted with exponential backoff', () => {
    expect(
      [
        adviceAfterStarts(1_900),
        adviceAfterStarts(2_000),
        adviceAfterStarts(9_000, 3_900),
        adviceAfterStarts(9_000, 4_000),
      ].map(({ length }) => length),
    ).toEqual([0, 1, 0, 1]);
  });

  it('is escalated after six starts', () => {
    expect(inEnglish(adviceAfterStarts(60_000, 50_000, 40_000, 30_000, 20_000, 10_000))).toMatchObject([
      { kind: 'escalate', member: 2, todo: expect.stringContaining('muster start 2'), page: 'crash-loop' },
    ]);
  });

  it('has its start count reset by a manual start and not increased by kills', () => {
    const starts = [95, 90, 85, 80, 75, 70].map((agoS) => pastAction(start, agoS * 1_000));
    const historyAfter = (uptimeMs: number) =>
      pruneHistory(
        sampleContext([connectedLeader, { report: { uptimeMs } }, follows], [], { history: starts }),
      );
    expect(historyAfter(30_000)).toEqual([]);
    expect(historyAfter(68_000)).toEqual(starts);
    const members = [connectedLeader, crashedWith(), follows];
    const kills = starts.map((record) => ({ ...record, action: { ...start, afterKill: true as const } }));
    expect(restartCrashed(sampleContext(members, [secondCrashed], { history: kills }))).toMatchObject([
      { action: start },
    ]);
  });

  it('is escalated even if it runs for a minute after each start', () => {
    const running: SampleMember = { report: { uptimeMs: 70_000 } };
    const history = [420, 350, 280, 210, 140, 70].map((agoS) => pastAction(start, agoS * 1_000));
    const retained = pruneHistory(sampleContext([connectedLeader, running, follows], [], { history }));
    expect(
      restartCrashed(
        sampleContext([connectedLeader, crashedWith(), follows], [secondCrashed], { history: retained }),
      ),
    ).toMatchObject([{ kind: 'escalate', member: 2 }]);
  });

  it('is escalated and retried periodically on a full disk', () => {
    const full = [connectedLeader, crashedWith('noSpace', 'Why.'), follows];
    expect(restartCrashed(sampleContext(full, [secondCrashed]))).toMatchObject([
      { kind: 'escalate' },
      { kind: 'act', action: start },
    ]);
    const history = [pastAction(start, 29_000)];
    expect(restartCrashed(sampleContext(full, [secondCrashed], { history }))).toMatchObject([
      { page: 'full-disk' },
    ]);
  });

  it('is not started if its directory is missing or it was stopped deliberately', () => {
    expect(
      restartCrashed(sampleContext([connectedLeader, crashedWith(), follows], [missingDirectory])),
    ).toEqual([]);
    const stopping: HealthReason = { kind: 'memberDown', member: 2, state: 'stopped', lastOutput: null };
    expect(restartCrashed(sampleContext([connectedLeader, stopped, follows], [stopping]))).toEqual([]);
  });
});

describe('a stalled member', () => {
  const stalled = (member: number): HealthReason => ({ kind: 'applyStalled', member, applied: 9, behind: 4 });
  const restart = (member: number) => ({ action: { kind: 'restart', member } });

  it('is restarted only if the others form a quorum', () => {
    expect(restartStalled(sampleContext([connectedLeader, follows, follows], [stalled(2)]))).toMatchObject([
      restart(2),
    ]);
    expect(restartStalled(sampleContext([connectedLeader, follows, crashedWith()], [stalled(2)]))).toEqual(
      [],
    );
  });

  it('gets a longer grace period under overload', () => {
    const storm: HealthReason = {
      kind: 'overload',
      member: 1,
      waiting: 9_000,
      latencyP99Ms: 4_000,
      perSecond: 50,
      clients: [],
    };
    const overloaded = sampleContext([connectedLeader, follows, follows], [stalled(2), storm]);
    expect(restartStalled(overloaded)).toEqual([]);
    expect(restartStalled({ ...overloaded, nowMs: nowMs + 30_000 })).toMatchObject([restart(2)]);
  });

  it('is restarted when there is no leader', () => {
    const members = [crashedWith(), follows, follows];
    expect(restartStalled(sampleContext(members, [stalled(2), stalled(3)]))).toMatchObject([
      restart(2),
      restart(3),
    ]);
  });
});

describe('a member with an unusable data directory', () => {
  const replace = { kind: 'replace', member: 2 } as const;
  const members = [connectedLeader, crashedWith(), follows];

  it('is replaced after a delay, and only if that is its step', () => {
    const context = sampleContext(members, [missingDirectory]);
    expect(replaceLost(context)).toMatchObject([{ action: replace }]);
    expect(replaceLost({ ...context, nowMs: nowMs - 51_000 })).toEqual([]);
    expect(withSteps('replaceLost')(context)).toEqual([]);
  });

  it('is escalated after three replacements', () => {
    const history = [60_000, 40_000, 20_000].map((agoMs) => pastAction(replace, agoMs));
    expect(replaceLost(sampleContext(members, [missingDirectory], { history }))).toMatchObject([
      { kind: 'escalate' },
    ]);
  });

  it('is not replaced if the directory belongs to another member', () => {
    expect(replaceLost(sampleContext(members, [{ ...missingDirectory, problem: 'foreign' }]))).toEqual([]);
  });

  it('is replaced after divergence only by the policy for divergence', () => {
    const differs: HealthReason = { kind: 'diverged', member: 2, index: 7, majority: [1, 3] };
    const context = sampleContext([connectedLeader, follows, follows], [differs]);
    expect(withSteps('replaceDiverged', replacement)(context)).toMatchObject([{ action: replace }]);
    expect(replaceLost(context)).toEqual([]);
  });

  it('has its replacement resumed only if the autopilot started it', () => {
    const change: Ensemble['change'] = {
      id: 'x',
      kind: 'replace',
      member: 2,
      state: 'failed',
      step: 'catchUp',
      progress: null,
      cut: null,
      error: null,
      startedAtMs: 0,
      by: 'autopilot',
      archive: null,
    };
    const adviceFor = withSteps('replaceLost', finishChange(2), replacement);
    const resumes = [{ action: { kind: 'continue', member: 2 } }];
    const history = [pastAction(replace, 20_000)];
    expect(adviceFor(sampleContext(members, [missingDirectory], { change, history }))).toMatchObject(resumes);
    // An earlier supervisor already removed the member, so there is no finding.
    expect(
      adviceFor(sampleContext(members, [], { change: { ...change, state: 'interrupted' } })),
    ).toMatchObject(resumes);
    expect(
      adviceFor(sampleContext(members, [missingDirectory], { change: { ...change, by: 'operator' } })),
    ).toEqual([]);
  });
});

describe('disk policies', () => {
  it('transfer leadership to the healthy voter with the fastest disk', () => {
    const slow: HealthReason = { kind: 'slowDisk', member: 1, fsyncP99Ms: 840, othersMs: 2 };
    const fsync = (fsyncTypicalMs: number): SampleMember => ({ report: { fsyncTypicalMs } });
    expect(avoidSlowDisk(sampleContext([connectedLeader, fsync(9), fsync(2)], [slow]))).toMatchObject([
      { action: { kind: 'transfer', member: 1, to: 3 } },
    ]);
    const both: HealthReason[] = [slow, { ...slow, member: 3 }];
    expect(avoidSlowDisk(sampleContext([connectedLeader, fsync(9), fsync(2)], both))).toMatchObject([
      { action: { to: 2 } },
      { action: { kind: 'sendClientsAway', member: 3 } },
    ]);
  });

  it('drain clients from a slow member while a healthy follower exists', () => {
    const slow: HealthReason = { kind: 'slowDisk', member: 2, fsyncP99Ms: 840, othersMs: 2 };
    const drained: SampleMember = { report: { clientsAway: true } };
    const drain = { action: { kind: 'sendClientsAway', member: 2 } };
    expect(avoidSlowDisk(sampleContext([connectedLeader, follows, follows], [slow]))).toMatchObject([drain]);
    expect(
      avoidSlowDisk(sampleContext([connectedLeader, follows, follows], [slow, { ...slow, member: 3 }])),
    ).toEqual([]);
    const history = [pastAction({ kind: 'sendClientsAway', member: 2 }, 10_000)];
    expect(avoidSlowDisk(sampleContext([connectedLeader, drained, follows], [slow], { history }))).toEqual(
      [],
    );
    const accept = [{ action: { kind: 'letClientsBack', member: 2 } }];
    expect(avoidSlowDisk(sampleContext([connectedLeader, drained, follows], []))).toMatchObject(accept);
    expect(
      avoidSlowDisk(sampleContext([connectedLeader, drained, crashedWith()], [slow], { history })),
    ).toMatchObject(accept);
  });

  it('enable read-only mode while a disk is full, then revert it', () => {
    const full: HealthReason = { kind: 'diskError', member: 2, disk: 'full' };
    const defaults = redactSettings(defaultSettings);
    const settings = { ...defaults, clients: { ...defaults.clients, readOnlyMode: 'off' as const } };
    const members = [leads, follows, follows];
    const advice = (
      reasons: readonly HealthReason[],
      change: Partial<PolicyContext>,
      history: readonly ActionRecord[] = [],
    ) => readOnlyWhenFull({ ...sampleContext(members, reasons, { settings, history }), ...change });
    const setMode = (mode: 'on' | 'off') => ({ kind: 'readOnly', member: null, mode }) as const;
    expect(readOnlyWhenFull(sampleContext(members, [full]))).toEqual([]);
    expect(advice([full], {})).toMatchObject([{ action: setMode('on') }]);
    // Saving the setting can fail on a full disk.
    expect(advice([full], {}, [pastAction(setMode('on'), 10_000)])).toEqual([]);
    expect(advice([full], {}, [pastAction(setMode('on'), 30_000)])).toHaveLength(1);
    expect(advice([], { readOnlyUntilRoom: true })).toMatchObject([{ action: setMode('off') }]);
    expect(advice([], {})).toEqual([]);
  });
});

it('resumes a paused member', () => {
  const paused = sampleContext([leads, follows], [{ kind: 'memberPaused', member: 2 }]);
  expect(resumePaused(paused)).toMatchObject([{ action: { kind: 'resume', member: 2 } }]);
});

describe('backups', () => {
  const newest = (verified: BackupView['verified'], takenAtMs = nowMs): BackupView => ({
    name: 'one.gz',
    sizeBytes: 1,
    takenAtMs,
    zxid: '1',
    index: 1,
    term: 1,
    follows: null,
    znodes: 1,
    ensemble: 'sample',
    cluster: null,
    ephemerals: 0,
    digest: '0',
    why: 'scheduled',
    verified,
  });
  const advice = (everyMs: number | null, latest: BackupView | null) => {
    const state = { schedule: { everyMs, kept: 3 }, newest: latest };
    return backups({ ...sampleContext([connectedLeader, follows, follows], []), backups: state });
  };
  const read = { atMs: nowMs, problem: null };

  it('are scheduled if no schedule exists', () => {
    expect(advice(null, null)).toMatchObject([{ action: { kind: 'scheduleBackups' } }]);
    expect(advice(60_000, newest(read))).toEqual([]);
  });

  it('are verified again after a day and retaken if corrupt', () => {
    const longAgo = { atMs: nowMs - 90_000_000, problem: null };
    expect(advice(60_000, newest(longAgo))).toMatchObject([{ action: { kind: 'verifyBackup' } }]);
    const corrupt = { atMs: nowMs, problem: 'a checksum' };
    expect(advice(60_000, newest(corrupt))).toMatchObject([{ action: { kind: 'takeBackup' } }]);
  });

  it('are escalated when overdue', () => {
    expect(advice(60_000, newest(read, nowMs - 200_000))).toMatchObject([
      { kind: 'escalate', page: 'no-backup' },
    ]);
  });
});

describe('the intention of the autopilot', () => {
  const context = sampleContext([connectedLeader, crashedWith(), follows], [secondCrashed], {
    history: [pastAction(start, 500)],
  });

  it('gives the time at which the backoff ends', () => {
    const intention = intentionOf(operate('start', 2, ''), context, [restartCrashed]);
    expect(String(intention?.text)).toBe('The autopilot will start member 2.');
    expect((intention?.atMs ?? 0) - nowMs).toSatisfy((ms: number) => ms >= 1_500 && ms <= 1_550);
  });

  it('says that no enabled policy takes a step, and nothing before the finding is raised', () => {
    expect(intentionOf(operate('start', 2, ''), context, [resumePaused])).toMatchObject({ atMs: null });
    expect(intentionOf(operate('resume', 3, ''), context, [resumePaused])).toBeUndefined();
  });

  it('resumes a member that another process has suspended, but does not restart a silent one', () => {
    const silent = sampleContext(
      [connectedLeader, follows, follows],
      [{ kind: 'memberUnresponsive', member: 2, silentMs: 2_000 }],
    );
    expect(resumePaused(silent)).toMatchObject([{ action: { kind: 'resume', member: 2 } }]);
    expect(withSteps('resumePaused', operate('restart', 2, ''))(silent)).toEqual([]);
  });
});
