/** Tracks wall-clock adjustments, so that they do not distort the durations that health rules measure. */
import type { MemberView } from '../../api/ensemble.ts';

/** Smaller differences come from time synchronization or a delay between the two clock readings. */
const setMinMs = 1_000;

export class SteadyTime {
  #firstLeadMs: number | null = null;
  #setMs = 0;
  /** Each member's latest report time, with the adjustment in effect when it arrived. */
  readonly #reports = new Map<number, { readonly reportedAtMs: number; readonly setMs: number }>();

  /** Returns the total adjustment in milliseconds, negative if the clock was set back. */
  look({ wallMs, monotonicMs }: { readonly wallMs: number; readonly monotonicMs: number }): number {
    const leadMs = wallMs - monotonicMs;
    this.#firstLeadMs ??= leadMs;
    const setMs = Math.round(leadMs - this.#firstLeadMs);
    if (Math.abs(setMs - this.#setMs) >= setMinMs) this.#setMs = setMs;
    return this.#setMs;
  }

  /** Removes the adjustment from the timestamps of the member's report. */
  steady(member: MemberView): MemberView {
    const { id, report, reportedAtMs } = member;
    if (report === null || reportedAtMs === null) return member;
    const known = this.#reports.get(id);
    const setMs = known?.reportedAtMs === reportedAtMs ? known.setMs : this.#setMs;
    this.#reports.set(id, { reportedAtMs, setMs });
    if (setMs === 0) return member;
    return {
      ...member,
      reportedAtMs: reportedAtMs - setMs,
      report: { ...report, wallMs: report.wallMs - setMs },
    };
  }
}
