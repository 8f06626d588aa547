/** Log search filters. Their values are stored in the URL. */

import { X } from 'lucide-react';
import { type ReactNode, useEffect, useState } from 'react';
import { logOperation } from '#api/history/log.ts';
import { parseId } from '#base/ids.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectLogColumns } from '#renderer/store/log-columns.ts';
import { emptyLogCriteria, isEmptyCriteria, type LogCriteria } from '#renderer/store/log-criteria.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Checkbox } from '#renderer/ui/checkbox.tsx';
import { Select, TextInput } from '#renderer/ui/field.tsx';
import { operationLabels } from './operation-labels.ts';
import { useLogFormat } from './use-log-format.ts';

export function LogFilterBar(props: {
  readonly query: LogCriteria;
  readonly member: number | null;
  readonly onSearch: (query: LogCriteria, member: number | null) => void;
}) {
  const t = useTranslate();
  const { operations } = useLogFormat();
  const members = useSelect(selectLogColumns);
  const { query, member, onSearch } = props;
  const update = (change: Partial<LogCriteria>): void => onSearch({ ...query, ...change }, member);
  return (
    <search aria-label={t('log.filter')} className="flex flex-wrap items-center gap-x-3 gap-y-1.5 px-3 pb-2">
      <FilterInput
        label={t('log.filterPath')}
        value={query.path ?? ''}
        parse={(text) => (text.startsWith('/') ? trimTrailingSlashes(text) : null)}
        onCommit={(path) => update({ path })}
        className="w-64"
      />
      <FilterInput
        label={t('log.filterSession')}
        value={query.session === null ? '' : `0x${BigInt(query.session).toString(16)}`}
        parse={parseId}
        onCommit={(session) => update({ session })}
        className="w-40"
      />
      <FilterInput
        label={t('log.filterTerm')}
        value={query.term === null ? '' : String(query.term)}
        parse={(text) => (/^[1-9][0-9]{0,6}$/.test(text) ? text : null)}
        onCommit={(term) => update({ term: term === null ? null : Number(term) })}
        className="w-20"
      />
      <Select
        aria-label={t('log.operation')}
        value={query.operation ?? ''}
        onChange={({ target }) => {
          const operation = logOperation.safeParse(target.value);
          update({ operation: operation.success ? operation.data : null });
        }}
      >
        <option value="">{t('log.anyOperation')}</option>
        {operations.map((operation) => (
          <option key={operation} value={operation}>
            {t(operationLabels[operation])}
          </option>
        ))}
      </Select>
      <Checkbox
        label={t('log.onlyRefused')}
        checked={query.refused}
        onChange={(refused) => update({ refused })}
      />
      {!isEmptyCriteria(query) && (
        <>
          <Select
            aria-label={t('log.searchedLog')}
            value={member ?? ''}
            onChange={({ target }) => onSearch(query, Number(target.value) || null)}
          >
            <option value="">
              {t(members.some((column) => 'copy' in column) ? 'copies.mostComplete' : 'log.ofLeader')}
            </option>
            {members.map((column) => (
              <option key={column.id} value={column.id}>
                {'copy' in column ? column.copy : t('common.member', { id: column.id })}
              </option>
            ))}
          </Select>
          <Button
            tone="quiet"
            icon={<X size="0.875rem" aria-hidden />}
            onClick={() => onSearch(emptyLogCriteria, null)}
          >
            {t('log.filterClear')}
          </Button>
        </>
      )}
    </search>
  );
}

function trimTrailingSlashes(path: string): string {
  return path.length > 1 ? path.replace(/\/+$/, '') || '/' : path;
}

/** Commits its value on Enter or blur. */
function FilterInput(props: {
  readonly label: string;
  readonly value: string;
  /** Returns null for invalid input. */
  readonly parse: (text: string) => string | null;
  readonly onCommit: (value: string | null) => void;
  readonly className: string;
}): ReactNode {
  const [input, setInput] = useState(props.value);
  useEffect(() => {
    setInput(props.value);
  }, [props.value]);
  const text = input.trim();
  const isInvalid = text !== '' && props.parse(text) === null;
  const commit = (): void => {
    if (text !== props.value && !isInvalid) props.onCommit(text === '' ? null : props.parse(text));
  };
  return (
    <TextInput
      aria-label={props.label}
      placeholder={props.label}
      aria-invalid={isInvalid}
      value={input}
      onChange={({ target }) => setInput(target.value)}
      onBlur={commit}
      onKeyDown={({ key }) => key === 'Enter' && commit()}
      className={`${props.className} font-mono text-xs aria-invalid:border-bad`}
    />
  );
}
