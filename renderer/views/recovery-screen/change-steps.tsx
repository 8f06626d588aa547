/** Step list of a membership change. A failed or interrupted change can be resumed or aborted. */

import { Check, CircleAlert, CircleDashed, LoaderCircle } from 'lucide-react';
import type { ChangeKind, ChangeStep, EnsembleChange } from '#api/ensemble/changes.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Banner } from '#renderer/ui/banner.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { ProgressBar } from '#renderer/ui/progress-bar.tsx';
import { changeTitles, stepLabels as shortStepLabels } from '../overview-screen/change-labels.ts';
import { CommandButton } from '../shared/commands/command-button.tsx';
import { ServerText } from '../shared/text/server-text.tsx';
import { useFormats } from '../shared/text/use-formats.ts';

const removalSteps = ['handOver', 'removeMember', 'stopProcess', 'archive'] as const;
const joinSteps = ['makeDirectory', 'introduce', 'addLearner', 'catchUp', 'promote'] as const;
const stepsOf: Readonly<Record<ChangeKind, readonly ChangeStep[]>> = {
  add: joinSteps,
  promote: ['catchUp', 'promote'],
  remove: removalSteps,
  replace: [...removalSteps, ...joinSteps],
};

export const stepLabels = {
  ...shortStepLabels,
  handOver: 'recovery.step.transferLeadership',
  removeMember: 'recovery.step.removeMember',
  makeDirectory: 'recovery.step.makeDirectory',
} as const satisfies Record<ChangeStep, string>;

export function isUnfinished(change: EnsembleChange | null): change is EnsembleChange {
  return change?.state === 'failed' || change?.state === 'interrupted';
}

export function ChangeSteps({ change }: { readonly change: EnsembleChange }) {
  const t = useTranslate();
  const steps = stepsOf[change.kind];
  const currentIndex = change.state === 'done' ? steps.length : steps.indexOf(change.step);
  return (
    <div className="flex flex-col gap-2">
      <p className="font-medium">{t(changeTitles[change.kind], { member: change.member })}</p>
      <ol className="flex flex-col gap-0.5 text-sm">
        {steps.map((step, index) => (
          <li
            key={step}
            {...(index === currentIndex ? { 'aria-current': 'step' as const } : {})}
            className={classNames('flex items-center gap-2', index > currentIndex && 'text-ink-3')}
          >
            <StepMark state={index < currentIndex ? 'done' : index > currentIndex ? 'later' : change.state} />
            {t(stepLabels[step])}
          </li>
        ))}
      </ol>
      <CatchingUp change={change} />
      {isUnfinished(change) && <Unfinished change={change} />}
    </div>
  );
}

function StepMark({ state }: { readonly state: EnsembleChange['state'] | 'later' }) {
  const size = '0.875rem';
  if (state === 'done') return <Check size={size} className="shrink-0 text-ok" aria-hidden />;
  if (state === 'later') return <CircleDashed size={size} className="shrink-0 text-ink-3" aria-hidden />;
  if (state === 'running')
    return (
      <LoaderCircle
        size={size}
        className="shrink-0 animate-[turn_1s_linear_infinite] text-accent"
        aria-hidden
      />
    );
  return <CircleAlert size={size} className="shrink-0 text-bad" aria-hidden />;
}

/** Reports a broken link to the leader immediately, without waiting for the catch-up timeout. */
function CatchingUp({ change }: { readonly change: EnsembleChange }) {
  const t = useTranslate();
  const { count, elapsed } = useFormats();
  const { progress, cut, state, member } = change;
  if (state !== 'running') return null;
  return (
    <>
      {progress !== null && (
        <div className="flex max-w-sm items-center gap-3 text-xs text-ink-2">
          <ProgressBar
            label={t('step.catchUp')}
            done={progress.total === 0 ? 0 : progress.done / progress.total}
          />
          <span className="whitespace-nowrap">
            {t('recovery.entriesOf', { done: count(progress.done), total: count(progress.total) })}
          </span>
        </div>
      )}
      {cut !== null && (
        <div className="overflow-hidden rounded-md">
          <Banner
            tone="warn"
            action={
              <CommandButton name="component.repair" input={{ component: 'links', member: null }}>
                {t('recovery.repair.links')}
              </CommandButton>
            }
          >
            {t('recovery.change.cut', { leader: cut.leader, member, span: elapsed(cut.silentMs) })}
          </Banner>
        </div>
      )}
    </>
  );
}

function Unfinished({ change }: { readonly change: EnsembleChange }) {
  const t = useTranslate();
  return (
    <div className="flex flex-col gap-2">
      <p className="text-ink-2">
        {t(change.state === 'failed' ? 'recovery.change.failed' : 'recovery.change.interrupted')}
      </p>
      {change.error !== null && (
        <p className="text-xs break-words text-bad">
          <ServerText text={change.error.what} />
        </p>
      )}
      <div className="flex flex-wrap gap-2">
        <CommandButton name="change.continue" input={{}} tone="primary">
          {t('recovery.change.continue')}
        </CommandButton>
        <CommandButton name="change.abort" input={{}}>
          {t('recovery.change.abort')}
        </CommandButton>
      </div>
      <p className="max-w-prose text-xs text-ink-3">{t('recovery.change.abortHelp')}</p>
    </div>
  );
}
