/** Locale-aware formatting of counts, sizes and durations. */

/** Create once per language: Intl objects are expensive. */
export interface NumberFormats {
  /** `12,345` */
  count(value: number): string;
  /** `1.5 MiB` */
  bytes(value: number): string;
  /** `0.42 ms`, `3.1 s`, `2 h 5 min` */
  duration(valueMs: number): string;
  /** Whole seconds, for running timers: `8 s`, `3 min 20 s`. */
  elapsed(valueMs: number): string;
}

const byteUnits = ['B', 'KiB', 'MiB', 'GiB', 'TiB'] as const;

/** `duration` uses `ms` and `s` in every language for values under a minute. */
interface TimeUnits {
  readonly second: string;
  readonly minute: string;
  readonly minuteBeforeSeconds: string;
  readonly hour: string;
  readonly day: string;
}

const englishUnits: TimeUnits = {
  second: 's',
  minute: 'min',
  minuteBeforeSeconds: 'min',
  hour: 'h',
  day: 'd',
};
const chineseUnits: TimeUnits = {
  second: '秒',
  minute: '分钟',
  minuteBeforeSeconds: '分',
  hour: '小时',
  day: '天',
};

/** `language` is a BCP 47 tag. */
export function numberFormats(language: string): NumberFormats {
  const units = language.startsWith('zh') ? chineseUnits : englishUnits;
  const integer = new Intl.NumberFormat(language, { maximumFractionDigits: 0 });
  const twoDigits = new Intl.NumberFormat(language, { maximumSignificantDigits: 2 });
  const oneDecimal = new Intl.NumberFormat(language, { minimumFractionDigits: 1, maximumFractionDigits: 1 });

  /** Two significant digits below 10, otherwise an integer. */
  const short = (value: number) => (value < 1 ? twoDigits : value < 10 ? oneDecimal : integer).format(value);

  return {
    count: (value) => integer.format(value),
    bytes(value) {
      let unit = 0;
      let scaled = value;
      while (scaled >= 1024 && unit < byteUnits.length - 1) {
        scaled /= 1024;
        unit += 1;
      }
      return `${unit === 0 ? integer.format(scaled) : short(scaled)} ${byteUnits[unit]}`;
    },
    duration(valueMs) {
      const ms = Math.max(0, valueMs);
      if (ms < 1_000) return ms === 0 ? '0 ms' : `${short(ms)} ms`;
      const seconds = ms / 1_000;
      if (seconds < 60) return `${short(seconds)} s`;
      return formatTwoUnits(Math.floor(seconds), integer, units);
    },
    elapsed(valueMs) {
      const seconds = Math.max(0, Math.floor(valueMs / 1_000));
      return seconds < 60
        ? `${integer.format(seconds)} ${units.second}`
        : formatTwoUnits(seconds, integer, units);
    },
  };
}

function formatTwoUnits(seconds: number, integer: Intl.NumberFormat, units: TimeUnits): string {
  const minutes = Math.floor(seconds / 60);
  const hours = Math.floor(minutes / 60);
  const days = Math.floor(hours / 24);
  const [large, largeUnit, small, smallUnit] =
    days > 0
      ? [days, units.day, hours % 24, units.hour]
      : hours > 0
        ? [hours, units.hour, minutes % 60, units.minute]
        : [
            minutes,
            seconds % 60 === 0 ? units.minute : units.minuteBeforeSeconds,
            seconds % 60,
            units.second,
          ];
  const first = `${integer.format(large)} ${largeUnit}`;
  return small === 0 ? first : `${first} ${small} ${smallUnit}`;
}
