/** Links a write in the log to a point-in-time restore just before it. */
import { History } from 'lucide-react';
import type { LogEntryView } from '#api/history/log.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { routeHash } from '#renderer/store/route.ts';

const writes: ReadonlySet<LogEntryView['operation']> = new Set([
  'create',
  'delete',
  'setData',
  'setAcl',
  'multi',
  'deleteContainer',
]);

export function RestoreLink({ entry }: { readonly entry: LogEntryView }) {
  const t = useTranslate();
  const { operation, path, zxid } = entry;
  if (path === null || zxid === null || !writes.has(operation)) return null;
  return (
    <a
      href={routeHash({ screen: 'backups', backup: null, restoring: { path, before: zxid } })}
      className="inline-flex items-center gap-1 text-xs text-accent underline underline-offset-2"
    >
      <History size="0.75rem" aria-hidden />
      {t('restore.fromEntry')}
    </a>
  );
}
