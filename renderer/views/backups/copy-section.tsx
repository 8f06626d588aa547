/** Copies a backup to another location, so that it survives a failure of the data disk. */
import { useState } from 'react';
import type { BackupView } from '../../../cluster/api/backups.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import { CommandButton } from '../command-button.tsx';
import { PathField } from '../path-field.tsx';

export function CopySection({ backup }: { readonly backup: BackupView }) {
  const t = useTranslate();
  const [to, setTo] = useState('');
  const isAbsolute = /^(\/|[A-Za-z]:[\\/]|\\\\)./.test(to);
  return (
    <div className="flex flex-col gap-2">
      <PathField
        kind="save"
        label={t('backups.copy.to')}
        help={t('backups.copy.help')}
        placeholder={`/mnt/usb/${backup.name}`}
        defaultName={backup.name}
        value={to}
        onChange={setTo}
      />
      <CommandButton name="backup.copy" input={{ backup: backup.name, to }} disabled={!isAbsolute}>
        {t('backups.copy.submit')}
      </CommandButton>
    </div>
  );
}
