/** Sends a four-letter word to one or all servers and shows the responses as a table or raw text. */
import { RefreshCw } from 'lucide-react';
import { useEffect, useState } from 'react';
import type { CommandOutput } from '#api/commands.ts';
import { byImplementation } from '#api/engine/engines.ts';
import { type ReadOnlyWord, readOnlyWords } from '#api/ensemble/four-letter-words.ts';
import type { RemoteServerStatus } from '#api/remote/remote-status.ts';
import type { Result } from '#base/result.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { LabelKey } from '#renderer/i18n/translate.ts';
import type { Failure } from '#renderer/store/failure.ts';
import { selectEngine, selectMembers, selectNow } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { ScrollRegion } from '#renderer/ui/scroll-region.tsx';
import { Segmented } from '#renderer/ui/segmented.tsx';
import { useOperations } from '../../../shared/context/operations-context.tsx';
import { FailureText } from '../../../shared/text/failure-text.tsx';
import { useAge } from '../../../shared/text/use-age.ts';
import { useFormats } from '../../../shared/text/use-formats.ts';
import { parseResponseTable, type ResponseRow } from './response-table.ts';

const noServers: readonly RemoteServerStatus[] = [];

const descriptions: Readonly<Record<ReadOnlyWord, LabelKey>> = {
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

const wordsOf = byImplementation<readonly ReadOnlyWord[]>({
  embedded: readOnlyWords,
  zookeeper: readOnlyWords.filter((word) => word !== 'lgif'),
});

interface QueryResult {
  readonly word: ReadOnlyWord;
  readonly atMs: number;
  readonly responses: readonly {
    readonly member: number;
    readonly outcome: Result<CommandOutput<'words.read'>, Failure>;
  }[];
}

export function FourLetterWordsPanel() {
  const t = useTranslate();
  const { sendCommand } = useOperations();
  const { ids, nameOf } = useQueryTargets();
  const now = useSelect(selectNow);
  const age = useAge();
  const words = wordsOf[useSelect(selectEngine)];
  const [word, setWord] = useState<ReadOnlyWord>('srvr');
  const [target, setTarget] = useState('all');
  const [format, setFormat] = useState<'table' | 'raw'>('table');
  const [result, setResult] = useState<QueryResult | null>(null);
  const targetIds = target === 'all' ? ids : ids.filter((id) => String(id) === target);

  async function sendWord(next: ReadOnlyWord): Promise<void> {
    const responses = await Promise.all(
      targetIds.map(async (member) => ({
        member,
        outcome: await sendCommand('words.read', { member, word: next }),
      })),
    );
    setResult({ word: next, atMs: now, responses });
  }
  // biome-ignore lint/correctness/useExhaustiveDependencies: resend only when the word or targets change.
  useEffect(() => {
    void sendWord(word);
  }, [word, targetIds.join()]);

  const isCurrent = result?.word === word;
  const texts = isCurrent
    ? result.responses.map(({ outcome }) => (outcome.ok ? outcome.value.text : null))
    : [];
  const rows = format === 'table' ? parseResponseTable(texts) : null;
  return (
    <div className="grid min-h-0 grow grid-cols-[15rem_minmax(0,1fr)]">
      <ul aria-label={t('fourLetter.list')} className="min-h-0 overflow-y-auto border-r border-line p-1.5">
        {words.map((option) => (
          <li key={option}>
            <button
              type="button"
              aria-pressed={option === word}
              onClick={() => setWord(option)}
              className={classNames(
                'flex w-full flex-col rounded-md px-2 py-1 text-left',
                option === word ? 'bg-accent-soft' : 'hover:bg-hover',
              )}
            >
              <span className="font-mono text-sm">{option}</span>
              <span className="text-xs text-ink-3">{t(descriptions[option])}</span>
            </button>
          </li>
        ))}
      </ul>
      <div className="flex min-h-0 min-w-0 flex-col">
        <div className="flex shrink-0 flex-wrap items-center gap-2 border-b border-line px-3 py-1.5">
          <Segmented
            label={t('fourLetter.member')}
            value={target}
            choices={[
              { value: 'all', label: t('fourLetter.all') },
              ...ids.map((id) => ({ value: String(id), label: nameOf(id) })),
            ]}
            onChoose={setTarget}
          />
          <Segmented
            label={t('fourLetter.format')}
            value={format}
            choices={[
              { value: 'table', label: t('fourLetter.table') },
              { value: 'raw', label: t('fourLetter.raw') },
            ]}
            onChoose={setFormat}
          />
          <Button icon={<RefreshCw size="0.875rem" />} onClick={() => void sendWord(word)}>
            {t('fourLetter.refresh')}
          </Button>
          {isCurrent && (
            <span className="text-xs text-ink-3">{t('fourLetter.updated', { age: age(result.atMs) })}</span>
          )}
        </div>
        <ScrollRegion
          label={t('fourLetter.response')}
          className="min-h-0 grow overflow-auto p-3 -outline-offset-2"
        >
          {isCurrent &&
            (rows === null ? (
              <RawResponses result={result} />
            ) : (
              <ResponseTable rows={rows} result={result} />
            ))}
        </ScrollRegion>
      </div>
    </div>
  );
}

function ResponseTable({
  rows,
  result,
}: {
  readonly rows: readonly ResponseRow[];
  readonly result: QueryResult;
}) {
  const t = useTranslate();
  const { nameOf } = useQueryTargets();
  return (
    <>
      <table className="text-sm">
        <thead>
          <tr className="text-left text-xs text-ink-3">
            <th className="pr-6 pb-1 font-medium">{t('fourLetter.name')}</th>
            {result.responses.map(({ member }) => (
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
                lang="en"
                scope="row"
                className="py-0.5 pr-6 text-left align-top font-normal whitespace-nowrap text-ink-2"
              >
                {name}
              </th>
              {values.map((value, index) => (
                <td
                  key={result.responses[index]?.member}
                  className="max-w-96 py-0.5 pr-6 align-top font-mono text-xs leading-5 break-words"
                >
                  {value ?? t('common.unknown')}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <Failures result={result} />
    </>
  );
}

function RawResponses({ result }: { readonly result: QueryResult }) {
  const t = useTranslate();
  const { nameOf } = useQueryTargets();
  const { duration } = useFormats();
  return (
    <>
      {result.responses.map(({ member, outcome }) =>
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
      <Failures result={result} />
    </>
  );
}

function Failures({ result }: { readonly result: QueryResult }) {
  const t = useTranslate();
  const { nameOf } = useQueryTargets();
  return result.responses.map(({ member, outcome }) =>
    outcome.ok ? null : (
      <div key={member} className="mt-3 text-sm text-bad">
        <p className="font-medium">{t('fourLetter.noResponse', { name: nameOf(member) })}</p>
        <FailureText failure={outcome.error} />
      </div>
    ),
  );
}

interface QueryTargets {
  readonly ids: readonly number[];
  readonly nameOf: (id: number) => string;
}

/** Servers that can receive four-letter words: local members or the servers of a remote ensemble. */
function useQueryTargets(): QueryTargets {
  const t = useTranslate();
  const members = useSelect(selectMembers);
  const servers = useSelect((state) => state.remote?.servers ?? noServers);
  return {
    ids: [...members.map(({ id }) => id), ...servers.map(({ number }) => number)],
    nameOf: (id) => servers.find(({ number }) => number === id)?.address ?? t('common.member', { id }),
  };
}
