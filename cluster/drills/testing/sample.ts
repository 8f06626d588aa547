/** Test fixtures: a minimal drill, and observations of a healthy three-member ensemble led by member 1. */

import type { EndState } from '#api/drills/drill-report.ts';
import type { OperatorAction } from '#api/drills/drills.ts';
import type { MemberReport, MemberView } from '#api/ensemble/ensemble.ts';
import { defaultSettings, redactSettings } from '#api/ensemble/settings.ts';
import type { Fault, FaultRecord } from '#api/faults/faults.ts';
import type { WorkloadSecond, WorkloadVerdict } from '#api/workload/workload.ts';
import { sampleReport } from '#control/supervisor/testing/sample-report.ts';
import { type Drill, drillFile } from '../drill-file.ts';
import type { Observation } from '../observation.ts';
import type { RunRecord } from '../scoring/run-record.ts';

export const minimalDrillFile = {
  id: 'T01',
  title: 'A leader dies',
  level: 1,
  mode: 'automatic',
  sources: ['etcd: failure modes, leader failure'],
  briefing: 'Watch.',
  roles: { leader: 'leader', other: 'follower' },
  steadyState: [{ probe: 'health', tolerance: 'healthy' }],
  method: [{ fault: { kind: 'kill' }, target: '$leader' }],
  symptoms: 'Writes pause.',
  diagnosis: { question: 'What is wrong?', answer: { members: ['$leader'], cause: 'processTerminated' } },
  hints: ['Look.', 'Look at the members.', 'One process ended.'],
  accepted: ['Start $leader again.'],
  success: [{ probe: 'health', tolerance: 'healthy' }],
  par: { detect: '5s', locate: '10s', recover: '20s' },
  operators: {
    reference: [{ command: 'member.start', with: { member: '$leader' } }],
    wrong: [{ name: 'idle', why: 'The member stays down.', steps: [], expectedFindings: ['notRecovered'] }],
  },
};

export const sampleDrill: Drill = drillFile.parse(minimalDrillFile);
export const sampleRoles = new Map([
  ['leader', 1],
  ['other', 2],
]);

/** Wall time at which the run clock was 0. `injectedAtMs` is on the run clock. */
export const startedWallMs = 1_800_000_000_000;
export const injectedAtMs = 20_000;

export function memberWith(id: number, changes: Partial<MemberView> = {}): MemberView {
  return {
    id,
    clientPort: 2180 + id,
    peerPort: 2280 + id,
    adminPort: 2380 + id,
    dataFolder: `/members/${id}`,
    logFile: `/members/${id}/log/member.log`,
    membership: 'voter',
    process: { kind: 'up', pid: 1000 + id },
    blocked: { to: [], from: [] },
    report: reportWith(id),
    reportedAtMs: startedWallMs,
    ...changes,
  };
}

export function reportWith(id: number, changes: Partial<MemberReport> = {}): MemberReport {
  return sampleReport({
    role: id === 1 ? 'leader' : 'follower',
    zxid: '8589934692',
    links: [1, 2, 3]
      .filter((peer) => peer !== id)
      .map((peer) => ({ id: peer, heardMsAgo: 20, roundTripMs: 1, losses: 0 })),
    connections: 4,
    incarnation: `a${id}`,
    ...changes,
  });
}

export function ensembleWith(changes: Partial<Observation['ensemble']> = {}): Observation['ensemble'] {
  return {
    name: 'test',
    engine: 'raft',
    connect: '127.0.0.1:2181',
    leader: 1,
    term: 2,
    health: { level: 'healthy', working: 3, total: 3, tolerance: 1, sinceMs: startedWallMs, reasons: [] },
    settings: redactSettings(defaultSettings),
    members: [1, 2, 3].map((id) => memberWith(id)),
    change: null,
    autopilot: { policies: [], needsPerson: [] },
    ...changes,
  };
}

const tally = { ok: 20, failed: 0, unknown: 0, p50Ms: 1, p99Ms: 4, p999Ms: 6 };

/** `second` counts from the start of the run. */
export function secondAt(second: number, changes: Partial<WorkloadSecond> = {}): WorkloadSecond {
  const atMs = startedWallMs + second * 1_000;
  return {
    atMs,
    writes: tally,
    reads: tally,
    probe: 'good',
    expiredSessions: 0,
    skipped: 0,
    gap: { fromMs: atMs, toMs: atMs + 30 },
    ...changes,
  };
}

