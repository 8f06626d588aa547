/**
 * Records member, workload and request metrics: one sample per second for an hour, and downsampled values for a day.
 * Memory use is fixed at a few megabytes for seven members.
 */

import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import { memberLag } from '#api/ensemble/lag.ts';
import { metricStepMs } from '#api/history/metrics.ts';
import { Scope } from '#base/scope.ts';
import type { ConsoleSupervisor } from '#control/console-server/ports.ts';
import { MetricHistory } from './history.ts';
import { clientMetricValues, freshReport, memberMetricValues, type TimedReport } from './metric-values.ts';
import { RequestRates, type RequestTotals } from './request-rates.ts';
import type { MetricValue } from './series.ts';

/** Maximum age of workload statistics, whose intervals are not aligned with sampling. */
const clientStatsAgeMsMax = 3_000;

export type MetricSource = Pick<ConsoleSupervisor, 'view' | 'onChange' | 'onEvent' | 'workload'>;

export class MetricRecorder extends MetricHistory {
  readonly #source: MetricSource;
  readonly #requestTotals: () => RequestTotals;
  readonly #requestRates = new RequestRates();
  readonly #scope = new Scope();
  readonly #previousReports = new Map<number, TimedReport>();
  /** Peak event loop lag per member across all reports since the last sample. */
  readonly #loopLags = new Map<number, number>();
  /** The newest view received since the last sample. Sampling reuses it to avoid evaluating health again. */
  #changedView: EnsembleView | null = null;

  constructor(source: MetricSource, requestTotals: () => RequestTotals) {
    super(metricStepMs);
    this.#source = source;
    this.#requestTotals = requestTotals;
  }

  start(): void {
    this.#scope.add(this.#source.onChange(() => this.#observeChange()));
    this.#scope.add(this.#source.onEvent((event) => this.addEvent(event)));
    let timer: NodeJS.Timeout;
    const scheduleNext = () => {
      timer = setTimeout(
        () => {
          this.sample(Date.now());
          scheduleNext();
        },
        metricStepMs - (Date.now() % metricStepMs),
      );
    };
    scheduleNext();
    this.#scope.add(() => clearTimeout(timer));
  }

  sample(nowMs: number): void {
    this.addSample(nowMs, [
      ...this.#sampleMembers(nowMs),
      ...this.#sampleClients(nowMs),
      ...this.#requestRates.sample(this.#requestTotals(), nowMs),
    ]);
  }

  close(): Promise<void> {
    return this.#scope.close();
  }

  #sampleMembers(nowMs: number): readonly MetricValue[] {
    const view = this.#changedView ?? this.#source.view();
    this.#changedView = null;
    return view.members.flatMap((member) => {
      const { id } = member;
      const now = freshReport(member, nowMs);
      const before = this.#previousReports.get(id) ?? null;
      const loopLagMs = this.#loopLags.get(id) ?? 0;
      this.#loopLags.delete(id);
      if (now === null) {
        this.#previousReports.delete(id);
        return [];
      }
      this.#previousReports.set(id, now);
      return memberMetricValues(id, {
        engine: view.engine,
        now,
        before,
        lag: memberLag(id, view),
        loopLagMs,
      });
    });
  }

  #sampleClients(nowMs: number): readonly MetricValue[] {
    const { state, seconds } = this.#source.workload.view();
    const last = seconds.at(-1);
    return state === 'running' && last !== undefined && nowMs - last.atMs < clientStatsAgeMsMax
      ? clientMetricValues(last)
      : [];
  }

  #observeChange(): void {
    this.#changedView = this.#source.view();
    for (const { id, report } of this.#changedView.members) {
      if (report !== null) this.#loopLags.set(id, Math.max(report.loopLagMs, this.#loopLags.get(id) ?? 0));
    }
  }
}
