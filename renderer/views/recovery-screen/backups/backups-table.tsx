/** Table of backups, newest first, followed by unreadable backup files and their errors. */
import { CircleAlert } from 'lucide-react';
import type { BackupList, BackupView } from '#api/recovery/backups.ts';
import { hexId } from '#base/ids.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { type Column, DataTable } from '#renderer/ui/data-table.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { Tag } from '#renderer/ui/tag.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { ServerText } from '../../shared/text/server-text.tsx';
import { useAge } from '../../shared/text/use-age.ts';
import { useFormats } from '../../shared/text/use-formats.ts';
import { triggerLabels } from './trigger-labels.ts';

export function BackupsTable({
  list,
  selected,
}: {
  readonly list: BackupList;
  readonly selected: string | null;
}) {
  const t = useTranslate();
  const { navigate } = useOperations();
  const { bytes, count } = useFormats();
  const ageOf = useAge();
  const columns: readonly Column<BackupView>[] = [
    {
      key: 'age',
      label: t('backups.column.age'),
      track: 'minmax(6.5rem,1.2fr)',
      cell: ({ takenAtMs }) => ageOf(takenAtMs),
      order: ({ takenAtMs }) => takenAtMs,
    },
    {
      key: 'why',
      label: t('backups.column.trigger'),
      track: 'minmax(5rem,1.2fr)',
      cell: ({ why }) => t(triggerLabels[why]),
      order: ({ why }) => why,
    },
    {
      key: 'zxid',
      label: t('backups.column.lastZxid'),
      track: 'minmax(6.5rem,1fr)',
      cell: ({ zxid }) => <span className="font-mono text-xs">{hexId(zxid)}</span>,
      order: ({ zxid }) => Number(zxid),
    },
    {
      key: 'znodes',
      label: t('backups.column.znodes'),
      track: '4rem',
      align: 'end',
      cell: ({ znodes }) => count(znodes),
      order: ({ znodes }) => znodes,
    },
    {
      key: 'size',
      label: t('backups.column.size'),
      track: '4.5rem',
      align: 'end',
      cell: ({ sizeBytes }) => bytes(sizeBytes),
      order: ({ sizeBytes }) => sizeBytes,
    },
    {
      key: 'verified',
      label: t('backups.column.verified'),
      track: 'minmax(6rem,1fr)',
      cell: (backup) => <Verified backup={backup} />,
    },
  ];
  return (
    <>
      <div className="flex h-72 flex-col border-t border-line">
        <DataTable
          label={t('backups.title')}
          columns={columns}
          rows={list.backups}
          keyOf={({ name }) => name}
          selected={selected}
          sorting={{ column: 'age', descending: true }}
          onOpen={({ name }) => navigate({ screen: 'backups', backup: name, restoring: null })}
          empty={<Message kind="empty" title={t('backups.none')} detail={t('backups.noneHelp')} />}
        />
      </div>
      {list.unreadable.map(({ name, problem }) => (
        <p key={name} className="flex items-start gap-2 border-t border-line px-3 py-1.5 text-xs text-bad">
          <CircleAlert size="0.875rem" className="mt-0.5 shrink-0" aria-hidden />
          <span className="min-w-0 break-words">
            {t('backups.unreadable', { name })} <ServerText text={problem} />
          </span>
        </p>
      ))}
    </>
  );
}

export function Verified({ backup: { verified } }: { readonly backup: BackupView }) {
  const t = useTranslate();
  const ageOf = useAge();
  if (verified === null) return <Tag tone="idle">{t('backups.notVerified')}</Tag>;
  if (verified.problem !== null) return <Tag tone="bad">{t('backups.damaged')}</Tag>;
  return <Tag tone="ok">{ageOf(verified.atMs)}</Tag>;
}
