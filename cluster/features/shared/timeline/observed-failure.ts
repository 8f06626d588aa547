/**
 * Reads a failure from the states of the members alone. A connection knows no more than those, and a drill must not
 * reveal more.
 */

import type { CommandInput } from '#api/commands.ts';
import type { EngineName } from '#api/engine/engines.ts';
import type { ClientLane, LaneMark, Lanes, MemberSpan, TimeRange } from '#api/history/timeline.ts';
import { writeStops } from '#api/timeline/interruptions.ts';
import { asTitle, type DisplayText } from '#i18n/message.ts';
import { accountCausesMessages as messages } from '#i18n/messages/account-causes.en.ts';
import { openingMessages } from '#i18n/messages/opening.en.ts';
import { timelineMessages } from '#i18n/messages/timeline.en.ts';
import { type EnsembleTimeline, withMargins } from './ensemble-timeline.ts';
import { nameMembers } from './member-names.ts';
import { type Consequence, type Evidence, openAccount } from './opening.ts';

interface Options {
  readonly engine: EngineName;
  readonly nowMs: number;
  /** Disturbances that are less far apart belong to one failure. */
  readonly quietMsMin: number;
  /** The members report by themselves, so an unknown state means that one is silent. */
  readonly hasReports: boolean;
  /** The losses that the lanes do not show, and the work that they leave. */
  readonly known?: (period: TimeRange) => Pick<Evidence, 'consequences' | 'remaining'>;
  readonly otherMarks?: readonly LaneMark[];
  readonly readClients?: (range: TimeRange) => readonly ClientLane[];
}

const changes = {
  down: { kind: 'fault', text: messages.wentDown, label: timelineMessages.down },
  paused: { kind: 'fault', text: messages.paused, label: timelineMessages.paused },
  unreachable: {
    kind: 'fault',
    text: timelineMessages.becameUnreachable,
    label: timelineMessages.unreachableMark,
  },
  unknown: { kind: 'fault', text: timelineMessages.stoppedReporting, label: timelineMessages.silent },
  electing: { kind: 'fault', text: timelineMessages.leftQuorum, label: timelineMessages.leftQuorumMark },
  started: { kind: 'repair', text: timelineMessages.wasStarted, label: timelineMessages.started },
  back: { kind: 'repair', text: timelineMessages.cameBack, label: timelineMessages.back },
} as const;

interface Change {
  readonly name: keyof typeof changes;
  readonly atMs: number;
  readonly members: readonly number[];
  readonly leaders: readonly number[];
}

/** A shorter silence is only a late report, and a shorter time without a leader is a part of an election. */
const briefMsMax = 3_000;
/** Equal changes within this time share a mark. */
const joinedMs = 1_000;

