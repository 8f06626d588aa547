/** The kills and pauses from a member's menu or the CLI, as records for the history of the faults. */
import { type FaultRecord, faultRequest } from '#api/faults/faults.ts';
import type { EnsembleEvent } from '#api/history/ensemble-event.ts';

/** An injection logs its kill or pause within this time of its event. */
const sameActionMs = 1_000;

/** Adds them to the injected faults, oldest first. Each lasts until its member next starts or resumes. */
export function withManualFaults(
  injected: readonly FaultRecord[],
  events: readonly EnsembleEvent[],
): readonly FaultRecord[] {
  const manual = events.flatMap(({ kind, member, atMs, sequence }): FaultRecord[] => {
    if ((kind !== 'memberKilled' && kind !== 'memberPaused') || member === null) return [];
    const isInjected = injected.some(({ done }) =>
      done.some((line) => line.member === member && Math.abs(line.atMs - atMs) < sameActionMs),
    );
    if (isInjected) return [];
    const end = events.find(
      (event) =>
        event.sequence > sequence && event.member === member && /^member(Started|Resumed)$/.test(event.kind),
    );
    const fault = { kind: kind === 'memberKilled' ? 'kill' : 'pause' };
    return [
      {
        id: `#${sequence}`,
        request: faultRequest.parse({ fault, target: String(member) }),
        members: [member],
        state: end === undefined ? 'active' : 'healed',
        injectedAtMs: atMs,
        endsAtMs: null,
        healedAtMs: end?.atMs ?? null,
        done: [],
        undo: [],
      },
    ];
  });
  return [...injected, ...manual].sort((a, b) => a.injectedAtMs - b.injectedAtMs);
}
