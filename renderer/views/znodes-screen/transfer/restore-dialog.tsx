/** Returns one subtree to its state in a backup, with the preview of an import. */
import { useState } from 'react';
import type { BackupView } from '#api/recovery/backups.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Dialog } from '#renderer/ui/dialog.tsx';
import { Field, Select } from '#renderer/ui/field.tsx';
import { useQuery } from '../../shared/commands/use-query.ts';
import { FailureText } from '../../shared/text/failure-text.tsx';
import { useFormats } from '../../shared/text/use-formats.ts';
import { useIsRemote } from '../remote/use-is-remote.ts';
import { ImportPreview, type NamedFile, UploadField } from './import-dialog.tsx';

/** The option for an upload. No backup has an empty name. */
const otherFile = '';

export function RestoreDialog({ path, onClose }: { readonly path: string; readonly onClose: () => void }) {
  const t = useTranslate();
  const { dateTime } = useFormats();
  const { query } = useQuery(useIsRemote() ? 'remoteBackup.list' : 'backup.list', {});
  const listed: readonly (BackupView & { readonly file?: string })[] = query.last?.value.backups ?? [];
  const backups = listed.map((backup) => ({ ...backup, file: backup.file ?? backup.name })).toReversed();
  const [choice, setChoice] = useState<string | null>(null);
  const [uploaded, setUploaded] = useState<NamedFile | null>(null);
  const chosen = choice ?? backups[0]?.file ?? otherFile;
  const source = backups.find(({ file }) => file === chosen) ?? uploaded;
  return (
    <Dialog
      title={t('transfer.restoreTitle', { path })}
      closeLabel={t('common.close')}
      open
      size="wide"
      onClose={onClose}
    >
      <div className="flex flex-col gap-3">
        <Field
          label={t('transfer.backup')}
          help={query.last !== null && backups.length === 0 ? t('transfer.noBackups') : ''}
          control={(ids) => (
            <Select {...ids} value={chosen} onChange={({ target }) => setChoice(target.value)}>
              {backups.map(({ file, takenAtMs }) => (
                <option key={file} value={file}>
                  {t('search.backup', { at: dateTime(takenAtMs) })}
                </option>
              ))}
              <option value={otherFile}>{t('transfer.otherFile')}</option>
            </Select>
          )}
        />
        {query.kind === 'failed' && <FailureText failure={query.failure} />}
        {source === null ? (
          <UploadField onUploaded={setUploaded} />
        ) : (
          <ImportPreview
            key={source.file}
            file={source.file}
            name={source.name}
            initialPath={null}
            subtree={path}
            onClose={onClose}
          />
        )}
      </div>
    </Dialog>
  );
}
