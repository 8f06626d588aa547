/** Inspects the data directories of a healthy ensemble. This is expensive, so it runs only on request. */
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Panel } from '#renderer/ui/panel.tsx';
import { FailureText } from '../shared/text/failure-text.tsx';
import { useAge } from '../shared/text/use-age.ts';
import { DirectoriesTable, ScanNote } from './directories-table.tsx';
import type { ScanState } from './use-scan.ts';

export function ScanPanel({ scan }: { readonly scan: ScanState }) {
  const t = useTranslate();
  const ageOf = useAge();
  const { reading, found, refresh } = scan;
  const { last } = reading;
  return (
    <Panel
      title={t('recovery.directories')}
      aside={
        <span className="flex items-center gap-2 text-xs text-ink-3">
          {found !== null && last !== null && ageOf(last.atMs)}
          <Button onClick={refresh}>{t('recovery.inspect')}</Button>
        </span>
      }
    >
      <div className="px-3 pb-3">
        {found === null ? (
          <p className="max-w-prose text-ink-2">{t('recovery.inspectHelp')}</p>
        ) : (
          <>
            <DirectoriesTable scan={found} />
            <ScanNote scan={found} />
          </>
        )}
        {reading.kind === 'failed' && <FailureText failure={reading.failure} />}
      </div>
    </Panel>
  );
}
