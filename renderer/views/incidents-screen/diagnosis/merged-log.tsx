/** The merged log of a diagnosis in the process log viewer, with the evidence highlighted. */
import { useEffect, useMemo, useRef, useState } from 'react';
import { processLogLevels } from '#api/history/process-logs.ts';
import { loggedTime } from '#api/outage/logged-time.ts';
import type { EvidenceLine, OutageDiagnosis } from '#api/outage/outage-diagnosis.ts';
import { escapeControls } from '#base/command-text.ts';
import { locationText } from '#features/production/outage/diagnosis/report/labels.ts';
import { diagnosisReportMessages as messages } from '#i18n/messages/diagnosis-report.en.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { Panel } from '#renderer/ui/panel.tsx';
import { ScrollRegion } from '#renderer/ui/scroll-region.tsx';
import { Switch } from '#renderer/ui/switch.tsx';
import { EntryTable, type TableEntry } from '../../logs-screen/process-logs/entry-table.tsx';
import { defaultLogView, LogControls } from '../../logs-screen/process-logs/log-controls.tsx';

/** The table has a column for it. */
const leadingTime = /^\[?\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d[,.]\d+\]? +/;

/** The index of the entry that contains the line, or -1. */
export function entryIndexOf({ entries }: OutageDiagnosis['log'], { file, line }: EvidenceLine): number {
  if (line === null) return -1;
  return entries.findLastIndex(
    (entry) => entry.file === file && entry.line <= line && line < entry.line + entry.text.split('\n').length,
  );
}

/** `requested` is the line that the user asked to see. */
export function MergedLog(props: {
  readonly diagnosis: OutageDiagnosis;
  readonly requested: EvidenceLine | null;
}) {
  const t = useTranslate();
  const localize = useLocalize();
  const { diagnosis, requested } = props;
  const { log, causes } = diagnosis;
  const [view, setView] = useState(defaultLogView);
  const [isEvidenceOnly, setEvidenceOnly] = useState(false);
  const all = useTableEntries(log);
  const line = requested ?? causes[0]?.evidence.find((candidate) => entryIndexOf(log, candidate) >= 0);
  const current = line === undefined ? undefined : all[entryIndexOf(log, line)];
  const search = view.search.toLowerCase();
  const entries = all.filter(
    (entry) =>
      (requested !== null && entry === current) ||
      ((!isEvidenceOnly || entry.isMarked) &&
        processLogLevels.indexOf(entry.level) >= processLogLevels.indexOf(view.level) &&
        entry.text.toLowerCase().includes(search)),
  );
  const scroller = useScrollTo(current, requested);
  const sources = [...new Set(all.map(({ member }) => member))].sort();
  return (
    <Panel title={localize(messages.log)}>
      <div className="flex flex-wrap items-center gap-x-3 gap-y-1.5 px-3 pb-2">
        <LogControls view={view} onChange={setView} />
        <Switch label={t('diagnose.evidenceOnly')} on={isEvidenceOnly} onChange={setEvidenceOnly} />
      </div>
      <ScrollRegion
        ref={scroller}
        label={t('processLogs.entries')}
        className="relative max-h-[60vh] overflow-auto border-y border-line"
      >
        {entries.length === 0 ? (
          <Message kind="empty" title={t('processLogs.empty')} />
        ) : (
          <EntryTable
            entries={entries}
            columns={view.layout === 'merged' ? null : sources}
            formatTime={loggedTime}
          />
        )}
      </ScrollRegion>
      <p className="flex flex-wrap gap-x-4 px-3 py-1.5 text-xs text-ink-3">
        <span>{t('processLogs.shown', { entries: entries.length })}</span>
        {log.omitted > 0 && <span>{localize(messages.logOmitted({ count: log.omitted }))}</span>}
      </p>
    </Panel>
  );
}

function useTableEntries({ entries }: OutageDiagnosis['log']): readonly TableEntry[] {
  const localize = useLocalize();
  return useMemo(
    () =>
      entries.map((entry, index) => ({
        id: String(index),
        at: entry.at,
        member:
          entry.member === null
            ? escapeControls(entry.source)
            : localize(messages.server({ member: entry.member })),
        level: entry.level,
        text: escapeControls(entry.at === null ? entry.text : entry.text.replace(leadingTime, '')),
        origin: escapeControls(locationText(entry)),
        isMarked: entry.cause !== null,
      })),
    [entries, localize],
  );
}

/** Scrolls the log to the entry, or to its end. The page scrolls only at the user's request. */
function useScrollTo(entry: TableEntry | undefined, requested: EvidenceLine | null) {
  const scroller = useRef<HTMLElement>(null);
  useEffect(() => {
    const region = scroller.current;
    if (region === null) return;
    const row = region.querySelector<HTMLElement>(`[data-entry="${entry?.id}"]`);
    region.scrollTop = row === null ? region.scrollHeight : row.offsetTop - region.clientHeight / 4;
    if (requested === null) return;
    region.scrollIntoView({ block: 'center' });
    region.focus({ preventScroll: true });
  }, [entry, requested]);
  return scroller;
}
