/** A time in which requests may be missing from the record. */
import { TriangleAlert } from 'lucide-react';
import type { RequestGap } from '#api/traffic/requests.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { useFormats } from '../../shared/text/use-formats.ts';

export function GapText({ gap }: { readonly gap: RequestGap }) {
  const t = useTranslate();
  const localize = useLocalize();
  const { clock } = useFormats();
  const from = clock(gap.fromMs);
  const period =
    gap.toMs === null ? t('requests.gapSince', { from }) : t('requests.gap', { from, to: clock(gap.toMs) });
  const text = `${period}${t('common.colon')}${localize(gap.text)}`;
  return (
    <span title={text} className="text-xs font-medium text-warn">
      <TriangleAlert size="0.75rem" className="mr-1.5 inline align-[-0.125rem]" aria-hidden />
      {text}
    </span>
  );
}
