/** Gives the states of the lanes their styles and words. */
import { durationText } from '#base/duration-text.ts';
import type { DisplayText } from '#i18n/message.ts';
import { timelineMessages as messages } from '#i18n/messages/timeline.en.ts';
import type { EngineName } from '../engine/engines.ts';
import type { ClientLane, ClientSpan, LaneMark, Lanes, MemberSpan, TimeRange } from '../history/timeline.ts';
import {
  boundsText,
  clientWaits,
  groupWaits,
  type Interruption,
  isSlowRequest,
  longestOf,
  mostWaiting,
  worstWait,
  writeStops,
} from './interruptions.ts';
import type { Lane, Mark, Span, TimelineData } from './lane-model.ts';
import type { MarkKind } from './lane-style.ts';

export interface Wording {
  readonly engine: EngineName;
  /** It uses the engine's noun for a member. */
  readonly localize: (text: DisplayText) => string;
}

type Look = Omit<Span, 'label' | 'shortLabel' | keyof TimeRange> & {
  readonly label: DisplayText;
  readonly shortLabel?: DisplayText;
};
type Described = Look & TimeRange;

const unknown: Look = { style: 'unknown', label: messages.notObserved };

/** A part of `shown` that `lanes` does not cover is unknown. */
export function describeTimeline(lanes: Lanes, wording: Wording, shown: TimeRange = lanes): TimelineData {
  const { engine, localize } = wording;
  const margins = [
    { ...unknown, fromMs: shown.fromMs, toMs: lanes.fromMs },
    { ...unknown, fromMs: lanes.toMs, toMs: shown.toMs },
  ].filter(({ fromMs, toMs }) => fromMs < toMs);
  const lane = (key: string, name: DisplayText, described: readonly Described[]): Lane => {
    const spans: Span[] = [];
    for (const { shortLabel, ...span } of [...described, ...margins].sort((a, b) => a.fromMs - b.fromMs)) {
      const label = localize(span.label);
      const last = spans.at(-1);
      if (last?.toMs === span.fromMs && last.label === label)
        spans[spans.length - 1] = { ...last, toMs: span.toMs };
      else
        spans.push({ ...span, label, ...(shortLabel !== undefined && { shortLabel: localize(shortLabel) }) });
    }
    return { key, group: key.split(' ')[0] ?? key, name: localize(name), spans };
  };
  const leader = currentLeader(lanes);
  const members = lanes.members.map(({ member, spans }) => {
    const look = (span: MemberSpan) =>
      describeMember(span, engine, member === leader?.member && span.term === leader.term);
    return lane(
      `member ${member}`,
      messages.member({ member }),
      spans.map((span) => at(span, look(span))),
    );
  });
  const clients = lanes.clients.map((it) =>
    lane(`client ${it.session ?? it.kind}`, it.name, describeClient(it, lanes)),
  );
  return {
    lanes: [lane('writes', messages.writes, describeWrites(lanes)), ...members, ...clients],
    marks: lanes.marks
      .filter((mark) => !isOnOwnLanes(mark, lanes))
      .map(
        (mark): Mark => ({
          kind: markKindOf(mark),
          atMs: mark.atMs,
          label: localize(mark.label),
          text: localize(mark.text),
        }),
      ),
    localize,
  };
}

/** The lane of a client shows its expiry, so a mark remains only for the clients that share a lane. */
function isOnOwnLanes({ sessions }: LaneMark, { clients }: Lanes): boolean {
  const own = clients.flatMap((lane) => [
    lane.session,
    ...(lane.laterSessions ?? []).map((it) => it.session),
  ]);
  return sessions?.every((session) => own.includes(session)) === true;
}

export const markKindOf = ({ kind, by }: LaneMark): MarkKind => (by === 'autopilot' ? by : kind);

const at = ({ fromMs, toMs }: TimeRange, look: Look): Described => ({ ...look, fromMs, toMs });

