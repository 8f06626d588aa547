/** Number and time formatters for the UI language. */
import { type NumberFormats, numberFormats } from '../format/numbers.ts';
import { type TimeFormats, timeFormats } from '../format/time.ts';
import { useLanguageTag } from '../i18n/language-context.tsx';

type Formats = NumberFormats & TimeFormats;

/** Cached by language tag, because Intl formatters are slow to create and every row needs them. */
const made = new Map<string, Formats>();

export function useFormats(): Formats {
  const tag = useLanguageTag();
  const known = made.get(tag);
  if (known !== undefined) return known;
  const formats = { ...numberFormats(tag), ...timeFormats(tag) };
  made.set(tag, formats);
  return formats;
}
