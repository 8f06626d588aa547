/** Warns about sequence counters that a restore, import or copy does not preserve. */
import type { TreeDifference } from '../../cluster/api/backups.ts';
import { useTranslate } from '../i18n/language-context.tsx';

export function LostCounters({ difference: { lostCounters } }: { readonly difference: TreeDifference }) {
  const t = useTranslate();
  if (lostCounters === undefined) return null;
  const { count: total, paths } = lostCounters;
  return (
    <span className="w-full break-words text-warn">
      {t('backups.lostCounters', { total, paths: paths.join(', ') })}
    </span>
  );
}
