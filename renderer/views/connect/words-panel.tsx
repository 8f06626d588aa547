/** Sends a four-letter word to one or all servers and shows the responses as a table or raw text. */
import { RefreshCw } from 'lucide-react';
import { useEffect, useState } from 'react';
import type { CommandOutput } from '../../../cluster/api/commands.ts';
import { type AskingWord, askingWords } from '../../../cluster/api/member-words.ts';
import type { Result } from '../../../cluster/base/result.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import type { LabelKey } from '../../i18n/translate.ts';
import type { Failure } from '../../store/failure.ts';
import { selectNow } from '../../store/selectors.ts';
import { useSelect } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { classNames } from '../../ui/class-names.ts';
import { ScrollRegion } from '../../ui/scroll-region.tsx';
import { Segmented } from '../../ui/segmented.tsx';
import { FailureText } from '../failure-text.tsx';
import { useOperations } from '../operations-context.tsx';
import { useAge } from '../use-age.ts';
import { useFormats } from '../use-formats.ts';
import { useAskedServers } from './use-asked-servers.ts';
import { type WordRow, wordTable } from './word-table.ts';

const meanings: Readonly<Record<AskingWord, LabelKey>> = {
  ruok: 'fourLetter.ruok',
  srvr: 'fourLetter.srvr',
  mntr: 'fourLetter.mntr',
  stat: 'fourLetter.stat',
  cons: 'fourLetter.cons',
  conf: 'fourLetter.conf',
  envi: 'fourLetter.envi',
  isro: 'fourLetter.isro',
  lgif: 'fourLetter.lgif',
  dump: 'fourLetter.dump',
  dirs: 'fourLetter.dirs',
  wchs: 'fourLetter.wchs',
  wchc: 'fourLetter.wchc',
  wchp: 'fourLetter.wchp',
  hash: 'fourLetter.hash',
  gtmk: 'fourLetter.gtmk',
};

interface Answered {
  readonly word: AskingWord;
  readonly atMs: number;
  readonly answers: readonly {
    readonly member: number;
    readonly outcome: Result<CommandOutput<'words.read'>, Failure>;
  }[];
}

export function WordsPanel() {
  const t = useTranslate();
  const { ask } = useOperations();
  const { ids, nameOf } = useAskedServers();
  const now = useSelect(selectNow);
  const age = useAge();
  const [word, setWord] = useState<AskingWord>('srvr');
  const [chosen, choose] = useState('all');
  const [look, setLook] = useState<'table' | 'raw'>('table');
  const [answered, setAnswered] = useState<Answered | null>(null);
  const asked = chosen === 'all' ? ids : ids.filter((id) => String(id) === chosen);

  async function put(next: AskingWord): Promise<void> {
    const answers = await Promise.all(
      asked.map(async (member) => ({ member, outcome: await ask('words.read', { member, word: next }) })),
    );
    setAnswered({ word: next, atMs: now, answers });
  }
  // biome-ignore lint/correctness/useExhaustiveDependencies: resend only when the word or targets change.
  useEffect(() => void put(word), [word, asked.join()]);

  const isCurrent = answered?.word === word;
  const texts = isCurrent
    ? answered.answers.map(({ outcome }) => (outcome.ok ? outcome.value.text : null))
    : [];
  const rows = look === 'table' ? wordTable(texts) : null;
  return (
    <div className="grid min-h-0 grow grid-cols-[15rem_minmax(0,1fr)]">
      <ul aria-label={t('fourLetter.list')} className="min-h-0 overflow-y-auto border-r border-line p-1.5">
        {askingWords.map((one) => (
          <li key={one}>
            <button
              type="button"
              aria-pressed={one === word}
              onClick={() => setWord(one)}
              className={classNames(
                'flex w-full flex-col rounded-md px-2 py-1 text-left',
                one === word ? 'bg-accent-soft' : 'hover:bg-hover',
              )}
            >
              <span className="font-mono text-sm">{one}</span>
              <span className="text-xs text-ink-3">{t(meanings[one])}</span>
            </button>
          </li>
        ))}
      </ul>
      <div className="flex min-h-0 min-w-0 flex-col">
        <div className="flex shrink-0 flex-wrap items-center gap-2 border-b border-line px-3 py-1.5">
          <Segmented
            label={t('fourLetter.member')}
            value={chosen}
            choices={[
              { value: 'all', label: t('fourLetter.all') },
              ...ids.map((id) => ({ value: String(id), label: nameOf(id) })),
            ]}
            onChoose={choose}
          />
          <Segmented
            label={t('fourLetter.format')}
            value={look}
            choices={[
              { value: 'table', label: t('fourLetter.table') },
              { value: 'raw', label: t('fourLetter.raw') },
            ]}
            onChoose={setLook}
          />
          <Button icon={<RefreshCw size="0.875rem" />} onClick={() => void put(word)}>
            {t('fourLetter.refresh')}
          </Button>
          {isCurrent && (
            <span className="text-xs text-ink-3">{t('fourLetter.updated', { age: age(answered.atMs) })}</span>
          )}
        </div>
        <ScrollRegion label={t('fourLetter.response')} className="min-h-0 grow overflow-auto p-3 -outline-offset-2">
          {isCurrent &&
            (rows === null ? (
              <RawAnswers answered={answered} />
            ) : (
              <AnswerTable rows={rows} answered={answered} />
            ))}
        </ScrollRegion>
      </div>
    </div>
  );
}

