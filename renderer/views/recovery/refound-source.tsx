/** Selects and verifies the backup for a rebuild. */
import type { BackupView } from '../../../cluster/api/backups.ts';
import { hexId } from '../../format/ids.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import { Field, Select } from '../../ui/field.tsx';
import { CommandButton } from '../command-button.tsx';
import { useAge } from '../use-age.ts';

export function RefoundSource(props: {
  readonly backups: readonly BackupView[];
  readonly chosen: BackupView | null;
  readonly onChoose: (name: string) => void;
}) {
  const t = useTranslate();
  const ageOf = useAge();
  const { backups, chosen } = props;
  if (chosen === null) return <p className="text-bad">{t('recovery.refound.noBackup')}</p>;
  return (
    <div className="flex flex-col items-start gap-2">
      <Field
        label={t('recovery.refound.backup')}
        control={(ids) => (
          <Select {...ids} value={chosen.name} onChange={({ target }) => props.onChoose(target.value)}>
            {backups.toReversed().map((backup) => (
              <option key={backup.name} value={backup.name}>
                {t('recovery.refound.backupOf', {
                  age: ageOf(backup.takenAtMs),
                  zxid: hexId(backup.zxid),
                  count: backup.znodes,
                })}
              </option>
            ))}
          </Select>
        )}
      />
      <p>{t('recovery.refound.lostSince', { age: ageOf(chosen.takenAtMs) })}</p>
      {chosen.verified?.problem != null && <p className="text-bad">{t('recovery.refound.damaged')}</p>}
      <CommandButton name="backup.verify" input={{ backup: chosen.name }}>
        {t('recovery.refound.verify')}
      </CommandButton>
    </div>
  );
}
