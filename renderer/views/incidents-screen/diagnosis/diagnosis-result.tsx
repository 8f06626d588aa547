/** A diagnosis: the causes, the summary, the chart, the merged log, and then what is risky, missing or unread. */

import { CircleAlert, CircleHelp, History } from 'lucide-react';
import { memo, type ReactNode, useState } from 'react';
import type { EvidenceLine, OutageDiagnosis } from '#api/outage/outage-diagnosis.ts';
import type { PlanStep } from '#api/outage/repair-plan.ts';
import { escapeControls } from '#base/command-text.ts';
import {
  groupCauses,
  isSummaryRepeated,
  kindsText,
  missingSteps,
  stepOutcome,
} from '#features/production/outage/diagnosis/report/labels.ts';
import type { DisplayText } from '#i18n/message.ts';
import { diagnosisReportMessages as messages } from '#i18n/messages/diagnosis-report.en.ts';
import { useLocalize } from '#renderer/i18n/language-context.tsx';
import { Panel } from '#renderer/ui/panel.tsx';
import { ServerText } from '../../shared/text/server-text.tsx';
import { StepList } from '../../shared/text/step-list.tsx';
import { CausePanel, EvidenceLines } from './cause-panel.tsx';
import { LogNotes } from './log-notes.tsx';
import { MergedLog } from './merged-log.tsx';
import { RolesPanel } from './roles-panel.tsx';

/** Logs alone never show that a cluster is healthy, so no verdict is green. */
const verdictIcons = {
  active: <CircleAlert size="1.125rem" className="mt-0.5 shrink-0 text-bad" aria-hidden />,
  resolved: <History size="1.125rem" className="mt-0.5 shrink-0 text-ink-2" aria-hidden />,
  unknown: <CircleHelp size="1.125rem" className="mt-0.5 shrink-0 text-warn" aria-hidden />,
} as const;

const withOutcome = (step: PlanStep) => ({ ...step, outcome: stepOutcome(step) });

export const DiagnosisResult = memo(function DiagnosisResult({
  diagnosis,
}: {
  readonly diagnosis: OutageDiagnosis;
}) {
  const { verdict, summary, causes, activity, risks, inputs, unrecognized, log } = diagnosis;
  const [requested, setRequested] = useState<EvidenceLine | null>(null);
  // A new object scrolls the log even if the same line is chosen again.
  const lines = { log, onShow: (line: EvidenceLine) => setRequested({ ...line }) };
  const missing = missingSteps(diagnosis);
  const missingSection = missing.length > 0 && (
    <Section title={messages.missing}>
      <StepList steps={missing.map(withOutcome)} />
    </Section>
  );
  // A failed verification, such as a loss of data, matters more than a cause that has ended.
  const isOnlyUnverified = verdict !== 'active' && diagnosis.isVerified === false;
  return (
    <div className="mx-auto flex w-full max-w-[90rem] flex-col gap-3">
      <p
        role="status"
        className={isSummaryRepeated(diagnosis) ? 'sr-only' : 'flex gap-2 px-1 text-md font-medium'}
      >
        {verdictIcons[isOnlyUnverified ? 'active' : verdict]}
        <span className="min-w-0 break-words">
          <ServerText text={summary} />
        </span>
      </p>
      {groupCauses(causes).map(({ cause, members }, index) => (
        <CausePanel
          key={`${cause.cause} ${cause.member} ${cause.firstAt}`}
          {...lines}
          cause={cause}
          causes={causes}
          members={members}
          isFirst={index === 0 && !isOnlyUnverified}
        />
      ))}
      {risks.length > 0 && (
        <Section title={messages.risks}>
          {risks.map(({ risk, member, what, evidence }) => (
            <div key={`${risk} ${member} ${evidence[0]?.file}`} className="break-words not-first:mt-3">
              <ServerText text={what} />
              <EvidenceLines {...lines} evidence={evidence} />
            </div>
          ))}
        </Section>
      )}
      {diagnosis.notes.length > 0 && (
        <Section title={messages.notes}>
          <LogNotes diagnosis={diagnosis} onShow={lines.onShow} />
        </Section>
      )}
      {activity.length > 0 && (
        <Section title={messages.activity}>
          <ul>
            {activity.map(({ what, example }) => (
              <li key={`${what} ${example}`} className="break-words not-first:mt-1">
                <ServerText text={what} />
                {example !== null && <p className="font-mono text-xs text-ink-2">{example}</p>}
              </li>
            ))}
          </ul>
        </Section>
      )}
      {/* Without a cause, collecting evidence is the next step. */}
      {causes.length === 0 && missingSection}
      <RolesPanel diagnosis={diagnosis} />
      {log.entries.length > 0 && <MergedLog diagnosis={diagnosis} requested={requested} />}
      {causes.length > 0 && missingSection}
      <FileList title={messages.unrecognized} files={unrecognized} />
      <FileList
        title={messages.inputs}
        files={inputs.map(({ file, kinds }) => ({ file, reason: kindsText(kinds) }))}
      />
    </div>
  );
});

function Section({ title, children }: { readonly title: DisplayText; readonly children: ReactNode }) {
  return (
    <Panel title={useLocalize()(title)}>
      <div className="px-3 pb-3">{children}</div>
    </Panel>
  );
}

function FileList({
  title,
  files,
}: {
  readonly title: DisplayText;
  readonly files: OutageDiagnosis['unrecognized'];
}) {
  if (files.length === 0) return null;
  return (
    <Section title={title}>
      <ul className="gap-x-6 @4xl:columns-2">
        {files.map(({ file, reason }) => (
          <li key={`${file} ${reason}`} className="break-inside-avoid break-words">
            <code className="mr-2 font-mono text-xs">{escapeControls(file)}</code>{' '}
            <span className="text-ink-3">
              <ServerText text={reason} />
            </span>
          </li>
        ))}
      </ul>
    </Section>
  );
}
