/** The messages that show no cause: those with an explanation, and errors with the runbook pages that resemble them. */
import { BookOpen } from 'lucide-react';
import type { EvidenceLine, OutageDiagnosis } from '#api/outage/outage-diagnosis.ts';
import { suggestPages } from '#api/runbook/runbook-search.ts';
import { unexplainedLines } from '#features/production/outage/diagnosis/report/labels.ts';
import { diagnosisReportMessages as messages } from '#i18n/messages/diagnosis-report.en.ts';
import { Button } from '#renderer/ui/button.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { useRunbook } from '../../shared/runbook/use-runbook.ts';
import { ServerText } from '../../shared/text/server-text.tsx';
import { EvidenceLines } from './cause-panel.tsx';

export function LogNotes({
  diagnosis,
  onShow,
}: {
  readonly diagnosis: OutageDiagnosis;
  readonly onShow: (line: EvidenceLine) => void;
}) {
  const { dispatch } = useOperations();
  const pages = suggestPages(useRunbook() ?? [], unexplainedLines(diagnosis));
  return (
    <div className="flex flex-col gap-3 break-words">
      {diagnosis.notes.map(({ what, evidence }) => (
        <div key={String(what)}>
          <ServerText text={what} />
          <EvidenceLines evidence={evidence} log={diagnosis.log} onShow={onShow} />
        </div>
      ))}
      {pages.length > 0 && (
        <div className="flex flex-wrap items-center gap-2">
          <ServerText text={messages.suggestions} />
          {pages.map(({ name, title }) => (
            <Button
              key={name}
              icon={<BookOpen size="0.875rem" aria-hidden />}
              onClick={() => dispatch({ kind: 'frame.changed', change: { runbook: name } })}
            >
              {title}
            </Button>
          ))}
        </div>
      )}
    </div>
  );
}
