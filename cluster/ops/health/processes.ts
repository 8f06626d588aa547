/** Members whose process is not there, stands still, keeps ending, or may not start on its directory. */
import type { MemberView, ProcessState } from '../../api/ensemble.ts';
import type { HealthReason } from '../../api/health.ts';
import type { Judge } from './judge.ts';
import type { Scene } from './scene.ts';

/** So many ends within this time are a loop, also when it works for minutes in between. */
const loopCrashesMin = 3;
const loopWindowMs = 10 * 60_000;

/** What a member says that refuses its directory, or who refuses it for the member, and what that comes to. */
const refusals = new Map<string, Extract<HealthReason, { kind: 'directoryRefused' }>['problem']>([
  ['directoryVanished', 'missing'],
  // Whoever starts members looks for their directories first.
  ['notInitialised', 'elsewhere'],
  ['missing', 'damaged'],
  ['corrupt', 'damaged'],
  ['foreign', 'foreign'],
  ['olderCopy', 'outdated'],
  ['removedSeat', 'givenUp'],
]);

interface Life {
  readonly state: ProcessState['kind'];
  /** When it ended without being asked to, oldest first. */
  readonly crashesMs: readonly number[];
  /** When it last went on after a pause: it could say nothing before. */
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
  // One that was down when it was first seen may have been so for days.
  const isNew = before !== undefined && before.state !== 'crashed';
  // A directory that is refused ends no process that worked.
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
  // A new member counts for nothing yet: that it takes its time is no trouble.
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
