/** Autopilot policies for crashed, paused and stalled members. */
import { findingText, runbookPageOf } from '../../../../api/findings/findings.ts';
import type { DisplayText } from '../../../../i18n/message.ts';
import { autopilotMessages } from '../../../../i18n/messages/autopilot.en.ts';
import {
  type Advice,
  findingsOfKind,
  hasQuorumWithout,
  type Policy,
  type PolicyContext,
  pastActions,
} from '../policy.ts';

const startsMax = 6;
/** Doubles after each start. */
const backoffMs = 1_000;
const backoffMaxMs = 60_000;
const fullDiskPauseMs = 30_000;

/** A missing or rejected data directory is a different finding, which `replaceLost` handles. */
export const restartCrashed: Policy = (context) => {
  const { ensemble, nowMs } = context;
  return findingsOfKind(context, ['memberDown', 'crashLoop']).flatMap((finding): readonly Advice[] => {
    const { member, words, sinceMs } = finding;
    if (finding.kind === 'memberDown' && finding.state !== 'crashed') return [];
    const starts = pastActions(context, { kind: 'start', member }).filter(
      ({ action }) => !('afterKill' in action),
    );
    const process = ensemble.members.find(({ id }) => id === member)?.process;
    const isFull = process?.kind === 'crashed' && process.code === 'noSpace';
    if (isFull) return onFullDisk(context, finding);
    if (starts.length >= startsMax) {
      const what = autopilotMessages.crashLoop({
        member,
        attempts: startsMax,
        reason: words ?? autopilotMessages.noErrorMessage,
      });
      const todo = autopilotMessages.crashLoopHint({ member });
      return [{ kind: 'escalate', member, what, todo, page: 'crash-loop' }];
    }
    const pauseMs = Math.min(backoffMaxMs, backoffMs * 2 ** starts.length);
    if (nowMs - Math.max(sinceMs, starts.at(-1)?.atMs ?? 0) < pauseMs) return [];
    const afterKill = process?.kind === 'crashed' && process.killed ? { afterKill: true as const } : {};
    const action = { kind: 'start', member, ...afterKill } as const;
    return [{ kind: 'act', action, why: words ?? autopilotMessages.exitedWithoutError }];
  });
};

/** Asks the operator to free space, and retries periodically because a failed start is harmless. */
function onFullDisk(
  context: PolicyContext,
  {
    member,
    sinceMs,
    words,
  }: { readonly member: number; readonly sinceMs: number; readonly words: DisplayText | null },
): readonly Advice[] {
  const what = autopilotMessages.diskFull({ member });
  const todo = autopilotMessages.diskFullHint;
  const escalation: Advice = { kind: 'escalate', member, what, todo, page: 'full-disk' };
  const lastMs = pastActions(context, { kind: 'start', member }).at(-1)?.atMs ?? 0;
  if (context.nowMs - Math.max(sinceMs, lastMs) < fullDiskPauseMs) return [escalation];
  return [
    escalation,
    { kind: 'act', action: { kind: 'start', member }, why: words ?? autopilotMessages.spaceMayBeAvailable },
  ];
}

/** Grace period for an operator who pauses a member briefly. */
const pausedMinMs = 2_000;

export const resumePaused: Policy = (context) =>
  findingsOfKind(context, ['memberPaused'])
    .filter(({ sinceMs }) => context.nowMs - sinceMs >= pausedMinMs)
    .map(({ member }) => ({
      kind: 'act',
      action: { kind: 'resume', member },
      why: autopilotMessages.paused,
    }));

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
export const restartStalled: Policy = (context) =>
  findingsOfKind(context, ['applyStalled', 'memberSilent']).flatMap((finding): readonly Advice[] => {
    const { member, sinceMs, kind } = finding;
    const { nowMs, ensemble } = context;
    // Restarts that applied settings do not count towards the limit.
    const restarts = pastActions(context, { kind: 'restart', member }).filter(
      ({ policy }) => policy === 'restartStalled',
    );
    const reason = findingText(finding, ensemble.engine);
    const graceMs = kind === 'memberSilent' ? silentMinMs : stalledMinMs;
    const isOverloaded = findingsOfKind(context, ['overload']).length > 0;
    if (nowMs - sinceMs < (isOverloaded ? overloadedMinMs : graceMs)) return [];
    if (nowMs - (restarts.at(-1)?.atMs ?? 0) < restartPauseMs) return [];
    if (restarts.length >= restartsMax) {
      const what = autopilotMessages.restartsExhausted({ attempts: restartsMax, reason });
      const todo = autopilotMessages.restartsExhaustedHint({ member });
      return [{ kind: 'escalate', member, what, todo, page: runbookPageOf(finding, ensemble.engine) }];
    }
    if (ensemble.leader !== null && !hasQuorumWithout(member, context)) return [];
    return [{ kind: 'act', action: { kind: 'restart', member }, why: reason }];
  });
