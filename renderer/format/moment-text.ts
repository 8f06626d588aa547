/** Reads what a person types for a moment in the history of the tree. */
import type { LogLocator } from '#api/history/log.ts';
import { parseId } from '#base/ids.ts';
import { parsePastTime } from '#base/timestamp.ts';

const localTime = /^(?:(\d{4})-(\d\d)-(\d\d)[T ])?(\d\d?):([0-5]\d)(?::([0-5]\d)(?:[.,](\d{1,3}))?)?$/;

const hourMs = 3_600_000;

/** A time of day is the latest such time up to an hour after `endMs`. A duration counts back from `endMs`. */
export function parseMoment(input: string, endMs: number): LogLocator | null {
  const text = input.normalize('NFKC').trim();
  const timeMs = parseLocalTime(text, endMs) ?? (/^\d+$/.test(text) ? null : parsePastTime(text, endMs));
  if (timeMs !== null) return { kind: 'time', timeMs: Math.max(0, timeMs) };
  const zxid = parseId(text);
  return zxid === null ? null : { kind: 'zxid', zxid };
}

function parseLocalTime(text: string, endMs: number): number | null {
  const [, year, month, day, hours, minutes, seconds = '0', fraction = '0'] = localTime.exec(text) ?? [];
  if (hours === undefined || Number(hours) > 23) return null;
  const date = new Date(endMs);
  if (year !== undefined) date.setFullYear(Number(year), Number(month) - 1, Number(day));
  if (day !== undefined && (date.getDate() !== Number(day) || date.getMonth() + 1 !== Number(month)))
    return null;
  date.setHours(Number(hours), Number(minutes), Number(seconds), Number(fraction.padEnd(3, '0')));
  if (year === undefined && date.getTime() > endMs + hourMs) date.setDate(date.getDate() - 1);
  return date.getTime();
}
