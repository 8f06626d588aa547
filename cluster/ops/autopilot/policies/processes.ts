/** Members that ended, were paused, or do not move though their process is there. */
import { reasonSentence } from '../../../api/health-words.ts';
import { pageOf } from '../../../api/runbook.ts';
import type { DisplayText } from '../../../base/i18n/message.ts';
import { autopilotMessages } from '../../../base/i18n/messages/autopilot.en.ts';
import { type Advice, bearsLossOf, deedsOf, found, type Policy, type Situation } from '../situation.ts';

/** Starts after which a member that ends again is left alone. */
const startsMax = 6;
/** Before the first start; it doubles with every further one. */
const startPauseMs = 1_000;
const startPauseMaxMs = 60_000;
const fullDiskPauseMs = 30_000;

/** Never one whose directory is gone or refused: health calls that by another name, and it has its own policy. */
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
      const what = autopilotMessages.memberEndedAgain({
        member,
        startsMax,
        words: words ?? autopilotMessages.saidNothing,
      });
      const todo = autopilotMessages.readLogAnd({ member });
      return [{ kind: 'ask', member, what, todo, page: 'crash-loop' }];
    }
    const pauseMs = Math.min(startPauseMaxMs, startPauseMs * 2 ** starts.length);
    if (nowMs - Math.max(sinceMs, starts.at(-1)?.atMs ?? 0) < pauseMs) return [];
    const afterKill = process?.kind === 'crashed' && process.killed ? { afterKill: true as const } : {};
    const act = { kind: 'start', member, ...afterKill } as const;
    return [{ kind: 'act', act, why: words ?? autopilotMessages.endedWithoutWord }];
  });
};

/** Only people make room; a start without it changes nothing, and is worth a try now and then. */
function onFullDisk(
  situation: Situation,
  {
    member,
    sinceMs,
    words,
  }: { readonly member: number; readonly sinceMs: number; readonly words: DisplayText | null },
): readonly Advice[] {
  const what = autopilotMessages.memberDoesNot({ member });
  const todo = autopilotMessages.freeSpaceOn;
  const ask: Advice = { kind: 'ask', member, what, todo, page: 'full-disk' };
  const lastMs = deedsOf(situation, { kind: 'start', member }).at(-1)?.atMs ?? 0;
  if (situation.nowMs - Math.max(sinceMs, lastMs) < fullDiskPauseMs) return [ask];
  return [ask, { kind: 'act', act: { kind: 'start', member }, why: words ?? autopilotMessages.thereMayRoom }];
}

/** Somebody may only be looking at it. */
const pausedMinMs = 2_000;

export const resumePaused: Policy = (situation) =>
  found(situation, ['memberPaused'])
    .filter(({ sinceMs }) => situation.nowMs - sinceMs >= pausedMinMs)
    .map(({ member }) => ({ kind: 'act', act: { kind: 'resume', member }, why: autopilotMessages.paused }));

/** How long a member may stand still, and say nothing: a busy machine holds it up for seconds. */
const stalledMinMs = 5_000;
const silentMinMs = 20_000;
/**
 * A member under load is late, and starting anew only adds to the load. But one that stands still lets requests wait,
 * which looks the same until it has not moved at all for longer than any load explains.
 */
const overloadedMinMs = 90_000;
const restartsMax = 3;
const restartPauseMs = 10_000;

/**
 * While somebody leads, only as many as the others can do without; when nobody does, there is nothing left to
 * lose by one more that is away for a second. Restarts never overlap.
 */
export const restartStalled: Policy = (situation) =>
  found(situation, ['applyStalled', 'memberSilent']).flatMap((finding): readonly Advice[] => {
    const { member, sinceMs, kind } = finding;
    const { nowMs, ensemble } = situation;
    // Those for its settings say nothing about it.
    const restarts = deedsOf(situation, { kind: 'restart', member }).filter(
      ({ policy }) => policy === 'restartStalled',
    );
    const why = reasonSentence(finding);
    const usualMs = kind === 'memberSilent' ? silentMinMs : stalledMinMs;
    const isOverloaded = found(situation, ['overload']).length > 0;
    if (nowMs - sinceMs < (isOverloaded ? overloadedMinMs : usualMs)) return [];
    if (nowMs - (restarts.at(-1)?.atMs ?? 0) < restartPauseMs) return [];
    if (restarts.length >= restartsMax) {
      const what = autopilotMessages.afterRestarts({ restartsMax, why });
      const todo = autopilotMessages.readLogIf({ member });
      return [{ kind: 'ask', member, what, todo, page: pageOf(finding) }];
    }
    if (ensemble.leader !== null && !bearsLossOf(member, situation)) return [];
    return [{ kind: 'act', act: { kind: 'restart', member }, why }];
  });