/** Draws each interruption as one span, and the other spans by `describe`. */
function withInterruptions<Source extends TimeRange>(
  spans: readonly Source[],
  interruptions: readonly Interruption<Source>[],
  describe: { interruption(interruption: Interruption<Source>): Look; span(span: Source): Look },
): readonly Described[] {
  const covered = new Set(interruptions.flatMap((it) => it.spans));
  return [
    ...spans.filter((span) => !covered.has(span)).map((span) => at(span, describe.span(span))),
    ...interruptions.map((it) => at(it, describe.interruption(it))),
  ];
}

/** Most of it was not observed. */
const isBounded = ({ fromMs, toMs, minMs }: Interruption) => minMs < 0.9 * (toMs - fromMs);

const writeLooks = {
  acknowledged: { style: 'ok', label: messages.acknowledged },
  available: { style: 'neutral', label: messages.available },
  stopped: unknown,
  unknown,
} as const satisfies Record<string, Look>;

function describeWrites(lanes: Lanes): readonly Described[] {
  const stops = writeStops(lanes);
  const longest = longestOf(stops);
  return withInterruptions(lanes.writes, stops, {
    span: ({ state }) => writeLooks[state],
    interruption: (stop) => ({
      style: isBounded(stop) ? 'bounded' : 'stopped',
      label: messages.writesStopped({ duration: boundsText(stop) }),
      shortLabel: boundsText(stop),
      isLongestWait: stop === longest,
    }),
  });
}

/** The member that leads at the end of the range, unless it is cut off or a later term has had a leader. */
export function currentLeader({ members }: Pick<Lanes, 'members'>) {
  const terms = members.flatMap(({ spans }) =>
    spans.map(({ state, term }) => (state === 'leader' && term) || 0),
  );
  // Servers that have lost their files can lead in a lower epoch, so only simultaneous leaders are compared.
  const [leader] = members
    .flatMap(({ member, spans }) => {
      const last = spans.findLast(({ state }) => state !== 'unknown');
      const isReplaced = last !== spans.at(-1) && terms.some((term) => term > (last?.term ?? 0));
      return last?.state === 'leader' && !isReplaced ? { member, ...last } : [];
    })
    .sort((a, b) => (b.term ?? 0) - (a.term ?? 0));
  return leader?.condition === 'cutOff' ? undefined : leader;
}

const termNames = { raft: messages.term, paxos: messages.ballot, zookeeper: messages.epoch };

const memberLooks = {
  leader: { style: 'leader', label: messages.leader, icon: 'crown' },
  follower: { style: 'neutral', label: messages.follower },
  learner: { style: 'neutral', label: messages.learner },
  electing: { style: 'warn', label: messages.electing },
  starting: { style: 'warn', label: messages.starting },
  paused: { style: 'down', label: messages.isPaused, icon: 'pause' },
  down: { style: 'down', label: messages.isDown, icon: 'cross' },
  unreachable: { style: 'down', label: messages.unreachable, icon: 'cut' },
  unknown,
} as const satisfies Record<MemberSpan['state'], Look>;

const conditions = {
  cutOff: messages.isCutOff,
  catchingUp: messages.catchingUp,
  impaired: messages.impaired,
};

function roleLook(state: MemberSpan['state'], engine: EngineName, isLeader: boolean): Look {
  if (state === 'leader' && !isLeader)
    return { style: 'formerLeader', label: messages.wasLeader, shortLabel: messages.led };
  if (state === 'follower' && engine === 'paxos') return { style: 'neutral', label: messages.acceptor };
  if (state === 'learner' && engine === 'zookeeper') return { style: 'neutral', label: messages.observer };
  return memberLooks[state];
}

function describeMember({ state, term, condition }: MemberSpan, engine: EngineName, isLeader: boolean): Look {
  const role = roleLook(state, engine, isLeader);
  const label =
    term === null ? role.label : messages.both({ first: role.label, second: termNames[engine]({ term }) });
  if (condition === null || role.style === 'down' || state === 'unknown')
    return { shortLabel: role.label, ...role, label };
  return {
    ...role,
    ...(condition === 'cutOff' && { icon: 'cut' }),
    style: 'warn',
    label: messages.both({ first: conditions[condition], second: label }),
    shortLabel: conditions[condition],
  };
}

