/** The level, search and layout controls of a log viewer. */
import { type Dispatch, type SetStateAction, useEffect, useState } from 'react';
import {
  type ProcessLogLevel,
  processLogLevels,
  processLogSearchLengthMax,
} from '#api/history/process-logs.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { TextInput } from '#renderer/ui/field.tsx';
import { Segmented } from '#renderer/ui/segmented.tsx';

interface LogView {
  readonly level: ProcessLogLevel;
  readonly search: string;
  readonly layout: 'merged' | 'columns';
}

export const defaultLogView: LogView = { level: 'debug', search: '', layout: 'merged' };

const searchDelayMs = 250;

export function LogControls(props: {
  readonly view: LogView;
  readonly onChange: Dispatch<SetStateAction<LogView>>;
}) {
  const t = useTranslate();
  const { view, onChange } = props;
  const [search, setSearch] = useState(view.search);
  useEffect(() => {
    if (search === view.search) return;
    const timer = setTimeout(() => onChange((current) => ({ ...current, search })), searchDelayMs);
    return () => clearTimeout(timer);
  }, [search, view.search, onChange]);
  return (
    <>
      <Segmented
        label={t('processLogs.level')}
        value={view.level}
        onChoose={(level) => onChange({ ...view, level })}
        choices={processLogLevels.map((value) => ({
          value,
          label: value === 'debug' ? t('processLogs.allLevels') : value.toUpperCase(),
        }))}
      />
      <TextInput
        type="search"
        className="grow"
        aria-label={t('processLogs.search')}
        placeholder={t('processLogs.search')}
        maxLength={processLogSearchLengthMax}
        value={search}
        onChange={({ target }) => setSearch(target.value)}
      />
      <Segmented
        label={t('processLogs.layout')}
        value={view.layout}
        onChoose={(layout) => onChange({ ...view, layout })}
        choices={[
          { value: 'merged', label: t('processLogs.merged') },
          { value: 'columns', label: t('processLogs.columns') },
        ]}
      />
    </>
  );
}
