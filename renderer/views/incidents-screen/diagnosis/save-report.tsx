/** Saves the draft post-mortem of an incident as HTML or Markdown. The page renders the report itself. */

import { Download } from 'lucide-react';
import { useState } from 'react';
import type { OutageDiagnosis } from '#api/outage/outage-diagnosis.ts';
import { diagnosisHtml } from '#features/production/outage/diagnosis/report/html.ts';
import { diagnosisMarkdown } from '#features/production/outage/diagnosis/report/markdown.ts';
import type { ReportedIncident } from '#features/production/outage/diagnosis/report/post-mortem.ts';
import { useLanguage, useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Checkbox } from '#renderer/ui/checkbox.tsx';
import { Popover } from '#renderer/ui/popover.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';

const formats = [
  { label: 'HTML', file: 'post-mortem.html', type: 'text/html', render: diagnosisHtml },
  { label: 'Markdown', file: 'post-mortem.md', type: 'text/markdown', render: diagnosisMarkdown },
] as const;

export function SaveReport({
  diagnosis,
  incident,
}: {
  readonly diagnosis: OutageDiagnosis;
  readonly incident: ReportedIncident;
}) {
  const t = useTranslate();
  const language = useLanguage();
  const { saveFile } = useOperations();
  const [replaceHosts, setReplaceHosts] = useState(false);
  const icon = <Download size="0.875rem" aria-hidden />;
  return (
    <Popover
      label={t('diagnose.save')}
      align="end"
      trigger={
        <Button tone="primary" icon={icon}>
          {t('diagnose.save')}
        </Button>
      }
    >
      <p className="mb-3 text-ink-2">{t('diagnose.saveHelp')}</p>
      <Checkbox label={t('diagnose.replaceHosts')} checked={replaceHosts} onChange={setReplaceHosts} />
      <div className="mt-3 flex justify-end gap-2">
        {formats.map(({ label, file, type, render }) => (
          <Button
            key={label}
            icon={icon}
            onClick={() =>
              saveFile(file, new Blob([render(diagnosis, { language, replaceHosts, incident })], { type }))
            }
          >
            {label}
          </Button>
        ))}
      </div>
    </Popover>
  );
}
