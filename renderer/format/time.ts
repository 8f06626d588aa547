/** Formats timestamps and elapsed time. */

/** All formats use the local time zone. */
export interface TimeFormats {
  /** `14:03:07.250` */
  clock(atMs: number): string;
  /** `14:03:07` */
  time(atMs: number): string;
  /** Date and time to the second. */
  dateTime(atMs: number): string;
}

/** `language` is a BCP 47 tag. */
export function timeFormats(language: string): TimeFormats {
  const clock = new Intl.DateTimeFormat(language, {
    hour: '2-digit',
    minute: '2-digit',
    second: '2-digit',
    fractionalSecondDigits: 3,
    hourCycle: 'h23',
  });
  const time = new Intl.DateTimeFormat(language, { timeStyle: 'medium', hourCycle: 'h23' });
  const dateTime = new Intl.DateTimeFormat(language, {
    dateStyle: 'medium',
    timeStyle: 'medium',
    hourCycle: 'h23',
  });
  return {
    clock: (atMs) => clock.format(atMs),
    time: (atMs) => time.format(atMs),
    dateTime: (atMs) => dateTime.format(atMs),
  };
}

/** `00:14`, `1:02:07` */
export function stopwatch(elapsedMs: number): string {
  const seconds = Math.max(0, Math.floor(elapsedMs / 1_000));
  const pad = (value: number) => String(value).padStart(2, '0');
  const hours = Math.floor(seconds / 3_600);
  const rest = `${pad(Math.floor(seconds / 60) % 60)}:${pad(seconds % 60)}`;
  return hours === 0 ? rest : `${hours}:${rest}`;
}