/** An observation 10 s after the injection. */
export function observationWith(changes: Partial<Observation> = {}): Observation {
  const nowMs = injectedAtMs + 10_000;
  return {
    nowMs,
    wallMs: startedWallMs + nowMs,
    ensemble: ensembleWith(),
    samples: [],
    comparison: null,
    workload: {
      state: 'running',
      problem: null,
      request: null,
      seconds: Array.from({ length: 30 }, (_, second) => secondAt(second)),
      totals: { acknowledged: 600, unknown: 0, refused: 0, failed: 0, reads: 600 },
      servers: null,
      historyFile: null,
    },
    events: [],
    injectedAtMs,
    before: ensembleWith(),
    faults: [],
    actions: [],
    backups: [],
    znodes: new Map(),
    subtrees: new Map(),
    ...changes,
  };
}

export function activeFault(fault: Fault, members: readonly number[]): FaultRecord {
  return {
    id: 'f1',
    request: { fault, target: members.join(','), durationMs: null, probability: 1, seed: null },
    members: [...members],
    state: 'active',
    injectedAtMs: 0,
    endsAtMs: null,
    healedAtMs: null,
    done: [],
    undo: [],
  };
}

export const cleanVerdict: WorkloadVerdict = {
  acknowledged: 900,
  unknown: 2,
  refused: 0,
  lost: [],
  lostCount: 0,
  lostByCut: 0,
  lostSpanMs: 0,
  unjudged: 0,
  resurrected: 1,
  phantom: 0,
  foreignZnodes: 0,
  failed: 0,
  duplicate: 0,
  linearizability: { verdict: 'ok', summary: 'linearizable', counterExample: null },
  broken: [],
  read: 3,
  unread: [],
};

/** A 3 s outage: declared at 3 s, diagnosed at 7 s, recovered at 9 s. */
export function recordWith(changes: Partial<RunRecord> = {}): RunRecord {
  const correctDiagnosis = { members: [1], cause: 'processTerminated' } as const;
  const range = { fromMs: startedWallMs, toMs: startedWallMs + 70_000 };
  return {
    run: 'r1',
    lanes: {
      ...range,
      recorded: range,
      engine: 'raft',
      writes: [],
      members: [],
      clients: [],
      marks: [],
      isCoarse: false,
    },
    drill: sampleDrill,
    roles: sampleRoles,
    operator: 'person',
    autopilot: false,
    seed: 's',
    startedWallMs,
    endedWallMs: startedWallMs + 70_000,
    injectedAtMs,
    injectionEndMs: injectedAtMs + 100,
    alarmedAtMs: injectedAtMs + 600,
    reportedAtMs: injectedAtMs + 600,
    recoveredAtMs: injectedAtMs + 9_000,
    endedAtMs: injectedAtMs + 39_000,
    ending: { kind: 'recovered' },
    declaredAtMs: [injectedAtMs + 3_000],
    diagnoses: [
      {
        atMs: injectedAtMs + 7_000,
        diagnosis: { ...correctDiagnosis, members: [1] },
        right: true,
        partly: false,
      },
    ],
    decision: undefined,
    commands: [],
    wasMachineSlow: false,
    hintsTaken: 0,
    unassisted: false,
    assisted: false,
    surprise: false,
    requiresDiagnosis: true,
    hasUsedDoctor: false,
    failedCondition: null,
    unmetConditions: [],
    evidence: [],
    reference: [],
    actions: [],
    skippedPrecautions: [],
    relevantRemark: null,
    injected: [{ atMs: injectedAtMs, what: 'kill member 1', members: [1], decoy: false }],
    faults: [],
    timeline: [],
    seconds: Array.from({ length: 60 }, (_, second) => {
      const gap = { fromMs: startedWallMs + injectedAtMs, toMs: startedWallMs + (second + 1) * 1_000 };
      return second >= 20 && second < 23 ? secondAt(second, { probe: 'bad', gap }) : secondAt(second);
    }),
    verdict: cleanVerdict,
    before: ensembleWith(),
    after: ensembleWith(),
    digests: 'equal',
    endState: endStateWith({ hasRestarted: true }),
    measured: null,
    recoverableZxid: null,
    autopilotLog: [],
    ...changes,
  };
}

export function unsafeRestart(atMs: number): OperatorAction {
  return {
    atMs,
    command: 'member.restart',
    input: { member: 2 },
    text: 'restart member 2',
    outcome: 'done',
    problem: null,
    members: [2],
    disturbed: [2],
    unsafe: [{ kind: 'twoVotersDown', penalty: 6, why: 'The leader had been killed.' }],
  };
}

export function endStateWith(changes: Partial<EndState>): EndState {
  const lists = { harm: [], unknown: [], needlessChanges: [], differences: [] };
  return { ...lists, isTreeCompared: true, hasRestarted: false, ...changes };
}
