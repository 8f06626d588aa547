/** Keeps the lanes of the writes and of the members from repeated observations, and builds the API's result. */

import type { CommandInput } from '#api/commands.ts';
import type { EngineName } from '#api/engine/engines.ts';
import {
  type ClientLane,
  type LaneMark,
  type Lanes,
  laneMarksMax,
  type MemberSpan,
  spansPerLaneMax,
  type TimeRange,
} from '#api/history/timeline.ts';
import { limitSpans, RangeSet, Track } from './spans.ts';
import { type Availability, WriteLane } from './write-lane.ts';

export type MemberState = Omit<MemberSpan, keyof TimeRange>;

export interface Voters {
  readonly count: number;
  /** The members that have a lane, and are known to have no vote. */
  readonly excluded: readonly number[];
}

/** A repair that replaces the data, and itself stops members or the writes for that. */
export type Operation = 'recovery' | 'rebuild' | 'restore';

/** `sinceMs` is earlier than the observation if a change was noticed late. */
export interface Observation {
  readonly atMs: number;
  /** The state is null during the start of an ensemble, which is no stop. */
  readonly writes: { readonly state: Availability | null; readonly sinceMs: number };
  readonly voters: Voters;
  readonly members: ReadonlyMap<number, { readonly value: MemberState; readonly sinceMs: number }>;
}

interface Additions {
  readonly engine: EngineName;
  readonly marks: readonly LaneMark[];
  /** The lanes of the clients depend on those of the members, so they are read last. */
  readonly readClients?: () => readonly ClientLane[];
}

export const unknownMember: MemberState = { state: 'unknown', term: null, condition: null };

const changesMax = 5_000;
const defaultRangeMs = 60_000;

/** The states of all lanes, from the best to the worst. */
const severities = [
  ...['acknowledged', 'available', 'served', 'follower', 'learner', 'leader', 'unknown', 'starting'],
  ...['electing', 'waiting', 'paused', 'unreachable', 'down', 'stopped', 'expired'],
];

export class EnsembleTimeline {
  readonly writes = new WriteLane();
  /** The times in which Muster itself observed nothing, for example because the computer slept. */
  readonly gaps = new RangeSet(changesMax);
  readonly voters = new Track<Voters>(changesMax, null);
  readonly operations = new Track<{ readonly kind: Operation }>(changesMax, null);
  readonly #members = new Map<number, Track<MemberState>>();
  readonly #gapMsMin: number;
  #observed: TimeRange | null = null;

  /** A longer time than `gapMsMin` between two observations is unknown. */
  constructor(gapMsMin: number) {
    this.#gapMsMin = gapMsMin;
  }

  get observedAtMs(): number | null {
    return this.#observed?.toMs ?? null;
  }

  stateOf(member: number): MemberState | null {
    return this.#members.get(member)?.latest ?? null;
  }

  memberSpans(member: number, range: TimeRange): readonly MemberSpan[] {
    return this.#members.get(member)?.spans(range) ?? [];
  }

  members(range: TimeRange): Lanes['members'] {
    return [...this.#members]
      .map(([member, track]) => ({ member, spans: track.spans(range) }))
      .filter(({ spans }) => spans.length > 0)
      .sort((a, b) => a.member - b.member);
  }

  /** The range of time that has been observed, until `nowMs`. */
  recorded(nowMs: number): TimeRange {
    return { fromMs: Math.min(this.#observed?.fromMs ?? nowMs, nowMs), toMs: nowMs };
  }

  /** Replaces the states of a member from `atMs` on. */
  correct(member: number, atMs: number, state: MemberState): void {
    this.#members.get(member)?.set(atMs, state);
  }

  observe({ atMs, writes, voters, members }: Observation): void {
    this.#markGap(atMs);
    this.voters.set(atMs, voters);
    const fromMs = Math.min(this.#observed?.fromMs ?? atMs, atMs);
    this.#observed = { fromMs, toMs: atMs };
    if (writes.state !== null) this.writes.set(Math.max(fromMs, writes.sinceMs), writes.state);
    for (const [id, track] of this.#members) if (!members.has(id)) track.set(atMs, null);
    for (const [id, { value, sinceMs }] of members) {
      const track = this.#members.get(id) ?? new Track(changesMax, unknownMember);
      this.#members.set(id, track);
      track.set(Math.max(fromMs, sinceMs), value);
    }
  }

  /** The range that a request names, within the recorded one. `fitted` is the range of its failure. */
  rangeOf(input: CommandInput<'lanes.read'>, nowMs: number, fitted: TimeRange | null = null): TimeRange {
    const startMs = this.recorded(nowMs).fromMs;
    const toMs = Math.max(startMs, Math.min(input.toMs ?? fitted?.toMs ?? nowMs, nowMs));
    const fromMs = input.fromMs ?? fitted?.fromMs ?? toMs - defaultRangeMs;
    return { fromMs: Math.min(toMs, Math.max(fromMs, startMs)), toMs };
  }

  read(range: TimeRange, nowMs: number, additions: Additions): Lanes {
    this.#markGap(nowMs);
    const writes = this.writes.spans(range, nowMs);
    const members = this.members(range);
    const clients = additions.readClients?.() ?? [];
    const marks = additions.marks.filter(({ atMs }) => atMs >= range.fromMs && atMs <= range.toMs);
    return {
      ...range,
      recorded: this.recorded(nowMs),
      engine: additions.engine,
      writes: limitSpans(writes, severityOf),
      members: members.map((lane) => ({ ...lane, spans: limitSpans(lane.spans, severityOf) })),
      clients: clients.map((lane) => ({ ...lane, spans: limitSpans(lane.spans, severityOf) })),
      marks: limitMarks(marks),
      isCoarse:
        marks.length > laneMarksMax ||
        [{ spans: writes }, ...members, ...clients].some(({ spans }) => spans.length > spansPerLaneMax),
    };
  }

  #markGap(nowMs: number): void {
    const fromMs = this.observedAtMs ?? nowMs;
    if (nowMs - fromMs <= this.#gapMsMin) return;
    this.gaps.add({ fromMs, toMs: nowMs });
    this.writes.set(fromMs, 'unknown');
    for (const track of this.#members.values()) if (track.latest !== null) track.set(fromMs, unknownMember);
  }
}

function severityOf(span: {
  readonly state: string;
  readonly condition?: string | null;
  readonly isSlow?: true | undefined;
}): number {
  if (span.isSlow) return severities.indexOf('follower');
  return Math.max(severities.indexOf(span.state), span.condition ? severities.indexOf('starting') : 0);
}

/** The range of a failure's lanes begins and ends a tenth of its length outside it, but between 1 and 10 s. */
export function withMargins({ fromMs, toMs }: TimeRange): TimeRange {
  const marginMs = Math.min(10_000, Math.max(1_000, (toMs - fromMs) / 10));
  return { fromMs: fromMs - marginMs, toMs: toMs + marginMs };
}

/** Faults and repairs are kept before other marks, and later ones before earlier ones. */
function limitMarks(marks: readonly LaneMark[]): readonly LaneMark[] {
  const rank = ({ kind }: LaneMark) => Number(kind === 'fault' || kind === 'repair');
  const kept = new Set(marks.toSorted((a, b) => rank(a) - rank(b) || a.atMs - b.atMs).slice(-laneMarksMax));
  return marks.filter((mark) => kept.has(mark)).sort((a, b) => a.atMs - b.atMs);
}
