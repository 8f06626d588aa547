/** Formats relative times, such as "12 s ago", that update with the clock. */
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectNow } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { useFormats } from './use-formats.ts';

/** `atMs` is on the server's clock. Null is formatted as "never". */
export function useAge(): (atMs: number | null) => string {
  const t = useTranslate();
  const { elapsed } = useFormats();
  const nowMs = useSelect(selectNow);
  return (atMs) => {
    if (atMs === null) return t('common.never');
    return nowMs - atMs < 1_000 ? t('common.now') : t('common.ago', { age: elapsed(nowMs - atMs) });
  };
}
