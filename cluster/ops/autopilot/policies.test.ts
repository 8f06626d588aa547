import { describe, expect, it } from 'vitest';
import type { AutopilotPolicy } from '../../api/autopilot.ts';
import type { BackupView } from '../../api/backups.ts';
import type { HealthReason } from '../../api/health.ts';
import { defaultSettings, showSettings } from '../../api/settings.ts';
import {
  crashedWith,
  follows,
  leads,
  sampleNowMs as nowMs,
  type SampleMember,
  stopped,
} from '../../supervisor/testing/sample-ensemble.ts';
import { backups } from './policies/backups.ts';
import { leaveSickDisk, readOnlyWhenFull } from './policies/disks.ts';
import { restartCrashed, restartStalled, resumePaused } from './policies/processes.ts';
import { mendDiverged, replaceLost } from './policies/replacements.ts';
import { type Act, type Deed, remember, type Situation } from './situation.ts';
import { down, leadsAll, refused, situation } from './testing/sample-situation.ts';

type Ensemble = Situation['ensemble'];

const did = (act: Act, agoMs: number, policy: AutopilotPolicy = 'restartCrashed'): Deed => ({
  ...{ policy, act },
  atMs: nowMs - agoMs,
  endedMs: nowMs - agoMs,
});
const start = { kind: 'start', member: 2 } as const;

describe('a crashed member', () => {
  const startedBefore = (...agosMs: readonly number[]) =>
    restartCrashed(
      situation([leadsAll, crashedWith(), follows], [down], {
        deeds: agosMs.map((agoMs) => did(start, agoMs)),
      }),
    );

  it('is started, with its exit message as the reason', () => {
    expect(startedBefore()).toEqual([{ kind: 'act', act: start, why: 'Why.' }]);
  });

  it('is restarted with exponential backoff', () => {
    expect(
      [
        startedBefore(1_900),
        startedBefore(2_000),
        startedBefore(9_000, 3_900),
        startedBefore(9_000, 4_000),
      ].map(({ length }) => length),
    ).toEqual([0, 1, 0, 1]);
  });

  it('is escalated after six starts', () => {
    expect(startedBefore(60_000, 50_000, 40_000, 30_000, 20_000, 10_000)).toMatchObject([
      { kind: 'ask', member: 2, todo: expect.stringContaining('muster start 2'), page: 'crash-loop' },
    ]);
  });

  it('has its start count reset by a manual start and not increased by kills', () => {
    const starts = [95, 90, 85, 80, 75, 70].map((agoS) => did(start, agoS * 1_000));
    const keptAfter = (uptimeMs: number) =>
      remember(situation([leadsAll, { report: { uptimeMs } }, follows], [], { deeds: starts }));
    expect(keptAfter(30_000)).toEqual([]);
    expect(keptAfter(68_000)).toEqual(starts);
    const members = [leadsAll, crashedWith(), follows];
    const kills = starts.map((deed) => ({ ...deed, act: { ...start, afterKill: true as const } }));
    expect(restartCrashed(situation(members, [down], { deeds: kills }))).toMatchObject([{ act: start }]);
  });

  it('is escalated even if it runs for a minute after each start', () => {
    const works: SampleMember = { report: { uptimeMs: 70_000 } };
    const deeds = [420, 350, 280, 210, 140, 70].map((agoS) => did(start, agoS * 1_000));
    const kept = remember(situation([leadsAll, works, follows], [], { deeds }));
    expect(
      restartCrashed(situation([leadsAll, crashedWith(), follows], [down], { deeds: kept })),
    ).toMatchObject([{ kind: 'ask', member: 2 }]);
  });

  it('is escalated and retried periodically on a full disk', () => {
    const full = [leadsAll, crashedWith('noSpace', 'Why.'), follows];
    expect(restartCrashed(situation(full, [down]))).toMatchObject([
      { kind: 'ask' },
      { kind: 'act', act: start },
    ]);
    const deeds = [did(start, 29_000)];
    expect(restartCrashed(situation(full, [down], { deeds }))).toMatchObject([{ page: 'full-disk' }]);
  });

  it('is not started if its directory is missing or it was stopped deliberately', () => {
    expect(restartCrashed(situation([leadsAll, crashedWith(), follows], [refused]))).toEqual([]);
    const stopping: HealthReason = { kind: 'memberDown', member: 2, state: 'stopped', words: null };
    expect(restartCrashed(situation([leadsAll, stopped, follows], [stopping]))).toEqual([]);
  });
});

