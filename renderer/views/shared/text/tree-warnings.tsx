/** Lists the consequences of a subtree operation that its counts do not show. */

import type { TreeDifference } from '#api/recovery/backups.ts';
import type { TreeWarning } from '#api/tree/tree-warnings.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { ServerText } from './server-text.tsx';

export function TreeWarnings({ warnings = [] }: { readonly warnings: readonly TreeWarning[] | undefined }) {
  return warnings.map(({ text }) => (
    <span key={String(text)} className="block w-full break-words text-warn">
      <ServerText text={text} />
    </span>
  ));
}

/** The warnings of a restore, import or copy, including the sequence counters that it does not preserve. */
export function DifferenceWarnings({ difference }: { readonly difference: TreeDifference }) {
  const t = useTranslate();
  const { lostCounters, warnings } = difference;
  return (
    <>
      {lostCounters !== undefined && (
        <span className="w-full break-words text-warn">
          {t('backups.lostCounters', { total: lostCounters.count, paths: lostCounters.paths.join(', ') })}
        </span>
      )}
      <TreeWarnings warnings={warnings} />
    </>
  );
}
