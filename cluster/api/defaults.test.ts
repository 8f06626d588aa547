import { describe, expect, it } from 'vitest';
import { causesByLayer, incidentCause } from './drills/incident-causes.ts';
import { type AutopilotView, autopilotView } from './ensemble/autopilot.ts';
import { faultTarget } from './faults/definition/settings.ts';
import {
  type ComponentRepair,
  componentRepair,
  type DirectoryAction,
  directoryAction,
  type FaultRequest,
  fault,
  faultRequest,
  type HealReport,
  healReport,
} from './faults/faults.ts';
import { type Safeguards, safeguards } from './faults/safeguards.ts';
import {
  type BackupSchedule,
  type BackupView,
  backupSchedule,
  backupView,
  type RestoreRequest,
  restoreRequest,
  type TreeDifference,
  treeDifference,
} from './recovery/backups.ts';
import {
  type WorkloadRequest,
  type WorkloadView,
  workloadRequest,
  workloadView,
} from './workload/workload.ts';

describe('faults', () => {
  it('has one kind for each of the 26 primitives', () => {
    expect(fault.options).toHaveLength(26);
  });

  it('applies defaults to a request', () => {
    const request: FaultRequest = faultRequest.parse({ fault: { kind: 'slowDisk' }, target: 'leader' });
    expect(request).toEqual({
      fault: { kind: 'slowDisk', delayMs: 500 },
      target: 'leader',
      durationMs: null,
      probability: 1,
      seed: null,
    });
  });

  it.each(['3', '1,2', 'leader', 'follower', 'minority', 'all', 'random:2'])(
    'accepts the target %s',
    (text) => {
      expect(faultTarget.safeParse(text).success).toBe(true);
    },
  );

  it.each(['', '0', '1,', 'leaders', 'random:9'])('rejects the target %j', (text) => {
    expect(faultTarget.safeParse(text).success).toBe(false);
  });

  it('enables all safeguards by default', () => {
    const parsed: Safeguards = safeguards.parse({ logRepair: 'off' });
    expect(Object.values(parsed).filter((value) => value === 'off')).toHaveLength(1);
  });

  it('parses repairs, directory actions and heal reports', () => {
    const repair: ComponentRepair = componentRepair.parse({ component: 'links' });
    const action: DirectoryAction = directoryAction.parse({ member: 1, operation: 'archive' });
    const report: HealReport = healReport.parse({ healed: ['f1'], stuck: [], probes: [] });
    expect([repair.member, action.from, report.healed]).toEqual([null, null, ['f1']]);
  });
});

it('has no duplicate root causes', () => {
  expect(new Set(incidentCause.options).size).toBe(Object.values(causesByLayer).flat().length);
});

it('parses workload, backup and autopilot values with defaults', () => {
  const request: WorkloadRequest = workloadRequest.parse({ profile: 'iot' });
  const view: WorkloadView = workloadView.parse({
    state: 'off',
    problem: null,
    request,
    seconds: [],
    totals: { acknowledged: 0, unknown: 0, refused: 0, failed: 0, reads: 0 },
    servers: null,
    historyFile: null,
  });
  const backup: BackupView = backupView.parse({
    name: 'muster-1.backup',
    sizeBytes: 1,
    takenAtMs: 1,
    zxid: '4294967296',
    index: 1,
    term: 1,
    znodes: 1,
    ephemerals: 0,
    digest: '00',
    ensemble: 'muster',
    cluster: 'a1',
    follows: null,
    why: 'asked',
    verified: null,
  });
  const schedule: BackupSchedule = backupSchedule.parse({ everyMs: null, kept: 3 });
  const restore: RestoreRequest = restoreRequest.parse({ backup: backup.name });
  const difference: TreeDifference = treeDifference.parse({
    added: 0,
    changed: 0,
    removed: 0,
    kept: 0,
    unchanged: 1,
    skipped: 0,
    listed: [],
  });
  const autopilot: AutopilotView = autopilotView.parse({ policies: [], needsPerson: [] });
  expect([
    view.request?.deadlineMs,
    schedule.kept,
    restore.path,
    difference.added,
    autopilot.policies,
  ]).toEqual([1_000, 3, '/', 0, []]);
});