export function readObservedLanes(
  lanes: EnsembleTimeline,
  input: CommandInput<'lanes.read'>,
  options: Options,
): Lanes {
  const { engine, nowMs, otherMarks = [], readClients } = options;
  const recorded = lanes.recorded(nowMs);
  const members = lanes.members(recorded);
  const writes = lanes.writes.spans(recorded, nowMs);
  const isFailure = (span: MemberSpan): boolean => {
    const { state, fromMs, toMs } = span;
    if (state !== 'unknown' && state !== 'electing') return state in changes;
    const covers = (other: TimeRange) => other.fromMs < toMs && other.toMs > fromMs;
    if (toMs - fromMs < briefMsMax || lanes.gaps.ranges.some(covers)) return false;
    // A member without a leader has failed only if the others have one, apart from a brief election.
    const isLongStop = (it: Lanes['writes'][number]) =>
      it.state === 'stopped' && covers(it) && (it.toMs - it.fromMs >= briefMsMax || it.toMs >= toMs);
    return state === 'unknown' ? options.hasReports : !writes.some(isLongStop);
  };
  const operations = lanes.operations.spans(recorded);
  const isRepairStep = ({ name, atMs }: Change) =>
    changes[name].kind === 'fault' && operations.some(({ fromMs, toMs }) => fromMs <= atMs && atMs < toMs);
  const changed = joinChanges(
    members.flatMap((lane) => changesOf(lane, isFailure)).filter((change) => !isRepairStep(change)),
  ).map((change) => datedByStop(change, writes));
  const marks = [...changed.map(markOf), ...electionMarks(members), ...otherMarks].sort(
    (a, b) => a.atMs - b.atMs,
  );
  const stops = writeStops({ ...recorded, writes, marks });
  const disturbances = [
    ...stops,
    ...members.flatMap(({ spans }) =>
      spans.flatMap((span, index) => (isFailure(span) ? withNeighbours(spans, index) : [])),
    ),
    ...marks.map(({ atMs }) => ({ fromMs: atMs, toMs: atMs })),
  ];
  const period = latestPeriod(disturbances, options.quietMsMin);
  const fitted = period && input.isFitted ? withMargins(period) : null;
  const range = lanes.rangeOf(input, nowMs, fitted);
  const read = lanes.read(range, nowMs, { engine, marks, readClients: () => readClients?.(range) ?? [] });
  if (period === null) return read;
  const headline = headlineOf(
    changed.filter(({ name, atMs }) => changes[name].kind === 'fault' && atMs >= period.fromMs),
    marks.filter(({ atMs }) => atMs >= period.fromMs),
  );
  const isOver = period.toMs < nowMs;
  const during = { fromMs: period.fromMs, toMs: isOver ? Math.max(period.toMs, period.fromMs + 1) : nowMs };
  const { consequences = [], remaining = [] } = options.known?.(period) ?? {};
  const opening = openAccount({
    range: during,
    members: lanes.members({ ...during, fromMs: during.fromMs - 1 }),
    voters: lanes.voters.spans(recorded),
    operations,
    networks: [],
    writes: lanes.writes.spans(during, nowMs),
    stops: stops.filter(({ toMs }) => toMs > period.fromMs),
    consequences: [...consequences, ...read.clients.flatMap(sessionLoss)],
    remaining,
    cause: headline,
    isOver,
  });
  return {
    ...read,
    observed: { fromMs: period.fromMs, toMs: isOver ? period.toMs : null, headline, opening },
  };
}

function sessionLoss({ name: client, session, spans }: ClientLane): readonly Consequence[] {
  const expiry = spans.findIndex(({ state }) => state === 'expired');
  if (session === null || expiry < 1) return [];
  const lock = spans[expiry - 1]?.lock;
  const text = lock?.isHeld
    ? openingMessages.lostLock({ client, count: 1, paths: lock.path })
    : openingMessages.lostSessions({ clients: client, count: 1 });
  return [{ severity: 'session', text }];
}

/** A failure may have begun and ended at any moment of the unobserved times beside it. */
function withNeighbours(spans: readonly MemberSpan[], index: number): readonly TimeRange[] {
  return spans
    .slice(Math.max(0, index - 1), index + 2)
    .filter((span) => span === spans[index] || span.state === 'unknown' || span.state === 'starting');
}

function changesOf(
  { member, spans }: Lanes['members'][number],
  isFailure: (span: MemberSpan) => boolean,
): readonly Change[] {
  const found: Change[] = [];
  let known: MemberSpan | undefined;
  for (const span of spans) {
    const last = found.at(-1)?.name ?? 'back';
    const hasFailed = changes[last].kind === 'fault';
    const common = { atMs: span.fromMs, members: [member] };
    // A member that has returned needs some time to find its leader.
    const isRejoining = span.state === 'electing' && hasFailed;
    if (isFailure(span) && !isRejoining) {
      const name = span.state as Change['name'];
      if (name !== last) found.push({ ...common, name, leaders: known?.state === 'leader' ? [member] : [] });
    } else if (hasFailed && span.state !== 'unknown' && span.state !== last)
      found.push({ ...common, name: span.state === 'starting' ? 'started' : 'back', leaders: [] });
    // A leader that has been without its quorum for a while is no longer the leader.
    const isBriefElection = span.state === 'electing' && span.toMs - span.fromMs < briefMsMax;
    if (span.state !== 'unknown' && !isBriefElection) known = span;
  }
  return found;
}

