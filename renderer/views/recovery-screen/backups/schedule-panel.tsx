/** Shows and edits the backup interval and retention. */
import { useState } from 'react';
import type { BackupSchedule, BackupView } from '#api/recovery/backups.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectNow } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Field, Select, TextInput } from '#renderer/ui/field.tsx';
import { Panel } from '#renderer/ui/panel.tsx';
import { CommandButton } from '../../shared/commands/command-button.tsx';
import { useFormats } from '../../shared/text/use-formats.ts';

const minuteMs = 60_000;
const periods = [1, 5, 10, 30, 60, 360, 1_440].map((minutes) => minutes * minuteMs);

export function SchedulePanel(props: {
  readonly schedule: BackupSchedule;
  readonly newest: BackupView | null;
  readonly onChanged: () => void;
}) {
  const t = useTranslate();
  const { schedule, newest } = props;
  return (
    <Panel title={t('backups.schedule')}>
      <div className="px-3 pb-3">
        <ScheduleSummary schedule={schedule} newest={newest} />
        <ScheduleForm key={JSON.stringify(schedule)} schedule={schedule} onChanged={props.onChanged} />
      </div>
    </Panel>
  );
}

function ScheduleSummary({
  schedule,
  newest,
}: {
  readonly schedule: BackupSchedule;
  readonly newest: BackupView | null;
}) {
  const t = useTranslate();
  const { elapsed } = useFormats();
  const nowMs = useSelect(selectNow);
  const { everyMs, kept } = schedule;
  if (everyMs === null) return <p className="text-warn">{t('backups.schedule.off')}</p>;
  const remainingMs = (newest?.takenAtMs ?? 0) + everyMs - nowMs;
  return (
    <p className="text-ink-2">
      {remainingMs > 0
        ? t('backups.schedule.next', { span: elapsed(remainingMs) })
        : t('backups.schedule.due')}{' '}
      {t('backups.schedule.covers', { span: elapsed(everyMs * kept) })}
    </p>
  );
}

function ScheduleForm({
  schedule,
  onChanged,
}: {
  readonly schedule: BackupSchedule;
  readonly onChanged: () => void;
}) {
  const t = useTranslate();
  const { elapsed } = useFormats();
  const [everyMs, setEvery] = useState(schedule.everyMs);
  const [keptText, setKept] = useState(String(schedule.kept));
  const kept = /^[1-9][0-9]{0,4}$/.test(keptText) && Number(keptText) <= 10_000 ? Number(keptText) : null;
  const choices = everyMs === null || periods.includes(everyMs) ? periods : [...periods, everyMs];
  const isUnchanged = everyMs === schedule.everyMs && kept === schedule.kept;
  return (
    <div className="mt-2 flex flex-wrap items-end gap-3">
      <Field
        label={t('backups.schedule.every')}
        control={(ids) => (
          <Select
            {...ids}
            value={String(everyMs)}
            onChange={({ target }) => setEvery(target.value === 'null' ? null : Number(target.value))}
          >
            <option value="null">{t('backups.schedule.never')}</option>
            {choices.map((periodMs) => (
              <option key={periodMs} value={periodMs}>
                {elapsed(periodMs)}
              </option>
            ))}
          </Select>
        )}
      />
      <Field
        label={t('backups.schedule.keep')}
        {...(kept === null ? { error: t('backups.schedule.keepInvalid') } : {})}
        control={(ids) => (
          <TextInput
            {...ids}
            inputMode="numeric"
            className="w-20"
            value={keptText}
            onChange={({ target }) => setKept(target.value)}
          />
        )}
      />
      <CommandButton
        name="backup.schedule"
        input={{ schedule: { everyMs, kept: kept ?? schedule.kept } }}
        disabled={isUnchanged || kept === null}
        onDone={onChanged}
      >
        {t('backups.schedule.apply')}
      </CommandButton>
    </div>
  );
}
