/** Health rule for members that are down, paused, unresponsive, crash-looping or have an unusable directory. */
import type { MemberView, ProcessState } from '../../api/ensemble.ts';
import type { HealthReason } from '../../api/health.ts';
import type { Judge } from './judge.ts';
import type { Scene } from './scene.ts';

/** The window is long enough to detect crashes that are minutes apart. */
const loopCrashesMin = 3;
const loopWindowMs = 10 * 60_000;

/** Startup error codes, from the member or the supervisor, that indicate a data directory problem. */
const refusals = new Map<string, Extract<HealthReason, { kind: 'directoryRefused' }>['problem']>([
  ['directoryVanished', 'missing'],
  // The supervisor checks the directory before a start, so the member must have used a different path.
  ['notInitialised', 'elsewhere'],
  ['missing', 'damaged'],
  ['corrupt', 'damaged'],
  ['foreign', 'foreign'],
  ['olderCopy', 'outdated'],
  ['removedSeat', 'givenUp'],
]);

interface Life {
  readonly state: ProcessState['kind'];
  /** Times of unexpected exits, oldest first. */
  readonly crashesMs: readonly number[];
  /** The report timeout restarts when a paused process is resumed. */
  readonly wokeMs: number | null;
}
type Lives = ReadonlyMap<number, Life>;

export const processes: Judge<Lives> = {
  start: new Map(),
  remember: (lives, { members, nowMs }) =>
    new Map(members.map(({ id, process }) => [id, lifeAfter(lives.get(id), process, nowMs)])),
  reasons: (scene, lives) => scene.members.flatMap((member) => reasonOf(member, scene, lives.get(member.id))),
};

function lifeAfter(before: Life | undefined, process: ProcessState, nowMs: number): Life {
  const recent = (before?.crashesMs ?? []).filter((atMs) => nowMs - atMs < loopWindowMs);
  // A crash before the first sample has an unknown time and is not counted.
  const isNew = before !== undefined && before.state !== 'crashed';
  // A rejected data directory is a failed start, not a crash.
  const ended = isNew && process.kind === 'crashed' && !process.killed && !refusals.has(process.code ?? '');
  const woke = before?.state === 'paused' && process.kind === 'up';
  return {
    state: process.kind,
    crashesMs: ended ? [...recent, nowMs] : recent,
    wokeMs: woke ? nowMs : (before?.wokeMs ?? null),
  };
}

function reasonOf(
  member: MemberView,
  { nowMs, vanished, changing, silenceMaxMs }: Scene,
  life: Life | undefined,
): readonly HealthReason[] {
  const { id, process, reportedAtMs, standing } = member;
  if (standing === 'lost') return [{ kind: 'memberLost', member: id }];
  if (vanished.includes(id) && id !== changing) {
    const words = process.kind === 'crashed' ? process.reason : null;
    return [{ kind: 'directoryRefused', member: id, problem: 'missing', words }];
  }
  // A joining member does not affect quorum and may not have started yet.
  const isNew = standing === 'making' || standing === 'joining';
  if (isNew && (process.kind === 'stopped' || process.kind === 'starting')) return [];
  switch (process.kind) {
    case 'paused':
      return [{ kind: 'memberPaused', member: id }];
    case 'up': {
      const silentMs = reportedAtMs === null ? 0 : nowMs - Math.max(reportedAtMs, life?.wokeMs ?? 0);
      return silentMs > silenceMaxMs ? [{ kind: 'memberSilent', member: id, silentMs }] : [];
    }
    case 'crashed':
      return [afterCrash(id, process, life?.crashesMs ?? [])];
    default:
      return [{ kind: 'memberDown', member: id, state: process.kind, words: null }];
  }
}

function afterCrash(
  member: number,
  { code, killed, reason: words }: Extract<ProcessState, { kind: 'crashed' }>,
  crashesMs: readonly number[],
): HealthReason {
  const problem = refusals.get(code ?? '');
  if (problem !== undefined) return { kind: 'directoryRefused', member, problem, words };
  if (killed || crashesMs.length < loopCrashesMin)
    return { kind: 'memberDown', member, state: 'crashed', words };
  const withinMs = (crashesMs.at(-1) ?? 0) - (crashesMs[0] ?? 0);
  return { kind: 'crashLoop', member, crashes: crashesMs.length, withinMs, words };
}