/** A leader that is cut off notices it only after a timeout. It has failed since the writes stopped. */
function datedByStop(change: Change, writes: Lanes['writes']): Change {
  if (change.name !== 'electing' || change.leaders.length === 0) return change;
  const stop = writes.findLast(
    ({ state, fromMs, toMs }) =>
      state === 'stopped' && fromMs < change.atMs && change.atMs - toMs < briefMsMax,
  );
  return { ...change, atMs: stop?.fromMs ?? change.atMs };
}

function joinChanges(all: readonly Change[]): readonly Change[] {
  const joined: Change[] = [];
  for (const change of all.toSorted((a, b) => a.atMs - b.atMs)) {
    const index = joined.findLastIndex(
      ({ name, atMs }) => name === change.name && change.atMs - atMs < joinedMs,
    );
    const first = joined[index];
    if (first === undefined) joined.push(change);
    else
      joined[index] = {
        ...first,
        members: [...new Set([...first.members, ...change.members])].sort((a, b) => a - b),
        leaders: [...first.leaders, ...change.leaders],
      };
  }
  return joined;
}

const phraseOf = ({ name, members, leaders }: Change) =>
  changes[name].text({ who: nameMembers(members, leaders), count: members.length });

const sentenceOf = (cause: DisplayText) => asTitle(messages.cause({ cause }));

function markOf(change: Change): LaneMark {
  const { name, atMs, members } = change;
  const { kind, label } = changes[name];
  return {
    kind,
    atMs,
    members,
    label: asTitle(label({ who: nameMembers(members) })),
    text: sentenceOf(phraseOf(change)),
    by: null,
  };
}

/** The leader at the first observation was not seen to be elected. */
function electionMarks(members: Lanes['members']): readonly LaneMark[] {
  const startMs = Math.min(...members.map(({ spans }) => spans[0]?.fromMs ?? Number.POSITIVE_INFINITY));
  const terms = members
    .flatMap(({ member, spans }) =>
      spans.flatMap((span) => (span.state === 'leader' ? { member, ...span } : [])),
    )
    .sort((a, b) => a.fromMs - b.fromMs);
  return terms.flatMap(({ member, term, fromMs: atMs }, index): LaneMark[] => {
    const isKnown = terms
      .slice(0, index)
      .some((it) => it.member === member && it.term === term && (term !== null || it === terms[index - 1]));
    if (isKnown || atMs <= startMs) return [];
    const label = timelineMessages.elected({ member });
    return [
      {
        kind: 'election',
        atMs,
        members: [member],
        label,
        text: timelineMessages.electedText({ member }),
        by: null,
      },
    ];
  });
}

function latestPeriod(ranges: readonly TimeRange[], quietMsMin: number): TimeRange | null {
  let period: TimeRange | null = null;
  for (const { fromMs, toMs } of ranges.toSorted((a, b) => a.fromMs - b.fromMs))
    period =
      period === null || fromMs - period.toMs > quietMsMin
        ? { fromMs, toMs }
        : { fromMs: period.fromMs, toMs: Math.max(period.toMs, toMs) };
  return period;
}

function headlineOf([first, second, ...others]: readonly Change[], marks: readonly LaneMark[]): DisplayText {
  if (first === undefined) {
    const hasElection = marks.some(({ kind }) => kind === 'election');
    const fault = marks.find(({ kind }) => kind === 'fault');
    return fault?.text ?? (hasElection ? timelineMessages.leaderChanged : timelineMessages.stopWithoutCause);
  }
  if (second === undefined) return sentenceOf(phraseOf(first));
  const [member] = second.leaders;
  const isSuccessor =
    second.name === first.name &&
    second.members.length === 1 &&
    member !== undefined &&
    first.leaders.some((leader) => leader !== member);
  const causes = isSuccessor
    ? messages.thenAlso({ first: phraseOf(first), who: messages.successor({ member }) })
    : messages.thenCause({ first: phraseOf(first), second: phraseOf(second) });
  return sentenceOf(others.length === 0 ? causes : messages.moreCauses({ causes, count: others.length }));
}
