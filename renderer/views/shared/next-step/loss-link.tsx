/** Healthy members do not mean that nothing was lost, so the top bar links to a loss until it is dismissed. */
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { entryRoutes, routeHash } from '#renderer/store/route.ts';
import { hasLostData, useFailures } from '../commands/use-failures.ts';

export function LossLink() {
  const t = useTranslate();
  const losses = useFailures().filter(({ account }) => account.hasUndismissedLoss);
  if (losses.length === 0) return null;
  const hasOutstanding = losses.some(({ account }) => account.outstanding.length > 0);
  const clientLabel = hasOutstanding ? 'account.clientNotRecovered' : 'account.sessionLost';
  return (
    <a
      href={routeHash(entryRoutes.overview)}
      className="h-7 shrink-0 rounded-md bg-bad-soft px-2 leading-7 font-medium text-bad"
    >
      {t(losses.some(hasLostData) ? 'account.dataLost' : clientLabel)}
    </a>
  );
}
