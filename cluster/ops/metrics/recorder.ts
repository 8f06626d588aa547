/**
 * Remembers what the members and the workload's clients measured: a sample each second for an hour, a coarser one for
 * a day. Its memory is bounded whatever happens: some megabytes with seven members.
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

/** The clients' last second counts for so long: it ends some time before the sample is taken. */
const clientSecondMs = 3_000;

/** Samples further apart have a hole between them. */
const holeMs = 5_000;

/** What it listens to. */
export type Measured = Pick<ConsoleSupervisor, 'view' | 'onChange' | 'onEvent' | 'workload'>;

export class MetricRecorder {
  readonly seconds = new Series({ stepMs: metricStepMs, length: metricSamplesKept });
  readonly coarse = new Series({ stepMs: metricCoarseStepMs, length: metricCoarseSamplesKept });
  readonly #measured: Measured;
  readonly #scope = new Scope();
  readonly #listeners = new Set<() => void>();
  readonly #before = new Map<number, SeenReport>();
  /** The longest delay of each member's event loop since the last sample: every report tells of its own time only. */
  readonly #loopLags = new Map<number, number>();
  #sampledMs: number | null = null;
  #fold = new Fold();
  #events: TimelineEvent[] = [];

  constructor(measured: Measured) {
    this.#measured = measured;
  }

  /** Listens and takes samples until closed. */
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

  /** Events that explain the figures, with sequence numbers above `after`, oldest first. */
  events(after: number): readonly TimelineEvent[] {
    return this.#events.filter(({ sequence }) => sequence > after);
  }

  /** Calls back after each sample. */
  onSample(listener: () => void): Stop {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  sample(nowMs: number): void {
    // This machine slept, or the wall clock was set: no line leads across.
    if (this.#sampledMs !== null && nowMs - this.#sampledMs > holeMs)
      this.seconds.add(this.#sampledMs + metricStepMs, []);
    // Times rise, even when the wall clock is set back.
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
