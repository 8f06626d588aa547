/** Explains why the watches of some members are missing, such as a four-letter word that is not allowed. */

import type { ApiError } from '#api/errors.ts';
import { joinText, uniqueTexts } from '#i18n/message.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Banner } from '#renderer/ui/banner.tsx';
import { ServerText } from '../text/server-text.tsx';

export function WatchErrors({ errors = [] }: { readonly errors: readonly ApiError[] | undefined }) {
  const t = useTranslate();
  if (errors.length === 0) return null;
  const texts = uniqueTexts([...errors.map(({ what }) => what), ...errors.map(({ todo }) => todo)]);
  return (
    <Banner tone="warn">
      {t('sessions.watchesMissing')} <ServerText text={joinText(texts, ' ')} />
    </Banner>
  );
}
