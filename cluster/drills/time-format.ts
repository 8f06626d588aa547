/** Time formats for reports. */
import type { DisplayText } from '#i18n/message.ts';
import { baseMessages } from '#i18n/messages/base.en.ts';

/** An offset from the injection: `+3.2 s`, `−0.5 s`. */
export function formatOffset(ms: number): DisplayText {
  const sign = ms < 0 ? '−' : '+';
  const seconds = Math.abs(ms) / 1_000;
  if (seconds < 99.95) return baseMessages.seconds({ seconds: `${sign}${seconds.toFixed(1)}` });
  return formatMinutes(ms);
}

/** An offset as on the axis of a timeline: `+1:31`. */
export function formatMinutes(ms: number): string {
  const seconds = Math.floor(Math.abs(ms) / 1_000);
  return `${ms < 0 ? '−' : '+'}${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}

/** `2026-12-17 14:39 UTC`. */
export function formatUtcDate(wallMs: number): string {
  const format = new Intl.DateTimeFormat('en-CA', {
    timeZone: 'UTC',
    year: 'numeric',
    month: '2-digit',
    day: '2-digit',
    hour: '2-digit',
    minute: '2-digit',
    hourCycle: 'h23',
  });
  const parts = new Map(format.formatToParts(wallMs).map(({ type, value }) => [type, value]));
  const field = (type: Intl.DateTimeFormatPartTypes) => parts.get(type) ?? '';
  return `${field('year')}-${field('month')}-${field('day')} ${field('hour')}:${field('minute')} UTC`;
}
