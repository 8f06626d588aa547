/** Selects and verifies the backup for a rebuild. */

import type { BackupView } from '#api/recovery/backups.ts';
import { hexId } from '#base/ids.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Field, Select } from '#renderer/ui/field.tsx';
import { CommandButton } from '../shared/commands/command-button.tsx';
import { useAge } from '../shared/text/use-age.ts';

export function RebuildSource(props: {
  readonly backups: readonly BackupView[];
  readonly chosen: BackupView | null;
  readonly onChoose: (name: string) => void;
}) {
  const t = useTranslate();
  const ageOf = useAge();
  const { backups, chosen } = props;
  if (chosen === null) return <p className="text-bad">{t('recovery.rebuild.noBackup')}</p>;
  return (
    <div className="flex flex-col items-start gap-2">
      <Field
        label={t('recovery.rebuild.backup')}
        control={(ids) => (
          <Select {...ids} value={chosen.name} onChange={({ target }) => props.onChoose(target.value)}>
            {backups.toReversed().map((backup) => (
              <option key={backup.name} value={backup.name}>
                {t('recovery.rebuild.backupOf', {
                  age: ageOf(backup.takenAtMs),
                  zxid: hexId(backup.zxid),
                  count: backup.znodes,
                })}
              </option>
            ))}
          </Select>
        )}
      />
      <p>{t('recovery.rebuild.lostSince', { age: ageOf(chosen.takenAtMs) })}</p>
      {chosen.verified?.problem != null && <p className="text-bad">{t('recovery.rebuild.damaged')}</p>}
      <CommandButton name="backup.verify" input={{ backup: chosen.name }}>
        {t('recovery.rebuild.verify')}
      </CommandButton>
    </div>
  );
}
