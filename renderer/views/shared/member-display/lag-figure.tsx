/** The lag of a server, in a table and beside its disc or its log. */
import type { Lag } from '#api/ensemble/lag.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { useFormats } from '../text/use-formats.ts';

/** Smaller lags are normal, because some transactions are always in flight. */
export const lagWarningThreshold = 100;

/** Null for a normal lag. Without a leader, nothing is in flight, so every lag counts. */
export function useLagNote(lag: Lag | null, { isRunning }: { readonly isRunning: boolean }): string | null {
  const t = useTranslate();
  if (lag === null || lag.count <= (isRunning && !lag.isLowerBound ? lagWarningThreshold : 0)) return null;
  return t(lag.isLowerBound ? 'overview.behindAtLeast' : 'overview.behind', { count: lag.count });
}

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
