/** Progress of the current membership change. A failed or interrupted change can be resumed or aborted. */
import { Check, CircleAlert, CirclePause, LoaderCircle } from 'lucide-react';
import type { ChangeStep, EnsembleChange } from '#api/ensemble/changes.ts';
import type { DisplayText } from '#i18n/message.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectNow } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { ProgressBar } from '#renderer/ui/progress-bar.tsx';
import { useCommand } from '../shared/commands/use-command.ts';
import { useQuery } from '../shared/commands/use-query.ts';
import { FailureText } from '../shared/text/failure-text.tsx';
import { ServerText } from '../shared/text/server-text.tsx';
import { useFormats } from '../shared/text/use-formats.ts';
import { changeTitles, stepLabels } from './change-labels.ts';

const styles = {
  running: {
    icon: LoaderCircle,
    colors: 'border-accent',
    iconClass: 'animate-[turn_1s_linear_infinite] text-accent',
  },
  failed: { icon: CircleAlert, colors: 'border-bad', iconClass: 'text-bad' },
  interrupted: { icon: CirclePause, colors: 'border-warn', iconClass: 'text-warn' },
} as const;

export function ChangeProgress({ change }: { readonly change: EnsembleChange | null }) {
  if (change === null || change.state === 'done' || change.state === 'abandoned') return null;
  return <Unfinished change={change} state={change.state} />;
}

function Unfinished(props: { readonly change: EnsembleChange; readonly state: keyof typeof styles }) {
  const t = useTranslate();
  const { elapsed } = useFormats();
  const nowMs = useSelect(selectNow);
  const { change, state } = props;
  const { query } = useQuery('change.plan', { change: null }, { everyMs: 1_000 });
  const steps = query.last?.value.steps ?? [{ step: change.step, done: false }];
  const { icon: Icon, colors, iconClass } = styles[state];
  return (
    <section
      aria-label={t('change.progress')}
      className={classNames(
        'flex flex-wrap items-center gap-x-4 gap-y-2 rounded-lg border bg-surface px-3 py-2',
        colors,
      )}
    >
      <p role="status" className="flex items-center gap-2 font-medium whitespace-nowrap">
        <Icon size="1rem" className={iconClass} aria-hidden />
        {t(changeTitles[change.kind], { member: change.member })}
        {state !== 'running' && <span>{t(state === 'failed' ? 'change.failed' : 'change.interrupted')}</span>}
        {change.by === 'autopilot' && (
          <span className="font-normal text-ink-3">{t('change.byAutopilot')}</span>
        )}
      </p>
      <ol className="flex flex-wrap items-center gap-x-3 gap-y-1 text-xs">
        {steps.map(({ step, done }) => (
          <Step key={step} step={step} done={done} isCurrent={!done && step === change.step} />
        ))}
      </ol>
      {state === 'running' && change.progress !== null && change.progress.total > 0 && (
        <span className="w-28">
          <ProgressBar label={t('step.catchUp')} done={change.progress.done / change.progress.total} />
        </span>
      )}
      {state === 'running' ? (
        <span className="ml-auto text-xs text-ink-3">{elapsed(nowMs - change.startedAtMs)}</span>
      ) : (
        <ResumeOrAbort error={change.error?.what ?? null} />
      )}
    </section>
  );
}

function Step(props: { readonly step: ChangeStep; readonly done: boolean; readonly isCurrent: boolean }) {
  const t = useTranslate();
  return (
    <li
      {...(props.isCurrent ? { 'aria-current': 'step' } : {})}
      className={classNames(
        'flex items-center gap-1 whitespace-nowrap',
        props.isCurrent ? 'font-semibold text-ink' : 'text-ink-3',
      )}
    >
      {props.done && <Check size="0.75rem" className="text-ok" aria-hidden />}
      {t(stepLabels[props.step])}
      {props.done && <span className="sr-only">{t('change.stepDone')}</span>}
    </li>
  );
}

function ResumeOrAbort({ error }: { readonly error: DisplayText | null }) {
  const t = useTranslate();
  const resume = useCommand('change.continue');
  const abort = useCommand('change.abort');
  const isBusy = resume.state.kind === 'running' || abort.state.kind === 'running';
  const [failed] = [resume.state, abort.state].flatMap((state) =>
    state.kind === 'failed' ? [state.failure] : [],
  );
  return (
    <>
      <span className="ml-auto flex gap-2">
        <Button changes disabled={isBusy} onClick={() => void abort.send({})}>
          {t('change.abort')}
        </Button>
        <Button changes tone="primary" disabled={isBusy} onClick={() => void resume.send({})}>
          {t('change.continue')}
        </Button>
      </span>
      {error !== null && (
        <p className="w-full text-xs text-ink-2">
          <ServerText text={error} />
        </p>
      )}
      {failed !== undefined && (
        <div role="alert" className="w-full text-xs text-bad">
          <FailureText failure={failed} />
        </div>
      )}
    </>
  );
}
