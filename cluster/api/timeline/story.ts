/** What the lanes say of one failure: the stop of the writes, the events in their order, and each client's outcome. */
import { type DisplayText, joinText } from '#i18n/message.ts';
import { timelineMessages as messages } from '#i18n/messages/timeline.en.ts';
import type { ClientLane, LaneMark, Lanes, TimeRange } from '../history/timeline.ts';
import {
  boundsText,
  clientWaits,
  groupWaits,
  isSlowRequest,
  mostWaiting,
  worstWait,
  writeStops,
} from './interruptions.ts';

export interface StoryEvent extends LaneMark {
  /** The time from this event until writes resumed, or null if the event did not end a write outage. */
  readonly resumedAfterMs: number | null;
}

export interface ClientOutcome {
  /** Null for a group. */
  readonly session: string | null;
  readonly name: DisplayText;
  /** The duration of its worst wait, or null if it had none. */
  readonly wait: DisplayText | null;
  readonly text: DisplayText;
  readonly verdict: 'kept' | 'regained' | 'waiting' | 'lost';
}

/** A mark can be dated slightly after the first write that its event has made possible. */
const markDelayMs = 50;

const overlaps = (a: TimeRange, b: TimeRange) => a.fromMs <= b.toMs && a.toMs > b.fromMs;

export const stopsDuring = (lanes: Lanes, period: TimeRange) =>
  writeStops(lanes).filter((stop) => overlaps(stop, period));

/** The last repair during a stop has ended it. Without one, the election has. */
export function endOfStop<Event extends { readonly kind: string; readonly atMs: number }>(
  events: readonly Event[],
  { fromMs, toMs }: TimeRange,
): Event | undefined {
  const during = events.filter(({ atMs }) => atMs >= fromMs && atMs <= toMs + markDelayMs);
  return (
    during.findLast(({ kind }) => kind === 'repair') ?? during.findLast(({ kind }) => kind === 'election')
  );
}

export function storyEvents(lanes: Lanes, period: TimeRange): readonly StoryEvent[] {
  const marks = lanes.marks.filter(
    ({ kind, atMs }) =>
      kind !== 'expiry' && kind !== 'truncation' && atMs >= period.fromMs && atMs < period.toMs,
  );
  const ended = stopsDuring(lanes, period).filter(({ toMs }) => toMs < lanes.toMs);
  const endings = new Map(ended.map((stop) => [endOfStop(marks, stop), stop.toMs]));
  return marks.map((mark) => {
    const toMs = endings.get(mark);
    return { ...mark, resumedAfterMs: toMs === undefined ? null : Math.max(0, toMs - mark.atMs) };
  });
}

/** In the order of the lanes, which begins with the worst affected. */
export function clientOutcomes(lanes: Lanes, period: TimeRange): readonly ClientOutcome[] {
  return lanes.clients.flatMap((lane): ClientOutcome | readonly [] => {
    const spans = lane.spans.filter((span) => overlaps(span, period));
    const last = spans.at(-1);
    if (last === undefined || spans[0]?.state === 'expired') return [];
    if (lane.session === null) {
      const unserved = groupWaits(lane, lanes)
        .filter((wait) => overlaps(wait, period))
        .flatMap((wait) => wait.spans);
      if (unserved.length === 0) return [];
      const verdict = unserved.includes(last) ? 'waiting' : 'regained';
      return {
        session: null,
        name: lane.name,
        wait: null,
        verdict,
        text: messages.groupUnserved({ count: mostWaiting(unserved) }),
      };
    }
    const waits = clientWaits(lane.spans, lanes).filter((wait) => overlaps(wait, period));
    const worst = worstWait(waits);
    const wait = worst === undefined ? null : boundsText(worst);
    const later = lane.laterSessions?.findLast(({ atMs }) => atMs >= period.fromMs && atMs < period.toMs);
    const session = sessionOutcome(spans, later);
    const lock = lockOutcome(spans, later !== undefined);
    const isRepeated = waits.filter((it) => isSlowRequest(it) === (worst && isSlowRequest(worst))).length > 1;
    const waited = isRepeated ? messages.longestWait : messages.waited;
    const isSilent = worst?.spans.some((span) => span.isSilent);
    const parts = [
      wait === null ? messages.didNotWait : (isSilent ? messages.wasSilent : waited)({ duration: wait }),
      session.text,
      ...(lock ? [lock.text] : []),
    ];
    const verdict = lock?.isLost ? 'lost' : session.verdict;
    return { session: lane.session, name: lane.name, wait, verdict, text: joinText(parts, ', ') };
  });
}

type Spans = ClientLane['spans'];

function sessionOutcome(
  spans: Spans,
  later: NonNullable<ClientLane['laterSessions']>[number] | undefined,
): Pick<ClientOutcome, 'text' | 'verdict'> {
  const { state, isSlow } = spans.at(-1) ?? {};
  if (state === 'expired') return { verdict: 'lost', text: messages.lostSession };
  if (state === 'waiting' && !isSlow) return { verdict: 'waiting', text: messages.stillUnserved };
  if (later === undefined) return { verdict: 'kept', text: messages.keptSession };
  // A client that has closed its session was not waiting when it opened the next one.
  if (!spans.some((span) => span.toMs === later.atMs && span.state !== 'served'))
    return { verdict: 'kept', text: messages.openedSession };
  return { verdict: 'regained', text: later.isPresumed ? messages.presumedSession : messages.renewedSession };
}

/** A client that releases its lock has not lost it. */
function lockOutcome(spans: Spans, hasNewSession: boolean) {
  const now = spans.at(-1)?.lock ?? null;
  const expiry = spans.findIndex(({ state }) => state === 'expired');
  const lost = spans[expiry - 1]?.lock;
  if (lost?.isHeld) {
    const { path } = lost;
    if (spans.slice(expiry).some(({ lock }) => lock?.isHeld && lock.path === path))
      return { isLost: false, text: messages.regainedLock({ path }) };
    return { isLost: true, text: (now?.path === path ? messages.requeued : messages.lostLock)({ path }) };
  }
  if (now === null) return null;
  const { path, isHeld } = now;
  const wasKept = !hasNewSession && spans.every(({ lock }) => lock?.isHeld && lock.path === path);
  const held = wasKept ? messages.keptLock : messages.gotLock;
  return { isLost: false, text: (isHeld ? held : messages.isQueued)({ path }) };
}
