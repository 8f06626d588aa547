/** When a watch has fired, and what has followed. */
import type { FiredWatchView } from '#api/traffic/clients.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { useFormats } from '../text/use-formats.ts';

export function FiredWatchText({ watch }: { readonly watch: FiredWatchView }) {
  const t = useTranslate();
  const localize = useLocalize();
  const { time } = useFormats();
  return (
    <span className={watch.missed > 0 ? 'font-medium text-warn' : 'text-ink-2'}>
      {t('clients.fired', { time: time(watch.firedAtMs), sequel: localize(watch.text) })}
    </span>
  );
}