function describeClient(lane: ClientLane, lanes: Lanes): readonly Described[] {
  if (lane.count > 1)
    return withInterruptions(lane.spans, groupWaits(lane, lanes), {
      span: (span) =>
        span.isSlow ? { style: 'slow', label: messages.slowMeaning } : describeService(lane, span),
      // No client need have waited for the whole span, so its label has no duration.
      interruption: ({ spans }) => ({
        style: 'stopped',
        label: messages.someUnserved({ count: mostWaiting(spans) }),
      }),
    });
  const waits = clientWaits(lane.spans, lanes);
  const worst = worstWait(waits);
  const stops = writeStops(lanes);
  const isInStop = ({ fromMs, toMs }: TimeRange) =>
    stops.some((stop) => stop.fromMs < toMs && stop.toMs > fromMs);
  // A slow request does not interrupt a lock, so the holder's lane shows only those that matter.
  const shown = waits.filter(
    (wait) => wait === worst || isInStop(wait) || !isSlowRequest(wait) || !wait.spans[0]?.lock?.isHeld,
  );
  const covered = new Set(shown.flatMap(({ spans }) => spans));
  return [
    ...lane.spans.filter((span) => !covered.has(span)).map((span) => at(span, describeService(lane, span))),
    ...shown.flatMap((wait) => describeWait(wait, { isLongestWait: wait === worst })),
  ];
}

/** An expiry divides a wait, so that it is seen after the silence or the disconnection that has caused it. */
function describeWait(
  wait: Interruption<ClientSpan>,
  rank: Pick<Look, 'isLongestWait'>,
): readonly Described[] {
  const { spans } = wait;
  const isSlow = isSlowRequest(wait);
  const style = isSlow ? 'slow' : isBounded(wait) ? 'bounded' : 'stopped';
  const duration = boundsText(wait);
  const label = (isSlow ? messages.slowFor : messages.unservedFor)({ duration });
  const expiredAtMs = spans.find(({ state }) => state === 'expired')?.fromMs;
  const silentMs = (expiredAtMs ?? wait.toMs) - wait.fromMs;
  const silence = spans.some(({ isSilent }) => isSilent)
    ? messages.silentFor({ duration: durationText(silentMs) })
    : null;
  if (expiredAtMs === undefined) {
    if (silence !== null) return [at(wait, { style, label: silence })];
    const lock = spans.every((span) => span.lock?.isHeld) ? spans[0]?.lock : null;
    if (!lock) return [at(wait, { ...rank, style, label, shortLabel: duration })];
    const both = messages.both({ first: messages.holds(lock), second: label });
    return [at(wait, { ...rank, style: 'heldUnserved', icon: 'lock', label: both, shortLabel: label })];
  }
  const before = { fromMs: wait.fromMs, toMs: expiredAtMs };
  const cause = silence ?? messages.noService;
  const expiry = messages.expiry({ count: 1 });
  return [
    at(before, { style, label: cause }),
    at(
      { fromMs: expiredAtMs, toMs: wait.toMs },
      {
        ...rank,
        style: 'down',
        icon: 'clock',
        label: messages.both({ first: expiry, second: label }),
        shortLabel: expiry,
      },
    ),
  ].filter(({ fromMs, toMs }) => fromMs < toMs);
}

function describeService(lane: ClientLane, { state, count, member, lock, fromMs }: ClientSpan): Look {
  if (state === 'expired') return { style: 'down', icon: 'clock', label: messages.expiry({ count }) };
  if (state === 'unknown') return unknown;
  const served = member === null ? messages.served : messages.servedBy({ member });
  const look: Look = lock?.isHeld
    ? { style: 'held', icon: 'lock', label: messages.holds({ path: lock.path }) }
    : { style: 'ok', label: lock === null ? served : messages.queued({ path: lock.path }) };
  const later = lane.laterSessions?.findLast(({ atMs }) => atMs <= fromMs);
  if (later === undefined) return look;
  return {
    ...look,
    label: messages.both({ first: messages.newSession, second: look.label }),
    shortLabel: messages.newSession,
  };
}
