/** Imports an Apache ZooKeeper data directory as a backup and shows the result. */
import { useState } from 'react';
import type { ServerImport } from '#api/recovery/backups.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Panel } from '#renderer/ui/panel.tsx';
import { CommandButton } from '../../shared/commands/command-button.tsx';
import { PathField } from '../../shared/commands/path-field.tsx';
import { ServerText } from '../../shared/text/server-text.tsx';

const absolute = /^(\/|[A-Za-z]:[\\/]|\\\\)/;

export function ImportPanel({ onDone }: { readonly onDone: () => void }) {
  const t = useTranslate();
  const [dataDir, setDataDir] = useState('');
  const [logs, setLogs] = useState('');
  const [result, setResult] = useState<ServerImport | null>(null);
  const isReady = absolute.test(dataDir) && (logs === '' || absolute.test(logs));
  return (
    <Panel title={t('backups.import')}>
      <div className="flex flex-col gap-2 px-3 pb-3">
        <p className="max-w-prose text-ink-2">{t('backups.import.help')}</p>
        <div className="grid gap-3 @2xl:grid-cols-2">
          <PathField
            kind="folder"
            label={t('backups.import.dataDir')}
            placeholder="/var/lib/zookeeper"
            value={dataDir}
            onChange={setDataDir}
          />
          <PathField kind="folder" label={t('backups.import.logs')} value={logs} onChange={setLogs} />
        </div>
        <CommandButton
          name="backup.import"
          input={{ place: dataDir, logs: logs === '' ? null : logs, upTo: null }}
          disabled={!isReady}
          onDone={(value) => {
            setResult(value);
            onDone();
          }}
        >
          {t('backups.import.submit')}
        </CommandButton>
        {result !== null && <ImportResult result={result} />}
      </div>
    </Panel>
  );
}

const digests = {
  matches: 'backups.import.matches',
  differs: 'backups.import.differs',
  absent: 'backups.import.absent',
} as const;

function ImportResult({ result }: { readonly result: ServerImport }) {
  const t = useTranslate();
  return (
    <div role="status" className="flex flex-col gap-1">
      <p>
        {t('backups.import.found', {
          count: result.backup.znodes,
          snapshot: result.snapshot,
          transactions: result.transactions,
        })}
      </p>
      <p className={result.digest === 'differs' ? 'text-bad' : 'text-ink-2'}>{t(digests[result.digest])}</p>
      {result.passedOver.length > 0 && (
        <>
          <p className="text-ink-2">{t('backups.import.skipped')}</p>
          <ul className="list-disc pl-4 text-xs text-ink-2">
            {result.passedOver.map((line) => (
              <li key={String(line)} className="break-words">
                <ServerText text={line} />
              </li>
            ))}
          </ul>
        </>
      )}
    </div>
  );
}
