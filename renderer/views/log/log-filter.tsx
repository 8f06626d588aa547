/** Log search filters. Their values are stored in the URL. */
import { X } from 'lucide-react';
import { type ReactNode, useEffect, useState } from 'react';
import { logOperation } from '../../../cluster/api/log.ts';
import { parseId } from '../../../cluster/base/ids.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import { asksNothing, type LogQuestion, noQuestion } from '../../store/log-question.ts';
import { selectMembers } from '../../store/selectors.ts';
import { useSelect } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { Checkbox } from '../../ui/checkbox.tsx';
import { Select, TextInput } from '../../ui/field.tsx';
import { operationLabels } from './operation-labels.ts';

export function LogFilterBar(props: {
  readonly question: LogQuestion;
  readonly member: number | null;
  readonly onAsk: (question: LogQuestion, member: number | null) => void;
}) {
  const t = useTranslate();
  const members = useSelect(selectMembers);
  const { question, member, onAsk } = props;
  const ask = (change: Partial<LogQuestion>): void => onAsk({ ...question, ...change }, member);
  return (
    <search aria-label={t('log.filter')} className="flex flex-wrap items-center gap-x-3 gap-y-1.5 px-3 pb-2">
      <Word
        label={t('log.filterPath')}
        value={question.path ?? ''}
        read={(text) => (text.startsWith('/') ? trimmed(text) : null)}
        onSay={(path) => ask({ path })}
        className="w-64"
      />
      <Word
        label={t('log.filterSession')}
        value={question.session === null ? '' : `0x${BigInt(question.session).toString(16)}`}
        read={parseId}
        onSay={(session) => ask({ session })}
        className="w-40"
      />
      <Word
        label={t('log.filterTerm')}
        value={question.term === null ? '' : String(question.term)}
        read={(text) => (/^[1-9][0-9]{0,6}$/.test(text) ? text : null)}
        onSay={(term) => ask({ term: term === null ? null : Number(term) })}
        className="w-20"
      />
      <Select
        aria-label={t('log.operation')}
        value={question.operation ?? ''}
        onChange={({ target }) => {
          const operation = logOperation.safeParse(target.value);
          ask({ operation: operation.success ? operation.data : null });
        }}
      >
        <option value="">{t('log.anyOperation')}</option>
        {logOperation.options.map((operation) => (
          <option key={operation} value={operation}>
            {t(operationLabels[operation])}
          </option>
        ))}
      </Select>
      <Checkbox
        label={t('log.onlyRefused')}
        checked={question.refused}
        onChange={(refused) => ask({ refused })}
      />
      {!asksNothing(question) && (
        <>
          <Select
            aria-label={t('log.searchedLog')}
            value={member ?? ''}
            onChange={({ target }) => onAsk(question, Number(target.value) || null)}
          >
            <option value="">{t('log.ofLeader')}</option>
            {members.map(({ id }) => (
              <option key={id} value={id}>
                {t('common.member', { id })}
              </option>
            ))}
          </Select>
          <Button
            tone="quiet"
            icon={<X size="0.875rem" aria-hidden />}
            onClick={() => onAsk(noQuestion, null)}
          >
            {t('log.filterClear')}
          </Button>
        </>
      )}
    </search>
  );
}

function trimmed(path: string): string {
  return path.length > 1 ? path.replace(/\/+$/, '') || '/' : path;
}

/** Commits its value on Enter or blur. */
function Word(props: {
  readonly label: string;
  readonly value: string;
  /** Returns null for invalid input. */
  readonly read: (text: string) => string | null;
  readonly onSay: (value: string | null) => void;
  readonly className: string;
}): ReactNode {
  const [typed, setTyped] = useState(props.value);
  useEffect(() => setTyped(props.value), [props.value]);
  const word = typed.trim();
  const isWrong = word !== '' && props.read(word) === null;
  const say = (): void => {
    if (word !== props.value && !isWrong) props.onSay(word === '' ? null : props.read(word));
  };
  return (
    <TextInput
      aria-label={props.label}
      placeholder={props.label}
      aria-invalid={isWrong}
      value={typed}
      onChange={({ target }) => setTyped(target.value)}
      onBlur={say}
      onKeyDown={({ key }) => key === 'Enter' && say()}
      className={`${props.className} font-mono text-xs aria-invalid:border-bad`}
    />
  );
}
