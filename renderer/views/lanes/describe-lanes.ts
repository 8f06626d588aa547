/** Turns the server's lanes into the data of a lane chart. */
import { Bot, Crown, Lock, Pause, Scissors, TimerOff, Unplug, Wrench, X, Zap } from 'lucide-react';
import type {
  ClientLane,
  ClientSpan,
  LaneMark,
  Lanes,
  MemberSpan,
  TimeRange,
  WriteSpan,
} from '../../../cluster/api/history/lanes.ts';
import type { DisplayText } from '../../../cluster/i18n/message.ts';
import type { LabelKey, Translate } from '../../i18n/translate.ts';
import type { Lane, LaneData, Mark, Span } from '../../ui/lanes/lane-model.ts';

export interface Wording {
  readonly t: Translate;
  readonly localize: (text: DisplayText) => string;
  readonly duration: (valueMs: number) => string;
}

type Appearance = Omit<Span, keyof TimeRange>;

/** A part of `shown` that `lanes` does not cover is unknown. */
export function describeLanes(lanes: Lanes, shown: TimeRange, wording: Wording): LaneData {
  const { t, localize, duration } = wording;
  const unknown = { style: 'unknown', label: t('lanes.unknown') } as const;
  const before =
    shown.fromMs < lanes.fromMs ? [{ ...unknown, fromMs: shown.fromMs, toMs: lanes.fromMs }] : [];
  const after = shown.toMs > lanes.toMs ? [{ ...unknown, fromMs: lanes.toMs, toMs: shown.toMs }] : [];

  /** The length of a stop is known only if the range has both of its ends, and no short spans were merged. */
  function withLength(span: Span): Span {
    if (span.style !== 'stopped' || span.shortLabel !== undefined || lanes.isCoarse) return span;
    const isCut = span.fromMs <= lanes.fromMs || span.toMs >= lanes.toMs;
    const length = `${isCut ? '≥ ' : ''}${duration(span.toMs - span.fromMs)}`;
    return { ...span, label: `${span.label} ${length}`, shortLabel: length };
  }

  function spansOf<Source extends TimeRange & { readonly state: string }>(
    sources: readonly Source[],
    describe: (source: Source) => Appearance | null,
  ): readonly Span[] {
    const spans = sources.map((source) => ({
      fromMs: source.fromMs,
      toMs: source.toMs,
      ...(describe(source) ?? unknown),
    }));
    return [...before, ...joinEqual(spans).map(withLength), ...after];
  }

  const writes: Lane = {
    key: 'writes',
    group: 'writes',
    name: t('lanes.writes'),
    spans: spansOf(lanes.writes, (span) => describeWrites(t, span)),
  };
  const members = lanes.members.map(({ member, spans }) => ({
    key: `member ${member}`,
    group: 'members',
    name: t('common.member', { id: member }),
    spans: spansOf(spans, (span) => describeMember(t, span)),
  }));
  const clients = lanes.clients.map((lane) => ({
    key: `${lane.kind} ${lane.session}`,
    group: 'clients',
    name: localize(lane.name),
    spans: spansOf(withPeakCounts(lane.spans), (span) => describeClient(t, lane, span)),
  }));
  const marks = lanes.marks.map((mark) => ({
    ...markStyles[mark.kind],
    ...(mark.by === 'autopilot' && { icon: Bot }),
    atMs: mark.atMs,
    label: localize(mark.label),
    text: localize(mark.text),
  }));
  return { lanes: [writes, ...members, ...clients], marks };
}

const markStyles: Readonly<Record<LaneMark['kind'], Pick<Mark, 'tone' | 'icon' | 'isMinor'>>> = {
  fault: { tone: 'bad', icon: Zap, isMinor: false },
  repair: { tone: 'ok', icon: Wrench, isMinor: false },
  expiry: { tone: 'bad', icon: TimerOff, isMinor: false },
  election: { tone: 'accent', icon: Crown, isMinor: true },
  truncation: { tone: 'warn', icon: Scissors, isMinor: true },
};