function AnswerTable({ rows, answered }: { readonly rows: readonly WordRow[]; readonly answered: Answered }) {
  const t = useTranslate();
  const { nameOf } = useAskedServers();
  return (
    <>
      <table className="text-sm">
        <thead>
          <tr className="text-left text-xs text-ink-3">
            <th className="pr-6 pb-1 font-medium">{t('fourLetter.name')}</th>
            {answered.answers.map(({ member }) => (
              <th key={member} className="pr-6 pb-1 font-medium whitespace-nowrap">
                {nameOf(member)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ name, values }) => (
            <tr key={name} className="border-t border-line">
              <th
                scope="row"
                className="py-0.5 pr-6 text-left align-top font-normal whitespace-nowrap text-ink-2"
              >
                {name}
              </th>
              {values.map((value, at) => (
                <td
                  key={answered.answers[at]?.member}
                  className="max-w-96 py-0.5 pr-6 align-top font-mono text-xs leading-5 break-words"
                >
                  {value ?? t('common.unknown')}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <Failures answered={answered} />
    </>
  );
}

function RawAnswers({ answered }: { readonly answered: Answered }) {
  const t = useTranslate();
  const { nameOf } = useAskedServers();
  const { duration } = useFormats();
  return (
    <>
      {answered.answers.map(({ member, outcome }) =>
        outcome.ok ? (
          <section key={member} className="mb-4">
            <h3 className="text-xs text-ink-3">
              {t('fourLetter.responseTime', { name: nameOf(member), took: duration(outcome.value.tookMs) })}
              {outcome.value.isCut && ` · ${t('fourLetter.truncated')}`}
            </h3>
            <pre translate="no" className="mt-1 font-mono text-xs leading-5 break-words whitespace-pre-wrap">
              {outcome.value.text}
            </pre>
          </section>
        ) : null,
      )}
      <Failures answered={answered} />
    </>
  );
}

function Failures({ answered }: { readonly answered: Answered }) {
  const t = useTranslate();
  const { nameOf } = useAskedServers();
  return answered.answers.map(({ member, outcome }) =>
    outcome.ok ? null : (
      <div key={member} className="mt-3 text-sm text-bad">
        <p className="font-medium">{t('fourLetter.noResponse', { name: nameOf(member) })}</p>
        <FailureText failure={outcome.error} />
      </div>
    ),
  );
}
