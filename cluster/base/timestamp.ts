// biome-ignore-all lint/style/noRestrictedGlobals: these conversions do not read the clock.
/** Parses and formats the times of transactions. */
import { parseDurationMs } from './duration.ts';

/** The zone is required, because a server's log and this machine often use different ones. */
export function parseTimestamp(text: string): number | null {
  const [, date = '', time, zone] =
    /^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d(?::\d\d(?:[.,]\d+)?)?) ?(Z|UTC|[+-]\d\d:?\d\d)$/.exec(text) ?? [];
  const timeMs = Date.parse(`${date}T${time?.replace(',', '.')}${zone === 'UTC' ? 'Z' : zone}`);
  // `Date.parse` accepts 30 February.
  return date !== '' && timeMs >= 0 && new Date(date).toISOString().startsWith(date) ? timeMs : null;
}

/** In UTC. The time in a damaged record can be any number. */
export function timestampText(timeMs: number | null): string {
  return timeMs === null ? '-' : (new Date(timeMs).toJSON() ?? '-');
}

/** Accepts a timestamp, or a duration such as `5m`, which is counted back from `nowMs`. */
export function parsePastTime(text: string, nowMs: number): number | null {
  const agoMs = parseDurationMs(text);
  return agoMs === null ? parseTimestamp(text) : nowMs - agoMs;
}

/** The local time of day, as in `05:57:11`. */
export function clockTime(timeMs: number): string {
  return new Date(timeMs).toTimeString().slice(0, 8);
}
