/** Builds the rows of the list of events, collapsing repeated events and marking gaps. */
import type { EnsembleEvent } from '#api/history/ensemble-event.ts';

export type EventRow =
  | {
      readonly kind: 'event';
      readonly event: EnsembleEvent;
      /** Earlier duplicates of `event`, oldest first. */
      readonly same: readonly EnsembleEvent[];
    }
  /** Events that were not received because the server had discarded them or the page was too slow. */
  | { readonly kind: 'gap'; readonly before: number; readonly count: number };

const collapseThreshold = 3;

/** Gaps are computed from `all`, so events hidden by the filter are not reported as missing. */
export function eventRows(
  { all, shown }: { readonly all: readonly EnsembleEvent[]; readonly shown: readonly EnsembleEvent[] },
  isDuplicate: (a: EnsembleEvent, b: EnsembleEvent) => boolean,
): readonly EventRow[] {
  const gaps = gapsIn(all);
  const rows: EventRow[] = [];
  let run: EnsembleEvent[] = [];
  const flush = () => {
    const last = run.at(-1);
    if (last !== undefined && run.length >= collapseThreshold)
      rows.push({ kind: 'event', event: last, same: run.slice(0, -1) });
    else rows.push(...run.map((event) => ({ kind: 'event', event, same: [] }) as const));
    run = [];
  };
  let gap = gaps.next();
  for (const event of shown) {
    let missing = 0;
    while (!gap.done && gap.value.before <= event.sequence) {
      missing += gap.value.count;
      gap = gaps.next();
    }
    const last = run.at(-1);
    if (missing > 0 || (last !== undefined && !isDuplicate(last, event))) flush();
    if (missing > 0) rows.push({ kind: 'gap', before: event.sequence, count: missing });
    run.push(event);
  }
  flush();
  return rows;
}

/** Sequence numbers are consecutive and start at 1. */
function* gapsIn(events: readonly EnsembleEvent[]): Generator<{ before: number; count: number }, undefined> {
  let last = 0;
  for (const { sequence } of events) {
    if (sequence > last + 1) yield { before: sequence, count: sequence - last - 1 };
    last = sequence;
  }
}
