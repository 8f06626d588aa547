/** One cause with its fix, its evidence, its runbook page and its drill. */
import { BookOpen, ChevronRight, Flag } from 'lucide-react';
import type { DiagnosedCause, EvidenceLine, OutageDiagnosis } from '#api/outage/outage-diagnosis.ts';
import { isPageName } from '#api/runbook/runbook.ts';
import { escapeControls } from '#base/command-text.ts';
import { causeFacts, locationText } from '#features/production/outage/diagnosis/report/labels.ts';
import { diagnosisReportMessages as messages } from '#i18n/messages/diagnosis-report.en.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { Tag } from '#renderer/ui/tag.tsx';
import { useLocalInstances } from '../../frame/use-local-instances.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { ServerText } from '../../shared/text/server-text.tsx';
import { entryIndexOf } from './merged-log.tsx';

interface LogProps {
  readonly log: OutageDiagnosis['log'];
  /** Shows the line in the merged log. */
  readonly onShow: (line: EvidenceLine) => void;
}

const headingClass = 'text-xs font-semibold text-ink-3';

/** Only the first cause is expanded initially. */
export function CausePanel(
  props: LogProps & {
    readonly cause: DiagnosedCause;
    readonly causes: readonly DiagnosedCause[];
    readonly members: readonly number[];
    readonly isFirst: boolean;
  },
) {
  const t = useTranslate();
  const localize = useLocalize();
  const { dispatch } = useOperations();
  const { cause, causes, members, isFirst, log, onShow } = props;
  const page = isPageName(cause.page) ? cause.page : null;
  return (
    <details open={isFirst} className="group rounded-lg border border-line bg-surface">
      <summary className="flex cursor-pointer list-none flex-wrap items-center gap-x-2 rounded-lg px-3 py-2">
        <ChevronRight size="1rem" className="text-ink-3 group-open:rotate-90" aria-hidden />
        <h3 className={classNames('min-w-0 font-semibold break-words', isFirst && 'text-lg')}>
          <ServerText text={cause.title} />
        </h3>
        <Tag tone={cause.state === 'active' ? 'bad' : 'idle'}>{localize(messages[cause.state])}</Tag>
        <span className="text-ink-2">{causeFacts(cause, causes, members).map(localize).join(' · ')}</span>
      </summary>
      <div className="grid gap-x-6 gap-y-3 px-3 pb-3 *:min-w-0 @4xl:grid-cols-2">
        <div>
          <p className="text-md break-words">
            <ServerText text={cause.what} />
          </p>
          <Fix cause={cause} />
          <div className="mt-3 flex flex-wrap gap-2">
            {cause.drill !== null && <PractiseButton drill={cause.drill} />}
            {page !== null && (
              <Button
                icon={<BookOpen size="0.875rem" aria-hidden />}
                onClick={() => dispatch({ kind: 'frame.changed', change: { runbook: page } })}
              >
                {t('diagnose.runbook')}
              </Button>
            )}
          </div>
        </div>
        <div>
          {cause.evidence.length > 0 && <h4 className={headingClass}>{localize(messages.evidence)}</h4>}
          <EvidenceLines evidence={cause.evidence} log={log} onShow={onShow} />
        </div>
      </div>
    </details>
  );
}

function Fix({ cause: { fix, alternatives } }: { readonly cause: DiagnosedCause }) {
  const localize = useLocalize();
  if (fix === null) return null;
  return (
    <div className="mt-3 border-l-2 border-accent pl-3 break-words">
      <h4 className={headingClass}>{localize(messages.fix)}</h4>
      <p className="text-md font-medium">
        <ServerText text={fix} />
      </p>
      {alternatives.length > 0 && (
        <>
          <h4 className={classNames(headingClass, 'mt-2')}>{localize(messages.alternatives)}</h4>
          <ul className="list-disc pl-5 marker:text-ink-3">
            {alternatives.map((text) => (
              <li key={String(text)}>
                <ServerText text={text} />
              </li>
            ))}
          </ul>
        </>
      )}
    </div>
  );
}

/** Only the console of a local ensemble starts drills, so the other consoles switch to one. */
function PractiseButton({ drill }: { readonly drill: string }) {
  const t = useTranslate();
  const { navigate, visitConsole } = useOperations();
  const startsDrills = useSelect((state) => state.run.facts?.purpose === 'ensemble');
  const local = useLocalInstances().others.find((instance) => instance.drill === null);
  const route = { screen: 'drills', drill, run: null } as const;
  return (
    <Button
      icon={<Flag size="0.875rem" aria-hidden />}
      unavailable={startsDrills || local !== undefined ? null : t('diagnose.needsEnsemble')}
      onClick={() =>
        startsDrills || local === undefined ? navigate(route) : visitConsole(local.address, route)
      }
    >
      {t('diagnose.practise')}
    </Button>
  );
}

export function EvidenceLines({
  evidence,
  log,
  onShow,
}: LogProps & { readonly evidence: readonly EvidenceLine[] }) {
  const t = useTranslate();
  return (
    <ul className="font-mono text-xs">
      {evidence.map((line) => {
        const location = escapeControls(locationText(line));
        return (
          <li key={`${location} ${line.text}`} className="mt-1.5 border-l-2 border-warn pl-2 break-words">
            {entryIndexOf(log, line) < 0 ? (
              <span className="text-ink-3">{location}</span>
            ) : (
              <button
                type="button"
                title={t('diagnose.showInLog')}
                onClick={() => onShow(line)}
                className="min-h-6 max-w-full text-left break-all text-accent underline underline-offset-2"
              >
                {location}
              </button>
            )}
            <p className="whitespace-break-spaces">{line.text}</p>
          </li>
        );
      })}
    </ul>
  );
}
