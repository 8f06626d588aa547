/** The time axis of a trace. It starts when the request was read, and can be shorter than a millisecond. */
import type { WriteTrace } from '#api/traffic/requests.ts';

const stepsMax = 4;
const lengthMinMs = 0.01;

export interface TraceAxis {
  readonly lengthMs: number;
  readonly ticksMs: readonly number[];
  /** When the first member has learned of the commit. */
  readonly commitMs: number | null;
}

export function traceAxis({ write, members, deliveries }: WriteTrace): TraceAxis {
  const lastMs = Math.max(
    lengthMinMs,
    write.durationMs,
    ...members.flatMap(({ appendedMs, storedMs, committedMs }) => [
      appendedMs ?? 0,
      storedMs ?? 0,
      committedMs ?? 0,
    ]),
    ...deliveries.map(({ sentMs }) => sentMs),
  );
  const unitMs = 10 ** Math.floor(Math.log10(lastMs / stepsMax));
  const stepMs = unitMs * ([1, 2, 5].find((factor) => factor * unitMs * stepsMax >= lastMs) ?? 10);
  const commits = members.flatMap(({ committedMs }) => committedMs ?? []);
  return {
    lengthMs: lastMs,
    ticksMs: Array.from({ length: Math.floor(lastMs / stepMs) + 1 }, (_, index) => index * stepMs),
    commitMs: commits.length === 0 ? null : Math.min(...commits),
  };
}
