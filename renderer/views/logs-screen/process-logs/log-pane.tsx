/** The scrolling list of process log entries, with its loading, empty and error states. */

import { useEffect, useLayoutEffect, useMemo, useRef } from 'react';
import type { ProcessLogQuery } from '#api/history/process-logs.ts';
import { ok } from '#base/result.ts';
import { exportedLogEntriesMax, readProcessLogs } from '#renderer/bridge/run-export.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Banner } from '#renderer/ui/banner.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { ScrollRegion } from '#renderer/ui/scroll-region.tsx';
import { DownloadButton } from '../../shared/commands/download-button.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { FailureText } from '../../shared/text/failure-text.tsx';
import { useFormats } from '../../shared/text/use-formats.ts';
import { EntryTable } from './entry-table.tsx';
import { foldRepeats } from './fold-entries.ts';
import { withoutProbes } from './probe-entries.ts';
import { useProcessLog } from './use-process-log.ts';

/** Scrolling up by more than this stops following. */
const followMarginPx = 24;

export function LogPane(props: {
  readonly filter: ProcessLogQuery;
  readonly columns: readonly number[] | null;
  readonly hosts: readonly string[] | undefined;
  readonly following: boolean;
  readonly isFolded: boolean;
  readonly hidesProbes: boolean;
  /** Receives the members that have logs, including removed ones. */
  readonly onMembers: (members: readonly number[]) => void;
  readonly onFollow: (following: boolean) => void;
}) {
  const t = useTranslate();
  const { clock } = useFormats();
  const { hosts, following, isFolded, onFollow, onMembers } = props;
  const { entries, members, hidden, hasOlder, isLoading, failure, retry, loadOlder } = useProcessLog(
    props.filter,
    following,
    props.hidesProbes,
  );
  const rows = useMemo(() => {
    const folded = isFolded ? foldRepeats(entries) : entries;
    return hosts ? folded.map((it) => ({ ...it, member: hosts[it.member - 1] ?? it.member })) : folded;
  }, [entries, isFolded, hosts]);
  const columns = hosts && props.columns ? props.columns.map((id) => hosts[id - 1] ?? id) : props.columns;
  // A search may match a stack frame.
  const foldsTraces = isFolded && !props.filter.search;
  const scroller = useFollowScroll(entries.at(-1)?.id, following, onFollow);
  useEffect(() => {
    if (members !== undefined) onMembers(members);
  }, [members, onMembers]);
  return (
    <>
      {failure !== null && (
        <Banner tone="bad" action={<Button onClick={retry}>{t('processLogs.retry')}</Button>}>
          <FailureText failure={failure} />
        </Banner>
      )}
      <ScrollRegion
        ref={scroller}
        label={t('processLogs.entries')}
        className="flex min-h-0 grow flex-col-reverse overflow-auto border-t border-line"
      >
        <div className="shrink-0 grow">
          {hasOlder && !isLoading && (
            <div className="p-2 text-center">
              <Button onClick={loadOlder}>{t('processLogs.older')}</Button>
            </div>
          )}
          {isLoading && failure === null && <Message kind="waiting" title={t('processLogs.loading')} />}
          {!isLoading && entries.length === 0 && <Message kind="empty" title={t('processLogs.empty')} />}
          {entries.length > 0 && (
            <EntryTable entries={rows} foldsTraces={foldsTraces} columns={columns} formatTime={clock} />
          )}
        </div>
      </ScrollRegion>
      <footer className="flex h-8 shrink-0 items-center gap-3 border-t border-line px-3 text-xs text-ink-3">
        {t('processLogs.shown', { entries: entries.length })}
        {hidden > 0 && <span>{t('processLogs.hiddenProbes', { count: hidden })}</span>}
        {!following && hosts === undefined && (
          <Button tone="quiet" onClick={() => onFollow(true)}>
            {t('log.toNewest')}
          </Button>
        )}
        <div className="ml-auto min-w-0">
          <LogExportButton
            filter={props.filter}
            hidesProbes={props.hidesProbes}
            disabled={entries.length === 0}
          />
        </div>
      </footer>
    </>
  );
}

function LogExportButton(props: {
  readonly filter: ProcessLogQuery;
  readonly hidesProbes: boolean;
  readonly disabled: boolean;
}) {
  const t = useTranslate();
  const { sendCommand } = useOperations();
  async function read() {
    const logs = await readProcessLogs(sendCommand, props.filter);
    if (!logs.ok) return logs;
    const { entries, isComplete } = logs.value;
    const lines = [...(props.hidesProbes ? withoutProbes([...entries]) : entries)].map(
      (entry) => `${JSON.stringify(entry)}\n`,
    );
    const name = isComplete ? 'process-logs' : `process-logs-newest-${exportedLogEntriesMax}`;
    return ok(new File(lines, `${name}.jsonl`, { type: 'application/jsonl' }));
  }
  const help = t('log.exportAllHelp', { count: exportedLogEntriesMax });
  return <DownloadButton label={t('log.export')} help={help} read={read} disabled={props.disabled} />;
}

function useFollowScroll(newest: string | undefined, following: boolean, onFollow: (on: boolean) => void) {
  // In a reversed column, `scrollTop` is zero at the bottom, so new entries stay in view.
  const scroller = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    if (following && newest !== undefined && scroller.current !== null) scroller.current.scrollTop = 0;
  }, [following, newest]);
  useEffect(() => {
    const element = scroller.current;
    const onScroll = () => {
      if ((element?.scrollTop ?? 0) < -followMarginPx) onFollow(false);
    };
    element?.addEventListener('scroll', onScroll);
    return () => element?.removeEventListener('scroll', onScroll);
  }, [onFollow]);
  return scroller;
}
