/** Locale-aware formatting of counts, sizes and durations. */

import { durationParts, type TimeUnit } from '#base/duration-text.ts';
import { sizeText } from '#base/size-text.ts';

/** Create once per language: Intl objects are expensive. */
export interface NumberFormats {
  /** `12,345` */
  count(value: number): string;
  /** Events per second: `0.3`, `12,345` */
  rate(perSecond: number): string;
  /** `1.5 MiB` */
  bytes(value: number): string;
  /** `0.42 ms`, `3.1 s`, `2 h 5 min` */
  duration(valueMs: number): string;
  /** Whole seconds, for running timers: `8 s`, `3 min 20 s`. */
  elapsed(valueMs: number): string;
}

type UnitNames = Readonly<Partial<Record<TimeUnit, string>>>;

const chineseUnits: UnitNames = { s: '秒', min: '分钟', h: '小时', d: '天' };

/** `language` is a BCP 47 tag. */
export function numberFormats(language: string): NumberFormats {
  const units = language.startsWith('zh') ? chineseUnits : {};
  const integer = new Intl.NumberFormat(language, { maximumFractionDigits: 0 });
  const tenths = new Intl.NumberFormat(language, { maximumFractionDigits: 1 });
  const format = (parts: ReturnType<typeof durationParts>, names: UnitNames) =>
    parts.map(([value, unit]) => `${value} ${names[unit] ?? unit}`).join(' ');
  return {
    count: (value) => integer.format(value),
    rate: (perSecond) => (perSecond < 10 ? tenths : integer).format(perSecond),
    bytes: sizeText,
    // Latencies have the symbols `ms` and `s` in every language.
    duration: (valueMs) => format(durationParts(valueMs), valueMs < 60_000 ? {} : units),
    elapsed: (valueMs) =>
      format(valueMs < 1_000 ? [[0, 's']] : durationParts(valueMs - (valueMs % 1_000)), units),
  };
}