function describeWrites(t: Translate, { state }: WriteSpan): Appearance | null {
  if (state === 'unknown') return null;
  if (state === 'stopped') return { style: 'stopped', label: t('lanes.stopped') };
  return state === 'acknowledged'
    ? { style: 'ok', label: t('lanes.acknowledged') }
    : { style: 'neutral', label: t('lanes.available') };
}

const memberStates = {
  leader: { label: 'role.leader', style: 'leader', icon: Crown },
  follower: { label: 'role.follower', style: 'neutral' },
  learner: { label: 'membershipStatus.learner', style: 'neutral' },
  electing: { label: 'overview.noLeader', style: 'warn' },
  starting: { label: 'process.starting', style: 'warn' },
  paused: { label: 'process.paused', style: 'down', icon: Pause },
  down: { label: 'process.down', style: 'down', icon: X },
  unreachable: { label: 'process.silent', style: 'down', icon: Unplug },
} as const satisfies Record<Exclude<MemberSpan['state'], 'unknown'>, Appearance & { label: LabelKey }>;

const conditionLabels = {
  cutOff: 'lanes.cutOff',
  catchingUp: 'lanes.catchingUp',
  impaired: 'lanes.impaired',
} as const;

function describeMember(t: Translate, { state, term, condition }: MemberSpan): Appearance | null {
  if (state === 'unknown') return null;
  const appearance = memberStates[state];
  const parts = [t(appearance.label), ...(term === null ? [] : [t('overview.termOf', { term })])];
  if (condition === null || appearance.style === 'down')
    return { ...appearance, label: parts.join(' · '), shortLabel: t(appearance.label) };
  return {
    ...appearance,
    ...(condition === 'cutOff' && state !== 'leader' && { icon: Unplug }),
    style: state === 'leader' ? 'impairedLeader' : 'warn',
    label: [t(conditionLabels[condition]), ...parts].join(' · '),
    shortLabel: t(conditionLabels[condition]),
  };
}

/** `isPeak`: fewer than `count` clients waited during a part of the span. */
type PeakSpan = ClientSpan & { readonly isPeak?: boolean };

function describeClient(t: Translate, lane: ClientLane, span: PeakSpan): Appearance | null {
  const { state, count, member, lock } = span;
  const isGroup = lane.kind !== 'client';
  if (state === 'unknown') return null;
  // No client need have waited for the whole of such a span, so its label gets no length.
  if (span.isPeak)
    return { style: 'stopped', label: t('lanes.mostWaiting', { count }), shortLabel: t('lanes.waiting') };
  if (state === 'waiting')
    return {
      style: 'stopped',
      label: isGroup ? t('lanes.someWaiting', { count }) : t('lanes.waiting'),
      ...(lock?.isHeld && { icon: Lock }),
    };
  if (state === 'expired')
    return {
      style: 'down',
      icon: X,
      label: isGroup ? t('lanes.someExpired', { count }) : t('lanes.expired'),
    };
  if (lock?.isHeld) return { style: 'held', icon: Lock, label: t('lanes.holds', { path: lock.path }) };
  if (lock !== null) return { style: 'ok', label: t('lanes.queued', { path: lock.path }) };
  return { style: 'ok', label: member === null ? t('lanes.served') : t('lanes.servedBy', { member }) };
}

/** The clients of a group begin and end their waits at different times. One span then shows the most that waited. */
function withPeakCounts(spans: readonly ClientSpan[]): readonly PeakSpan[] {
  return joinAdjacent<PeakSpan>(spans, (a, b) =>
    a.state === 'waiting' && b.state === 'waiting'
      ? { ...a, count: Math.max(a.count, b.count), isPeak: a.isPeak || a.count !== b.count }
      : null,
  );
}

const joinEqual = (spans: readonly Span[]) => joinAdjacent(spans, (a, b) => (a.label === b.label ? a : null));

/** `join` returns null for spans that stay apart. */
function joinAdjacent<Item extends TimeRange>(
  spans: readonly Item[],
  join: (earlier: Item, later: Item) => Item | null,
): readonly Item[] {
  const joined: Item[] = [];
  for (const span of spans) {
    const last = joined.at(-1);
    const both = last?.toMs === span.fromMs ? join(last, span) : null;
    if (both === null) joined.push(span);
    else joined[joined.length - 1] = { ...both, toMs: span.toMs };
  }
  return joined;
}
