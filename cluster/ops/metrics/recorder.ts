/**
 * Records member and workload metrics: one sample per second for an hour, and downsampled values for a day.
 * Memory use is fixed at a few megabytes for seven members.
 */
import {
  metricCoarseSamplesKept,
  metricCoarseStepMs,
  metricEventsKept,
  metricSamplesKept,
  metricStepMs,
} from '../../api/metrics.ts';
import type { TimelineEvent } from '../../api/timeline.ts';
import { Scope, type Stop } from '../../base/scope.ts';
import type { ConsoleSupervisor } from '../../server/ports.ts';
import { explains } from './explaining-events.ts';
import { clientFigures, freshReport, highestCommit, memberFigures, type SeenReport } from './figures.ts';
import { Fold } from './fold.ts';
import { type Figure, Series } from './series.ts';

/** Maximum age of workload statistics, whose intervals are not aligned with sampling. */
const clientSecondMs = 3_000;

/** A longer interval between samples is recorded as a gap. */
const holeMs = 5_000;

export type Measured = Pick<ConsoleSupervisor, 'view' | 'onChange' | 'onEvent' | 'workload'>;

export class MetricRecorder {
  readonly seconds = new Series({ stepMs: metricStepMs, length: metricSamplesKept });
  readonly coarse = new Series({ stepMs: metricCoarseStepMs, length: metricCoarseSamplesKept });
  readonly #measured: Measured;
  readonly #scope = new Scope();
  readonly #listeners = new Set<() => void>();
  readonly #before = new Map<number, SeenReport>();
  /** Peak event loop lag per member across all reports since the last sample. */
  readonly #loopLags = new Map<number, number>();
  #sampledMs: number | null = null;
  #fold = new Fold();
  #events: TimelineEvent[] = [];

  constructor(measured: Measured) {
    this.#measured = measured;
  }

  begin(): void {
    this.#scope.add(this.#measured.onChange(() => this.#lookAtLags()));
    this.#scope.add(this.#measured.onEvent((event) => this.#remember(event)));
    let timer: NodeJS.Timeout;
    const next = () => {
      timer = setTimeout(
        () => {
          this.sample(Date.now());
          next();
        },
        metricStepMs - (Date.now() % metricStepMs),
      );
    };
    next();
    this.#scope.add(() => clearTimeout(timer));
  }

  /** Annotation events with sequence numbers above `after`, oldest first. */
  events(after: number): readonly TimelineEvent[] {
    return this.#events.filter(({ sequence }) => sequence > after);
  }

  onSample(listener: () => void): Stop {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  sample(nowMs: number): void {
    // After system sleep or a clock jump, an empty sample breaks the chart line.
    if (this.#sampledMs !== null && nowMs - this.#sampledMs > holeMs)
      this.seconds.add(this.#sampledMs + metricStepMs, []);
    // Keep timestamps increasing even if the wall clock is set back.
    const atMs = Math.max(nowMs, (this.#sampledMs ?? 0) + 1);
    this.#sampledMs = atMs;
    const figures = [...this.#ofMembers(nowMs), ...this.#ofClients(nowMs)];
    this.seconds.add(atMs, figures);
    this.#fold.add(figures);
    if (this.#fold.count * metricStepMs >= metricCoarseStepMs) {
      this.coarse.add(atMs, this.#fold.figures());
      this.#fold = new Fold();
    }
    for (const listener of this.#listeners) listener();
  }

  close(): Promise<void> {
    this.#listeners.clear();
    return this.#scope.close();
  }

  #ofMembers(nowMs: number): readonly Figure[] {
    const view = this.#measured.view();
    const commit = highestCommit(view);
    return view.members.flatMap((member) => {
      const { id } = member;
      const now = freshReport(member, nowMs);
      const before = this.#before.get(id) ?? null;
      const loopLagMs = this.#loopLags.get(id) ?? 0;
      this.#loopLags.delete(id);
      if (now === null) {
        this.#before.delete(id);
        return [];
      }
      this.#before.set(id, now);
      return memberFigures(id, { now, before, commit, loopLagMs });
    });
  }

  #ofClients(nowMs: number): readonly Figure[] {
    const { state, seconds } = this.#measured.workload.view();
    const last = seconds.at(-1);
    return state === 'running' && last !== undefined && nowMs - last.atMs < clientSecondMs
      ? clientFigures(last)
      : [];
  }

  #lookAtLags(): void {
    for (const { id, report } of this.#measured.view().members) {
      if (report !== null) this.#loopLags.set(id, Math.max(report.loopLagMs, this.#loopLags.get(id) ?? 0));
    }
  }

  #remember(event: TimelineEvent): void {
    if (!explains(event)) return;
    this.#events.push(event);
    if (this.#events.length >= 2 * metricEventsKept) this.#events = this.#events.slice(-metricEventsKept);
  }
}
