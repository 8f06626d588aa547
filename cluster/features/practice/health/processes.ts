/** Health rule for members that are down, paused, unresponsive, crash-looping or have an unusable directory. */
import type { MemberView, ProcessState } from '#api/ensemble/ensemble.ts';
import type { HealthReason } from '#api/findings/health.ts';
import type { HealthContext } from './context.ts';
import type { HealthRule } from './rule.ts';

/** The window is long enough to detect crashes that are minutes apart. */
const loopCrashesMin = 3;
const loopWindowMs = 10 * 60_000;

/** Startup error codes, from the member or the supervisor, that indicate a data directory problem. */
const directoryProblems = new Map<string, Extract<HealthReason, { kind: 'directoryRefused' }>['problem']>([
  ['directoryVanished', 'missing'],
  // The supervisor checks the directory before a start, so the member must have used a different path.
  ['notInitialised', 'elsewhere'],
  ['missing', 'damaged'],
  ['corrupt', 'damaged'],
  ['foreign', 'foreign'],
  ['olderCopy', 'outdated'],
  ['removedMember', 'givenUp'],
]);

interface ProcessHistory {
  readonly state: ProcessState['kind'];
  /** Times of unexpected exits, oldest first. */
  readonly crashesMs: readonly number[];
  /** The report timeout restarts when a paused process is resumed. */
  readonly resumedMs: number | null;
}
type ProcessHistories = ReadonlyMap<number, ProcessHistory>;

export const processRule: HealthRule<ProcessHistories> = {
  initialState: new Map(),
  nextState: (histories, { members, nowMs }) =>
    new Map(members.map(({ id, process }) => [id, updateHistory(histories.get(id), process, nowMs)])),
  reasons: (context, histories) =>
    context.members.flatMap((member) => reasonOf(member, context, histories.get(member.id))),
};

function updateHistory(
  before: ProcessHistory | undefined,
  process: ProcessState,
  nowMs: number,
): ProcessHistory {
  const recent = (before?.crashesMs ?? []).filter((atMs) => nowMs - atMs < loopWindowMs);
  // A crash before the first sample has an unknown time and is not counted.
  const isNew = before !== undefined && before.state !== 'crashed';
  // A rejected data directory is a failed start, not a crash.
  const hasCrashed =
    isNew && process.kind === 'crashed' && !process.killed && !directoryProblems.has(process.code ?? '');
  const hasResumed = before?.state === 'paused' && process.kind === 'up';
  return {
    state: process.kind,
    crashesMs: hasCrashed ? [...recent, nowMs] : recent,
    resumedMs: hasResumed ? nowMs : (before?.resumedMs ?? null),
  };
}

function reasonOf(
  member: MemberView,
  { nowMs, missingDirectories, misplacedDirectories, changing, reportTimeoutMs, leader }: HealthContext,
  history: ProcessHistory | undefined,
): readonly HealthReason[] {
  const { id, process, reportedAtMs, membership } = member;
  if (membership === 'lost') return [{ kind: 'memberLost', member: id }];
  if (missingDirectories.includes(id) && id !== changing) {
    const lastOutput = process.kind === 'crashed' ? process.reason : null;
    const configured = misplacedDirectories.get(id);
    return configured === undefined
      ? [{ kind: 'directoryRefused', member: id, problem: 'missing', lastOutput }]
      : [{ kind: 'directoryRefused', member: id, problem: 'elsewhere', lastOutput, configured }];
  }
  // A joining member does not affect quorum and may not have started yet.
  const isJoining = membership === 'creating' || membership === 'joining';
  if (isJoining && (process.kind === 'stopped' || process.kind === 'starting')) return [];
  switch (process.kind) {
    case 'paused':
      return [{ kind: 'memberPaused', member: id }];
    case 'up': {
      const silentMs = reportedAtMs === null ? 0 : nowMs - Math.max(reportedAtMs, history?.resumedMs ?? 0);
      if (silentMs <= reportTimeoutMs) return [];
      const role = leader?.id === id ? { isLeader: true } : { wasLeader: true };
      return [
        {
          kind: 'memberUnresponsive',
          member: id,
          silentMs,
          ...(member.report?.role === 'leader' && role),
        },
      ];
    }
    case 'crashed':
      return [crashFinding(id, process, history?.crashesMs ?? [])];
    default:
      return [{ kind: 'memberDown', member: id, state: process.kind, lastOutput: null }];
  }
}

function crashFinding(
  member: number,
  { code, killed, reason: lastOutput }: Extract<ProcessState, { kind: 'crashed' }>,
  crashesMs: readonly number[],
): HealthReason {
  const problem = directoryProblems.get(code ?? '');
  if (problem !== undefined) return { kind: 'directoryRefused', member, problem, lastOutput };
  if (killed || crashesMs.length < loopCrashesMin)
    return { kind: 'memberDown', member, state: 'crashed', lastOutput };
  const withinMs = (crashesMs.at(-1) ?? 0) - (crashesMs[0] ?? 0);
  return { kind: 'crashLoop', member, crashes: crashesMs.length, withinMs, lastOutput };
}
