/** The alert, the user reports, later updates, and in unassisted mode the button that declares the incident. */
import { BellOff, BellRing, Siren } from 'lucide-react';
import { useState } from 'react';
import { type DrillRunView, textIn } from '#api/drills/drills.ts';
import { stopwatch } from '#renderer/format/time.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { Tag } from '#renderer/ui/tag.tsx';
import { CommandError } from '../../shared/commands/command-error.tsx';
import { useCommand } from '../../shared/commands/use-command.ts';
import { AuthoredText } from '../../shared/text/code-text.tsx';
import { useLocalText } from '../../shared/text/use-local-text.ts';
import { isTimerRunning } from './is-timer-running.ts';
import { Section } from './section.tsx';

export function IncidentSection({ run }: { readonly run: DrillRunView }) {
  const t = useTranslate();
  const localText = useLocalText();
  const { isPlannedWork } = run;
  const { declaredMs } = run.moments;
  const reports = [...(run.symptoms === null ? [] : [run.symptoms]), ...run.updates];
  return (
    <Section
      title={t(isPlannedWork ? 'task.request' : 'drillPanel.symptoms')}
      aside={
        <span role="status" className="text-xs text-ink-3">
          {run.unassisted && declaredMs !== null && t('drillPanel.declared', { time: stopwatch(declaredMs) })}
        </span>
      }
    >
      <div role="status" className="flex flex-col gap-1.5">
        {!isPlannedWork && <Alert run={run} />}
        {reports.length === 0 && (
          <p className="text-ink-3">{t(isPlannedWork ? 'task.noRequest' : 'drillPanel.noSymptoms')}</p>
        )}
        {reports.map((report) => (
          <blockquote
            key={textIn(report, 'en')}
            className="animate-[appear_120ms_ease-out] border-l-2 border-warn pl-2.5"
          >
            <AuthoredText text={localText(report)} />
          </blockquote>
        ))}
      </div>
      {run.operator === 'person' && run.unassisted && !isPlannedWork && <DeclareButton run={run} />}
    </Section>
  );
}

function Alert({ run: { alert, isAlertResolved } }: { readonly run: DrillRunView }) {
  const t = useTranslate();
  const localText = useLocalText();
  if (alert === null) return null;
  const Icon = isAlertResolved ? BellOff : BellRing;
  return (
    <p className={classNames('flex gap-2', isAlertResolved ? 'text-ink-2' : 'font-medium text-bad')}>
      <Icon size="1rem" role="img" aria-label={t('drillPanel.alert')} className="mt-0.5 shrink-0" />
      <span className="min-w-0 grow">
        <AuthoredText text={localText(alert)} />
      </span>
      {isAlertResolved && <Tag tone="ok">{t('drillPanel.resolved')}</Tag>}
    </p>
  );
}

/** A declaration before the first symptom may be a false alarm, so the button returns when the alert fires. */
function DeclareButton({ run }: { readonly run: DrillRunView }) {
  const t = useTranslate();
  const { state, send } = useCommand('drill.declare');
  const [hasFollowedAlert, setHasFollowedAlert] = useState(false);
  const { declaredMs, alarmedMs, breachedMs, locatedMs } = run.moments;
  const isTimely = [alarmedMs, breachedMs].some((atMs) => atMs !== null && (declaredMs ?? -1) >= atMs);
  const isSettled = run.alert === null || hasFollowedAlert || isTimely || locatedMs !== null;
  if (declaredMs !== null && isSettled) return null;
  async function declare(): Promise<void> {
    if ((await send({})).ok) setHasFollowedAlert(run.alert !== null);
  }
  return (
    <>
      <div className="mt-2 flex items-center gap-3">
        <Button
          changes
          tone={run.alert === null ? 'plain' : 'danger'}
          icon={<Siren size="0.9375rem" aria-hidden />}
          disabled={!isTimerRunning(run) || state.kind === 'running'}
          onClick={() => void declare()}
        >
          {t('drillPanel.declare')}
        </Button>
        <span className="text-xs text-ink-3">
          {t(declaredMs === null ? 'drillPanel.declareHelp' : 'drillPanel.declaredEarly')}
        </span>
      </div>
      <CommandError state={state} className="mt-1.5" />
    </>
  );
}
