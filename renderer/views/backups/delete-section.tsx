/** Confirms the deletion of a backup and lists the restore points that would be lost. */
import type { BackupView } from '../../../cluster/api/backups.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import { CommandButton } from '../command-button.tsx';
import { useFormats } from '../use-formats.ts';
import { rangesLostWithout } from './restore-coverage.ts';
import type { CoverageOptions } from './use-coverage.ts';

export function DeleteSection(props: {
  readonly backup: BackupView;
  readonly coverage: CoverageOptions;
  readonly onDone: () => void;
}) {
  const t = useTranslate();
  const { dateTime } = useFormats();
  const { backup, coverage } = props;
  const lost = rangesLostWithout(backup, coverage);
  return (
    <div className="flex flex-col items-start gap-2">
      <p>{t('backups.delete.warning', { time: dateTime(backup.takenAtMs) })}</p>
      {lost.length === 0 ? (
        <p className="text-ink-2">{t('backups.delete.noCoverageLost')}</p>
      ) : (
        <ul className="list-disc pl-4 text-warn">
          {lost.map(({ fromMs, toMs }) => (
            <li key={fromMs}>
              {t('backups.delete.coverageLost', { from: dateTime(fromMs), to: dateTime(toMs) })}
            </li>
          ))}
        </ul>
      )}
      <CommandButton name="backup.delete" input={{ backup: backup.name }} tone="danger" onDone={props.onDone}>
        {t('backups.delete.submit')}
      </CommandButton>
    </div>
  );
}
