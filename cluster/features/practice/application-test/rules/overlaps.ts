/**
 * Finds a second copy of a loop without pauses. The rate of such a loop depends on the load of the machine. But one copy
 * waits for each reply, so only a second one sends the request again while the first is unanswered.
 */

import type { Interval } from './loops.ts';
import { sum } from './period.ts';
import type { Activity, Burst } from './run-record.ts';

/** The overlaps must occur in each of these consecutive parts of the window. */
const window = { parts: 4, partMs: 3_000 };
export const overlapWindowMs = window.parts * window.partMs;
/**
 * The requests of a timer also overlap when the replies are late. But its rate does not rise, and if many of its requests
 * overlap, some of them do so more deeply than those of three loops.
 */
const notTimer = { rateRatioMin: 1.2, shareMin: 0.25, depthMax: 2 };

const within = (activities: readonly Activity[], { fromMs, toMs }: Interval): readonly Burst[] =>
  activities.flatMap(({ bursts }) => bursts.filter(({ atMs }) => atMs > fromMs && atMs <= toMs));

const sessionsIn = (activities: readonly Activity[], { fromMs }: Interval): readonly string[] =>
  activities.flatMap(({ bySession }) =>
    [...bySession].flatMap(([session, times]) => (Number(times.at(-1)) > fromMs ? session : [])),
  );

/** The interval of the round begins at its last disturbance. Returns the overlaps if they show a second loop. */
export function judgeOverlaps(
  control: Interval & { readonly activity: Activity },
  round: Interval & { readonly activities: readonly Activity[] },
): { readonly count: number; readonly sessions: readonly string[] } | 'once' | 'pending' {
  const { activities, toMs } = round;
  const usual = within([control.activity], control);
  const hasOverlaps = (bursts: readonly Burst[]) => bursts.some(({ overlapping }) => overlapping > 0);
  const isOverlapping = (part: number) =>
    hasOverlaps(
      within(activities, { fromMs: toMs - (part + 1) * window.partMs, toMs: toMs - part * window.partMs }),
    );
  if (hasOverlaps(usual) || !isOverlapping(0)) return 'once';
  if (toMs - round.fromMs < overlapWindowMs) return 'pending';
  const latest = { fromMs: toMs - overlapWindowMs, toMs };
  // One session can take over the loop of another.
  if (sessionsIn(activities, latest).length < sessionsIn([control.activity], control).length) return 'once';
  if (!Array.from({ length: window.parts }, (_, part) => part).every(isOverlapping))
    return toMs - round.fromMs < 2 * overlapWindowMs ? 'pending' : 'once';
  const bursts = within(activities, latest);
  const [count, overlapping] = [sum(bursts.map((it) => it.count)), sum(bursts.map((it) => it.overlapping))];
  const usualCount = (sum(usual.map((it) => it.count)) * overlapWindowMs) / (control.toMs - control.fromMs);
  const isShallow = bursts.every(({ depth }) => depth <= notTimer.depthMax);
  const isDoubled =
    count > notTimer.rateRatioMin * usualCount || (isShallow && overlapping >= notTimer.shareMin * count);
  return isDoubled ? { count: overlapping, sessions: bursts.flatMap((it) => it.session ?? []) } : 'once';
}
