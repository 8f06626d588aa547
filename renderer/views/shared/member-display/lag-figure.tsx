/** The lag of a server in a table. */
import type { Lag } from '#api/ensemble/lag.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { useFormats } from '../text/use-formats.ts';

/** Smaller lags are normal, because some transactions are always in flight. */
export const lagWarningThreshold = 100;

export function LagFigure({ lag }: { readonly lag: Lag | null }) {
  const t = useTranslate();
  const formats = useFormats();
  if (lag === null) return t('common.unknown');
  const behind = formats.count(lag.count);
  if (lag.isLowerBound)
    return (
      <strong className="text-warn" title={t('table.lagLowerBound', { behind })}>
        {t('table.atLeast', { behind })}
      </strong>
    );
  return lag.count > lagWarningThreshold ? <strong className="text-warn">{behind}</strong> : behind;
}
