/** Member view fixtures. By default, each member is a running voter that follows member 1. */
import type { MemberReport, MemberView, ProcessState } from '#api/ensemble/ensemble.ts';
import type { MembershipStatus } from '#api/ensemble/membership.ts';
import type { ObservedState } from '#features/practice/health/context.ts';
import { sampleReport } from './sample-report.ts';

export const sampleNowMs = 1_000_000;

export interface SampleMember {
  readonly membership?: MembershipStatus;
  readonly process?: ProcessState;
  readonly report?: Partial<MemberReport> | null;
  /** The age of the report. */
  readonly ageMs?: number;
}

export const leads: SampleMember = { report: { role: 'leader' } };
export const follows: SampleMember = {};
export const stopped: SampleMember = { process: { kind: 'stopped' } };
export const paused: SampleMember = { process: { kind: 'paused', pid: 1 } };

export function crashedWith(
  code: string | null = null,
  reason: string | null = null,
  { killed = false } = {},
): SampleMember {
  return { process: { kind: 'crashed', exitCode: null, signal: 'SIGKILL', reason, code, killed } };
}

/** Assigns ids from 1. */
export function sampleMembers(members: readonly SampleMember[], atMs = sampleNowMs): MemberView[] {
  const voters = members.map((_, index) => ({ id: index + 1, incarnation: String(index + 1) }));
  const reported = { voters, outgoing: [], learners: [], removed: [] };
  return members.map(({ membership = 'voter', process, report, ageMs = 100 }, index) => ({
    id: index + 1,
    clientPort: index + 1,
    peerPort: index + 1,
    adminPort: 0,
    dataFolder: `/members/${index + 1}/data`,
    logFile: '',
    membership,
    process: process ?? { kind: 'up', pid: 1 },
    blocked: { to: [], from: [] },
    report: report === null ? null : sampleReport({ membership: reported, wallMs: atMs - ageMs, ...report }),
    reportedAtMs: report === null ? null : atMs - ageMs,
  }));
}

export function sampleObservedState(
  members: readonly MemberView[],
  changes: Partial<ObservedState> = {},
): ObservedState {
  return {
    clockShiftMs: 0,
    members,
    unfinished: null,
    changing: null,
    isReplacing: false,
    pending: [],
    missingDirectories: [],
    misplacedDirectories: new Map(),
    clearing: false,
    supervisorLagMs: 0,
    slowDiskMs: null,
    ...changes,
  };
}
