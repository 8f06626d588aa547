/** Autopilot policies for crashed, paused and stalled members. */
import { reasonSentence } from '../../../api/health-words.ts';
import { pageOf } from '../../../api/runbook.ts';
import type { DisplayText } from '../../../base/i18n/message.ts';
import { autopilotMessages } from '../../../base/i18n/messages/autopilot.en.ts';
import { type Advice, bearsLossOf, deedsOf, found, type Policy, type Situation } from '../situation.ts';

const startsMax = 6;
/** Doubles after each start. */
const startPauseMs = 1_000;
const startPauseMaxMs = 60_000;
const fullDiskPauseMs = 30_000;

/** A missing or rejected data directory is a different finding, which `replaceLost` handles. */
export const restartCrashed: Policy = (situation) => {
  const { ensemble, nowMs } = situation;
  return found(situation, ['memberDown', 'crashLoop']).flatMap((finding): readonly Advice[] => {
    const { member, words, sinceMs } = finding;
    if (finding.kind === 'memberDown' && finding.state !== 'crashed') return [];
    const starts = deedsOf(situation, { kind: 'start', member }).filter(({ act }) => !('afterKill' in act));
    const process = ensemble.members.find(({ id }) => id === member)?.process;
    const isFull = process?.kind === 'crashed' && process.code === 'noSpace';
    if (isFull) return onFullDisk(situation, finding);
    if (starts.length >= startsMax) {
      const what = autopilotMessages.crashLoop({
        member,
        attempts: startsMax,
        reason: words ?? autopilotMessages.noErrorMessage,
      });
      const todo = autopilotMessages.crashLoopHint({ member });
      return [{ kind: 'ask', member, what, todo, page: 'crash-loop' }];
    }
    const pauseMs = Math.min(startPauseMaxMs, startPauseMs * 2 ** starts.length);
    if (nowMs - Math.max(sinceMs, starts.at(-1)?.atMs ?? 0) < pauseMs) return [];
    const afterKill = process?.kind === 'crashed' && process.killed ? { afterKill: true as const } : {};
    const act = { kind: 'start', member, ...afterKill } as const;
    return [{ kind: 'act', act, why: words ?? autopilotMessages.exitedWithoutError }];
  });
};

/** Asks the operator to free space, and retries periodically because a failed start is harmless. */
function onFullDisk(
  situation: Situation,
  {
    member,
    sinceMs,
    words,
  }: { readonly member: number; readonly sinceMs: number; readonly words: DisplayText | null },
): readonly Advice[] {
  const what = autopilotMessages.diskFull({ member });
  const todo = autopilotMessages.diskFullHint;
  const ask: Advice = { kind: 'ask', member, what, todo, page: 'full-disk' };
  const lastMs = deedsOf(situation, { kind: 'start', member }).at(-1)?.atMs ?? 0;
  if (situation.nowMs - Math.max(sinceMs, lastMs) < fullDiskPauseMs) return [ask];
  return [ask, { kind: 'act', act: { kind: 'start', member }, why: words ?? autopilotMessages.spaceMayBeAvailable }];
}

/** Grace period for an operator who pauses a member briefly. */
const pausedMinMs = 2_000;

export const resumePaused: Policy = (situation) =>
  found(situation, ['memberPaused'])
    .filter(({ sinceMs }) => situation.nowMs - sinceMs >= pausedMinMs)
    .map(({ member }) => ({ kind: 'act', act: { kind: 'resume', member }, why: autopilotMessages.paused }));

/** Grace periods: a busy machine can stall a process for several seconds. */
const stalledMinMs = 5_000;
const silentMinMs = 20_000;
/**
 * Restarting an overloaded member adds load. A stalled member also queues requests and so appears overloaded;
 * only a long period without progress distinguishes the two.
 */
const overloadedMinMs = 90_000;
const restartsMax = 3;
const restartPauseMs = 10_000;

/**
 * While there is a leader, restarts a member only if the others form a quorum. Without a leader, a restart
 * cannot reduce availability. Restarts never overlap.
 */
export const restartStalled: Policy = (situation) =>
  found(situation, ['applyStalled', 'memberSilent']).flatMap((finding): readonly Advice[] => {
    const { member, sinceMs, kind } = finding;
    const { nowMs, ensemble } = situation;
    // Restarts that applied settings do not count towards the limit.
    const restarts = deedsOf(situation, { kind: 'restart', member }).filter(
      ({ policy }) => policy === 'restartStalled',
    );
    const why = reasonSentence(finding);
    const usualMs = kind === 'memberSilent' ? silentMinMs : stalledMinMs;
    const isOverloaded = found(situation, ['overload']).length > 0;
    if (nowMs - sinceMs < (isOverloaded ? overloadedMinMs : usualMs)) return [];
    if (nowMs - (restarts.at(-1)?.atMs ?? 0) < restartPauseMs) return [];
    if (restarts.length >= restartsMax) {
      const what = autopilotMessages.restartsExhausted({ attempts: restartsMax, reason: why });
      const todo = autopilotMessages.restartsExhaustedHint({ member });
      return [{ kind: 'ask', member, what, todo, page: pageOf(finding) }];
    }
    if (ensemble.leader !== null && !bearsLossOf(member, situation)) return [];
    return [{ kind: 'act', act: { kind: 'restart', member }, why }];
  });
