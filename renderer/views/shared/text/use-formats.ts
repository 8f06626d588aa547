/** Number and time formatters for the UI language. */
import { type NumberFormats, numberFormats } from '#renderer/format/numbers.ts';
import { type TimeFormats, timeFormats } from '#renderer/format/time.ts';
import { useLanguageTag } from '#renderer/i18n/language-context.tsx';

type Formats = NumberFormats & TimeFormats;

/** Cached by language tag, because Intl formatters are slow to create and every row needs them. */
const cache = new Map<string, Formats>();

export function useFormats(): Formats {
  const tag = useLanguageTag();
  const cached = cache.get(tag);
  if (cached !== undefined) return cached;
  const formats = { ...numberFormats(tag), ...timeFormats(tag) };
  cache.set(tag, formats);
  return formats;
}
