/**
 * When an ensemble could commit writes. There are two sources, and they can disagree:
 *
 * 1. The members' reports, from which the caller derives a state. They arrive late, so a reported stop can begin
 *    before the last reply has left, and end after writes have resumed.
 * 2. The times of acknowledged writes, which prove that the ensemble worked at that instant.
 *
 * The lane is the reported states, with each reported stop shortened to its pauses between acknowledgements:
 *
 *     reported   ────[ stopped            ]────
 *     writes     | | | |            | | | | | |
 *     lane       ──────[ stopped    ]──────────
 */

import type { TimeRange, WriteSpan } from '#api/history/timeline.ts';
import { joinEqual, lengthOf, overlay, RangeSet, Track } from './spans.ts';

export type Availability = Exclude<WriteSpan['state'], 'acknowledged'>;

const rangesMax = 5_000;
/** A shorter pause between two acknowledged writes is normal at a low rate. */
const normalPauseMs = 1_000;
const recentWritesMax = 5_000;

export class WriteLane {
  readonly #reported = new Track<{ readonly state: Availability }>(rangesMax, { state: 'unknown' });
  /** The runs of acknowledgements that have only normal pauses. */
  readonly #writeRuns = new RangeSet(rangesMax);
  /** The exact time of each acknowledgement within a reported stop. */
  readonly #writesInStops = new RangeSet(rangesMax);
  /** The exact times of the latest acknowledgements, for a stop that is reported after they have arrived. */
  readonly #recentWrites: number[] = [];
  #stoppedUntilMs = 0;

  /** The last reported state. */
  get latest(): Availability | undefined {
    return this.#reported.latest?.state;
  }

  /** Reports the state from `atMs` on, which may be in the past. */
  set(atMs: number, state: Availability): void {
    if (this.latest === 'stopped') this.#stoppedUntilMs = atMs;
    this.#reported.set(atMs, { state });
    if (state !== 'stopped') return;
    const first = this.#recentWrites.findLastIndex((writeMs) => writeMs < atMs) + 1;
    for (const writeMs of this.#recentWrites.slice(first)) this.#addWriteInStop(writeMs);
  }

  acknowledge(atMs: number): void {
    this.#writeRuns.add({ fromMs: atMs, toMs: atMs + 1 }, normalPauseMs);
    // A busy supervisor can read an acknowledgement after it has seen the end of the stop.
    if (this.latest === 'stopped' || atMs < this.#stoppedUntilMs) this.#addWriteInStop(atMs);
    if (this.#recentWrites.push(atMs) > recentWritesMax) this.#recentWrites.splice(0, recentWritesMax / 2);
  }

  /** A stop is reported, and no recent acknowledgement contradicts it. */
  isStopped(nowMs: number): boolean {
    if (this.latest !== 'stopped') return false;
    const lastWriteMs = this.#writesInStops.ranges.at(-1)?.toMs ?? Number.NEGATIVE_INFINITY;
    const lastStop = this.stops({ fromMs: nowMs - 1, toMs: nowMs }, nowMs).at(-1);
    return lastStop?.toMs === nowMs || nowMs - lastWriteMs >= normalPauseMs;
  }

  /** Three layers, each of which covers the one before: the reported states, the runs of writes and the stops. */
  spans(range: TimeRange, nowMs: number): readonly WriteSpan[] {
    const withoutStops: readonly WriteSpan[] = this.#reported
      .spans(range)
      .map((span) => (span.state === 'stopped' ? { ...span, state: 'available' } : span));
    const withWrites = overlay(withoutStops, this.#writeRuns.ranges, () => ({
      state: 'acknowledged' as const,
    }));
    return joinEqual(overlay(withWrites, this.stops(range, nowMs), () => ({ state: 'stopped' as const })));
  }

  /** The real stops within each reported stop that overlaps the range. They are not cut to the range. */
  stops({ fromMs, toMs }: TimeRange, nowMs: number): readonly TimeRange[] {
    return this.#reported
      .spans({ fromMs: Number.NEGATIVE_INFINITY, toMs: nowMs })
      .filter((span) => span.state === 'stopped' && span.toMs > fromMs && span.fromMs < toMs)
      .flatMap((reported) => significantPauses(this.#pausesIn(reported)));
  }

  /** The parts into which the acknowledgements divide a reported stop. */
  #pausesIn({ fromMs, toMs }: TimeRange): readonly TimeRange[] {
    const writes = this.#writesInStops.ranges.filter((write) => write.toMs > fromMs && write.fromMs < toMs);
    const starts = [fromMs, ...writes.map((write) => write.toMs)];
    return starts.map((startMs, index) => ({ fromMs: startMs, toMs: writes[index]?.fromMs ?? toMs }));
  }

  #addWriteInStop(atMs: number): void {
    this.#writesInStops.add({ fromMs: atMs, toMs: atMs });
  }
}

/** The longest pause is the reported stop, however short it is. Another counts only if it is longer than normal. */
function significantPauses(pauses: readonly TimeRange[]): readonly TimeRange[] {
  const longestMs = Math.max(1, ...pauses.map(lengthOf));
  return pauses.filter((pause) => lengthOf(pause) >= Math.min(longestMs, normalPauseMs));
}
