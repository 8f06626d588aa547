/** Shows in a row of the tree how its znode differs between two moments. */
import type { ZnodeDifference } from '#api/tree/tree-listing.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { classNames } from '#renderer/ui/class-names.ts';

const styles = {
  created: { label: 'past.created', color: 'text-ok', ground: 'bg-ok-soft' },
  changed: { label: 'past.changed', color: 'text-warn', ground: 'bg-warn-soft' },
  deleted: { label: 'past.deleted', color: 'text-bad', ground: 'bg-bad-soft' },
} as const;

export function nameClass(difference: ZnodeDifference | undefined): string | false {
  if (difference?.isAbsent) return 'text-ink-3 italic';
  return difference?.kind ? styles[difference.kind].color : false;
}

export function DifferenceMark({ difference: { kind, isBelow } }: { readonly difference: ZnodeDifference }) {
  const t = useTranslate();
  if (kind !== null) {
    const { label, color, ground } = styles[kind];
    return (
      <span className={classNames('shrink-0 rounded px-1 text-2xs font-medium', color, ground)}>
        {t(label)}
      </span>
    );
  }
  const label = t('past.changedBelow');
  return (
    isBelow && (
      <span role="img" aria-label={label} title={label} className="size-1.5 shrink-0 rounded-full bg-warn" />
    )
  );
}
