/** Side panel for one log index: entry details, result and replication status. */

import { X } from 'lucide-react';
import { useEffect } from 'react';
import type { LogEntryView } from '#api/history/log.ts';
import { isWriteOperation, operationNames } from '#base/request-kinds.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { allRequests } from '#renderer/store/clients-route.ts';
import { chunkSize } from '#renderer/store/log.ts';
import { selectLogColumns } from '#renderer/store/log-columns.ts';
import { routeHash } from '#renderer/store/route.ts';
import { selectNow, selectShowsFiles } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { IconButton } from '#renderer/ui/button.tsx';
import { ScrollRegion } from '#renderer/ui/scroll-region.tsx';
import { RestoreLink } from '../../recovery-screen/backups/restore-link.tsx';
import { useCan } from '../../shared/capabilities/use-can.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { MomentLinks } from '../../shared/moments/moment-links.tsx';
import { EntryDetails } from './entry-details.tsx';
import { CommitStatus, cellsAt, type MemberCell, ReplicaList } from './entry-replication.tsx';
import { ResultDescription } from './entry-result.tsx';
import { identityOf } from './log-rows.ts';
import { useFormatIndex } from './use-log-format.ts';

export function EntryPanel({ index, onClose }: { readonly index: number; readonly onClose: () => void }) {
  const t = useTranslate();
  const formatIndex = useFormatIndex();
  const members = useSelect(selectLogColumns);
  const log = useSelect((state) => state.log);
  const showsFiles = useSelect(selectShowsFiles);
  const { loadLog } = useOperations();
  useEffect(() => {
    for (const member of log.members.keys()) loadLog(member, Math.floor(index / chunkSize));
  }, [log, index, loadLog]);
  const cells = cellsAt(index, { members, log, nowMs: useSelect(selectNow) });
  const variants = distinctEntries(cells);
  const title = t('log.entry', { index: formatIndex(index) });
  return (
    <aside aria-label={title} className="flex w-80 shrink-0 flex-col border-l border-line">
      <header className="flex h-9 shrink-0 items-center justify-between px-3">
        <h3 className="text-md font-semibold">{title}</h3>
        <IconButton label={t('log.entryClose')} onClick={onClose}>
          <X size="1rem" aria-hidden />
        </IconButton>
      </header>
      <ScrollRegion label={title} className="flex min-h-0 grow flex-col gap-3 overflow-y-auto px-3 pb-3">
        {variants.length === 0 && <p className="text-ink-2">{t('log.entryUnknown')}</p>}
        {variants.length > 1 && <p className="text-bad">{t('log.conflictHelp')}</p>}
        {variants.map((entry) => (
          <section
            key={identityOf(entry) ?? 'corrupt'}
            className="flex flex-col gap-2 rounded-md border border-line px-2.5 py-2"
          >
            <EntryDetails entry={entry} />
            <ResultDescription entry={entry} />
            {entry.zxid !== null && <MomentLinks path={entry.path} zxid={entry.zxid} />}
            {!showsFiles && <RestoreLink entry={entry} />}
            {entry.operation !== 'corrupt' && (
              <CommitStatus entry={entry} cells={cells} hasConflict={variants.length > 1} />
            )}
            <TraceLink entry={entry} />
          </section>
        ))}
        <ReplicaList cells={cells} />
      </ScrollRegion>
    </aside>
  );
}

/** The record of requests has the stages of a client's write. */
function TraceLink({ entry: { zxid, operation, result } }: { readonly entry: LogEntryView }) {
  const t = useTranslate();
  const isWrite = operationNames.some((name) => name === operation && isWriteOperation(name));
  if (!useCan('requests') || zxid === null || !isWrite || result?.kind === 'refused') return null;
  return (
    <a href={routeHash({ ...allRequests, open: { zxid } })} className="text-accent hover:underline">
      {t('trace.open')}
    </a>
  );
}

/** Returns each distinct entry. More than one means that the logs conflict. */
function distinctEntries(cells: readonly MemberCell[]): readonly LogEntryView[] {
  const entries = new Map<number | null, LogEntryView>();
  for (const [, cell] of cells) {
    // Prefer the copy from a member that has applied the entry, because it includes the result.
    if (cell.kind === 'entry' && (entries.get(identityOf(cell.entry))?.result ?? null) === null)
      entries.set(identityOf(cell.entry), cell.entry);
  }
  return [...entries.values()];
}
