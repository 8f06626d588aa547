/**
 * How far the wall clock was set since this process began to look. Health measures spans, so it looks at times as
 * they would be had nobody set the clock; what it says is in wall time.
 */
import type { MemberView } from '../../api/ensemble.ts';

/** Less is a clock that is kept in time, or a process that was held up between two readings. */
const setMinMs = 1_000;

export class SteadyTime {
  #firstLeadMs: number | null = null;
  #setMs = 0;
  /** By member, its last report, and how far the clock had been set when it came. */
  readonly #reports = new Map<number, { readonly reportedAtMs: number; readonly setMs: number }>();

  /** In whole milliseconds; below 0: back. `monotonicMs` goes on whatever happens to the clock. */
  look({ wallMs, monotonicMs }: { readonly wallMs: number; readonly monotonicMs: number }): number {
    const leadMs = wallMs - monotonicMs;
    this.#firstLeadMs ??= leadMs;
    const setMs = Math.round(leadMs - this.#firstLeadMs);
    if (Math.abs(setMs - this.#setMs) >= setMinMs) this.#setMs = setMs;
    return this.#setMs;
  }

  /** Its report came when it came, whatever the clock says now. */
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
