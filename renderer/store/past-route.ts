/** The part of a route that selects a moment in the history of the tree. */
import { hexId, parseId } from '#base/ids.ts';

export interface PastRoute {
  /** A decimal zxid. Null until `timeMs` has been looked up. */
  readonly at: string | null;
  /** The time that was asked for, which is at or after the transaction. */
  readonly timeMs: number | null;
  /** The zxid with which the moment is compared, or null for the present. */
  readonly against: string | null;
  /** The finished drill run whose tree is shown, instead of that of the console's own ensemble. */
  readonly run: string | null;
}

const unset = { at: null, timeMs: null, against: null, run: null };

export const pastAt = (at: string, run: string | null = null): PastRoute => ({ ...unset, at, run });
export const pastAtTime = (timeMs: number, run: string | null = null): PastRoute => ({
  ...unset,
  timeMs: Math.floor(timeMs),
  run,
});

/** The moment just before a transaction. */
export const momentBefore = (zxid: string): string => String(BigInt(zxid) - 1n);

/** Equal for routes that show the same tree with the same differences. */
export const pastKey = (past: PastRoute | null): string =>
  past === null ? '' : [past.at ?? past.timeMs, past.against, past.run].join(' ');

/** The field that selects a run in a command. */
export const ofRun = (past: PastRoute | null): { readonly run?: string } =>
  past === null || past.run === null ? {} : { run: past.run };

/** Undefined if the address says nothing about the moment, and null for `at=now`. */
export function parsePastRoute(search: URLSearchParams): PastRoute | null | undefined {
  const zxidOf = (name: string) => parseId(search.get(name) ?? '');
  const time = search.get('time') ?? '';
  const past = {
    at: zxidOf('at'),
    timeMs: /^\d{1,15}$/.test(time) ? Number(time) : null,
    against: zxidOf('against'),
    run: search.get('run'),
  };
  if (past.at !== null || past.timeMs !== null) return past;
  return search.has('at') ? null : undefined;
}

export function pastParams(past: PastRoute | null | undefined): readonly (readonly [string, string])[] {
  if (past === null || past === undefined) return past === null ? [['at', 'now']] : [];
  const { at, timeMs, against, run } = past;
  return Object.entries({
    at: at && hexId(at),
    time: timeMs,
    against: against && hexId(against),
    run,
  }).flatMap(([name, value]) => (value === null ? [] : [[name, String(value)] as const]));
}
