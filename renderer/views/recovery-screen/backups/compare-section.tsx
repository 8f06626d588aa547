/** Compares a backup with the current tree or with another backup. */
import { useState } from 'react';
import type { BackupView } from '#api/recovery/backups.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Field, Select } from '#renderer/ui/field.tsx';
import { useCommand } from '../../shared/commands/use-command.ts';
import { FailureText } from '../../shared/text/failure-text.tsx';
import { useFormats } from '../../shared/text/use-formats.ts';
import { DifferenceView } from './difference-view.tsx';

export function CompareSection(props: {
  readonly backup: BackupView;
  readonly backups: readonly BackupView[];
}) {
  const t = useTranslate();
  const { dateTime } = useFormats();
  const { state, send, clear } = useCommand('backup.compare');
  const [otherBackup, setOtherBackup] = useState('');
  const from = { backup: props.backup.name, upTo: null };
  const to = { backup: otherBackup === '' ? null : otherBackup, upTo: null };
  return (
    <div className="flex min-w-0 flex-col gap-2">
      <div className="flex flex-wrap items-end gap-2">
        <Field
          label={t('backups.compare.with')}
          control={(ids) => (
            <Select
              {...ids}
              value={otherBackup}
              onChange={({ target }) => {
                setOtherBackup(target.value);
                clear();
              }}
            >
              <option value="">{t('backups.compare.now')}</option>
              {props.backups
                .filter(({ name }) => name !== props.backup.name)
                .toReversed()
                .map(({ name, takenAtMs }) => (
                  <option key={name} value={name}>
                    {dateTime(takenAtMs)}
                  </option>
                ))}
            </Select>
          )}
        />
        <Button disabled={state.kind === 'running'} onClick={() => void send({ from, to, path: '/' })}>
          {state.kind === 'running' ? t('command.running') : t('backups.compare.submit')}
        </Button>
      </div>
      {state.kind === 'failed' && (
        <div role="alert" className="text-bad">
          <FailureText failure={state.failure} />
        </div>
      )}
      {state.kind === 'done' && (
        <>
          <p className="text-xs text-ink-3">{t('backups.compare.caption')}</p>
          <DifferenceView difference={state.value} from={from} to={to} />
        </>
      )}
    </div>
  );
}
