/** Confirms the deletion of a backup and lists the restore points that would be lost. */
import type { BackupView } from '../../../cluster/api/backups.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import { CommandButton } from '../command-button.tsx';
import { useFormats } from '../use-formats.ts';
import { lostWith } from './reach.ts';
import type { ReachOptions } from './use-reach.ts';

export function DeletePart(props: {
  readonly backup: BackupView;
  readonly reach: ReachOptions;
  readonly onDone: () => void;
}) {
  const t = useTranslate();
  const { dateTime } = useFormats();
  const { backup, reach } = props;
  const lost = lostWith(backup, reach);
  return (
    <div className="flex flex-col items-start gap-2">
      <p>{t('backups.delete.gone', { time: dateTime(backup.takenAtMs) })}</p>
      {lost.length === 0 ? (
        <p className="text-ink-2">{t('backups.delete.costsNothing')}</p>
      ) : (
        <ul className="list-disc pl-4 text-warn">
          {lost.map(({ fromMs, toMs }) => (
            <li key={fromMs}>{t('backups.delete.costs', { from: dateTime(fromMs), to: dateTime(toMs) })}</li>
          ))}
        </ul>
      )}
      <CommandButton name="backup.delete" input={{ backup: backup.name }} tone="danger" onDone={props.onDone}>
        {t('backups.delete.go')}
      </CommandButton>
    </div>
  );
}
