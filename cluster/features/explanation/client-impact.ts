/** What the workload's clients saw during a failure. */

import type { WorkloadSecond } from '../../api/workload/workload.ts';
import { durationText } from '../../base/duration-text.ts';
import type { DisplayText } from '../../i18n/message.ts';
import { explanationMessages as messages } from '../../i18n/messages/explanation.en.ts';

const secondMs = 1_000;
/** A latency is worth naming if it is this many times the longest gap. Some clients then waited while others wrote. */
const notableLatencyRatio = 1.5;

const failuresIn = ({ writes, reads }: WorkloadSecond) =>
  writes.failed + writes.unknown + reads.failed + reads.unknown;

export class ClientImpact {
  #latest: WorkloadSecond | null = null;
  #longestGapMs = 0;
  #peakLatencyMs = 0;
  #failures = 0;

  /** The end of the last second that is counted. */
  get measuredUntilMs(): number | null {
    return this.#latest && this.#latest.atMs + secondMs;
  }

  /** Writes were attempted in the latest second, and none was acknowledged. */
  get isWaiting(): boolean {
    const latest = this.#latest;
    return latest !== null && latest.writes.ok === 0 && latest.probe === 'bad';
  }

  get hadFailures(): boolean {
    return this.#failures > 0;
  }

  get isAffected(): boolean {
    return this.isWaiting || (this.#latest !== null && failuresIn(this.#latest) > 0);
  }

  /** Counts the seconds that overlap the range and are not counted yet. */
  add(
    seconds: readonly WorkloadSecond[],
    { fromMs, toMs }: { readonly fromMs: number; readonly toMs: number },
  ): void {
    for (const second of seconds) {
      const { atMs, gap, writes } = second;
      const isNew = this.#latest === null ? atMs + secondMs > fromMs : atMs > this.#latest.atMs;
      if (!isNew || atMs > toMs) continue;
      this.#latest = second;
      if (gap.toMs > fromMs) this.#longestGapMs = Math.max(this.#longestGapMs, gap.toMs - gap.fromMs);
      this.#peakLatencyMs = Math.max(this.#peakLatencyMs, writes.p99Ms ?? 0);
      this.#failures += failuresIn(second);
    }
  }

  describe(isOngoing: boolean): DisplayText {
    if (this.#latest === null || this.#longestGapMs === 0) return messages.measuring;
    const count = this.#failures;
    const failures = count === 0 ? messages.noFailures : messages.failures({ count });
    if (isOngoing && this.isWaiting)
      return messages.clientsWaiting({
        gap: durationText(this.#latest.gap.toMs - this.#latest.gap.fromMs),
        failures,
      });
    const gap = durationText(this.#longestGapMs);
    return count === 0 && this.#peakLatencyMs > notableLatencyRatio * this.#longestGapMs
      ? messages.clientsSlowed({ gap, latency: durationText(this.#peakLatencyMs) })
      : messages.clientsSaw({ gap, failures });
  }
}