describe('a stalled member', () => {
  const stalled = (member: number): HealthReason => ({ kind: 'applyStalled', member, applied: 9, behind: 4 });
  const restart = (member: number) => ({ act: { kind: 'restart', member } });

  it('is restarted only if the others form a quorum', () => {
    expect(restartStalled(situation([leadsAll, follows, follows], [stalled(2)]))).toMatchObject([restart(2)]);
    expect(restartStalled(situation([leadsAll, follows, crashedWith()], [stalled(2)]))).toEqual([]);
  });

  it('gets a longer grace period under overload', () => {
    const storm: HealthReason = {
      ...{ kind: 'overload', member: 1, waiting: 9_000, latencyP99Ms: 4_000, perSecond: 50 },
      clients: [],
    };
    const seen = situation([leadsAll, follows, follows], [stalled(2), storm]);
    expect(restartStalled(seen)).toEqual([]);
    expect(restartStalled({ ...seen, nowMs: nowMs + 30_000 })).toMatchObject([restart(2)]);
  });

  it('is restarted when there is no leader', () => {
    const members = [crashedWith(), follows, follows];
    expect(restartStalled(situation(members, [stalled(2), stalled(3)]))).toMatchObject([
      restart(2),
      restart(3),
    ]);
  });
});

describe('a member with an unusable data directory', () => {
  const replace = { kind: 'replace', member: 2 } as const;
  const members = [leadsAll, crashedWith(), follows];

  it('is replaced only if the others form a quorum', () => {
    expect(replaceLost(situation(members, [refused]))).toMatchObject([{ act: replace }]);
    expect(replaceLost(situation([leadsAll, crashedWith(), stopped], [refused]))).toEqual([]);
  });

  it('is not replaced if the directory belongs to another member', () => {
    expect(replaceLost(situation(members, [{ ...refused, problem: 'foreign' }]))).toEqual([]);
  });

  it('is replaced after divergence only if a majority agrees', () => {
    const differs = (majority: number[]): HealthReason => ({
      kind: 'diverged',
      member: 2,
      index: 7,
      majority,
    });
    const all = [leadsAll, follows, follows];
    expect(mendDiverged(situation(all, [differs([1, 3])]))).toMatchObject([{ act: replace }]);
    expect(mendDiverged(situation(all, [differs([])]))).toEqual([]);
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
    const goesOn = [{ act: { kind: 'continue', member: 2 } }];
    const deeds = [did(replace, 20_000)];
    expect(replaceLost(situation(members, [refused], { change, deeds }))).toMatchObject(goesOn);
    // An earlier supervisor already removed the member, so there is no finding.
    expect(
      replaceLost(situation(members, [], { change: { ...change, state: 'interrupted' } })),
    ).toMatchObject(goesOn);
    expect(replaceLost(situation(members, [refused], { change: { ...change, by: 'operator' } }))).toEqual([]);
  });
});

describe('disk policies', () => {
  it('transfer leadership to the healthy voter with the fastest disk', () => {
    const slow: HealthReason = { kind: 'slowDisk', member: 1, fsyncP99Ms: 840, othersMs: 2 };
    const fsync = (fsyncTypicalMs: number): SampleMember => ({ report: { fsyncTypicalMs } });
    expect(leaveSickDisk(situation([leadsAll, fsync(9), fsync(2)], [slow]))).toMatchObject([
      { act: { kind: 'transfer', member: 1, to: 3 } },
    ]);
    const both: HealthReason[] = [slow, { ...slow, member: 3 }];
    expect(leaveSickDisk(situation([leadsAll, fsync(9), fsync(2)], both))).toMatchObject([
      { act: { to: 2 } },
      { act: { kind: 'sendClientsAway', member: 3 } },
    ]);
  });

  it('drain clients from a slow member while a healthy follower exists', () => {
    const slow: HealthReason = { kind: 'slowDisk', member: 2, fsyncP99Ms: 840, othersMs: 2 };
    const away: SampleMember = { report: { clientsAway: true } };
    const send = { act: { kind: 'sendClientsAway', member: 2 } };
    expect(leaveSickDisk(situation([leadsAll, follows, follows], [slow]))).toMatchObject([send]);
    expect(leaveSickDisk(situation([leadsAll, follows, follows], [slow, { ...slow, member: 3 }]))).toEqual(
      [],
    );
    const deeds = [did({ kind: 'sendClientsAway', member: 2 }, 10_000)];
    expect(leaveSickDisk(situation([leadsAll, away, follows], [slow], { deeds }))).toEqual([]);
    const back = [{ act: { kind: 'letClientsBack', member: 2 } }];
    expect(leaveSickDisk(situation([leadsAll, away, follows], []))).toMatchObject(back);
    expect(leaveSickDisk(situation([leadsAll, away, crashedWith()], [slow], { deeds }))).toMatchObject(back);
  });

  it('enable read-only mode while a disk is full, then revert it', () => {
    const full: HealthReason = { kind: 'diskTrouble', member: 2, disk: 'full' };
    const shown = showSettings(defaultSettings);
    const settings = { ...shown, clients: { ...shown.clients, readOnlyMode: 'off' as const } };
    const members = [leads, follows, follows];
    const advice = (
      reasons: readonly HealthReason[],
      change: Partial<Situation>,
      deeds: readonly Deed[] = [],
    ) => readOnlyWhenFull({ ...situation(members, reasons, { settings, deeds }), ...change });
    const turn = (mode: 'on' | 'off') => ({ kind: 'readOnly', member: null, mode }) as const;
    expect(readOnlyWhenFull(situation(members, [full]))).toEqual([]);
    expect(advice([full], {})).toMatchObject([{ act: turn('on') }]);
    // Saving the setting can fail on a full disk.
    expect(advice([full], {}, [did(turn('on'), 10_000)])).toEqual([]);
    expect(advice([full], {}, [did(turn('on'), 30_000)])).toHaveLength(1);
    expect(advice([], { readOnlyUntilRoom: true })).toMatchObject([{ act: turn('off') }]);
    expect(advice([], {})).toEqual([]);
  });
});

it('resumes a paused member', () => {
  const paused = situation([leads, follows], [{ kind: 'memberPaused', member: 2 }]);
  expect(resumePaused(paused)).toMatchObject([{ act: { kind: 'resume', member: 2 } }]);
});

describe('backups', () => {
  const newest = (verified: BackupView['verified'], takenAtMs = nowMs): BackupView => ({
    ...{ name: 'one.gz', sizeBytes: 1, takenAtMs, zxid: '1', index: 1, term: 1, follows: null, znodes: 1 },
    ...{ ensemble: 'sample', cluster: null, ephemerals: 0, digest: '0', why: 'scheduled', verified },
  });
  const advice = (everyMs: number | null, found: BackupView | null) => {
    const known = { schedule: { everyMs, kept: 3 }, newest: found };
    return backups({ ...situation([leadsAll, follows, follows], []), backups: known });
  };
  const read = { atMs: nowMs, problem: null };

  it('are scheduled if no schedule exists', () => {
    expect(advice(null, null)).toMatchObject([{ act: { kind: 'scheduleBackups' } }]);
    expect(advice(60_000, newest(read))).toEqual([]);
  });

  it('are verified again after a day and retaken if corrupt', () => {
    const longAgo = { atMs: nowMs - 90_000_000, problem: null };
    expect(advice(60_000, newest(longAgo))).toMatchObject([{ act: { kind: 'verifyBackup' } }]);
    const spoilt = { atMs: nowMs, problem: 'a checksum' };
    expect(advice(60_000, newest(spoilt))).toMatchObject([{ act: { kind: 'takeBackup' } }]);
  });

  it('are escalated when overdue', () => {
    expect(advice(60_000, newest(read, nowMs - 200_000))).toMatchObject([{ kind: 'ask', page: 'no-backup' }]);
  });
});
