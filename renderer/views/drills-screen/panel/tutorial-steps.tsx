/** The panel of a tutorial: the one step to take now, with its control. */

import { useEffect, useRef } from 'react';
import type { DrillRunView, TutorialStep } from '#api/drills/drills.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { CommandButton } from '../../shared/commands/command-button.tsx';
import { ServerText } from '../../shared/text/server-text.tsx';
import { ConditionList } from './conditions-section.tsx';
import { Decision } from './decision-section.tsx';
import { DiagnosisForm } from './diagnosis-form.tsx';
import { DiagnosisResult } from './diagnosis-section.tsx';

const positions: Readonly<Record<TutorialStep['kind'], number>> = {
  begin: 1,
  watch: 2,
  diagnose: 3,
  decide: 3,
  repair: 4,
  hold: 5,
};

export function TutorialSteps({ run, step }: { readonly run: DrillRunView; readonly step: TutorialStep }) {
  const t = useTranslate();
  const section = useRef<HTMLElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: each step has a new control.
  useEffect(() => {
    const element = section.current;
    // Someone who is typing elsewhere, or using a dialog or a menu, keeps the focus.
    if (document.activeElement?.closest('input, textarea, [contenteditable], [role=dialog], [role=menu]'))
      return;
    element?.querySelector<HTMLElement>('input, button')?.focus();
    element?.scrollIntoView({ block: 'nearest' });
  }, [step.kind, step.member]);
  const solved = run.diagnoses.find(({ right }) => right);
  return (
    <section
      ref={section}
      aria-label={t('tutorial.next')}
      className="m-2 flex flex-col gap-1.5 rounded-lg border-2 border-accent px-2.5 py-2"
    >
      {solved !== undefined && <DiagnosisResult submission={solved} />}
      {run.decision?.made && <Decision run={run} />}
      <p role="status">
        <span className="block text-xs font-semibold text-accent">
          {t('tutorial.step', { step: positions[step.kind], total: positions.hold })}
        </span>
        <strong className="font-semibold">
          <ServerText text={step.text} />
        </strong>
      </p>
      <StepControl key={step.kind} run={run} step={step} />
    </section>
  );
}

function StepControl({
  run,
  step: { kind, member },
}: {
  readonly run: DrillRunView;
  readonly step: TutorialStep;
}) {
  const t = useTranslate();
  const last = run.diagnoses.at(-1);
  if (kind === 'decide') return <Decision run={run} />;
  if (kind === 'begin')
    return (
      <CommandButton name="drill.begin" input={{}} tone="primary">
        {t('tutorial.begin')}
      </CommandButton>
    );
  if (kind === 'diagnose')
    return (
      <>
        <DiagnosisForm run={run} solved={null} />
        {last !== undefined && (
          <>
            <DiagnosisResult submission={last} />
            <p className="text-xs text-ink-3">{t('diagnosis.attemptsLeft', { count: run.guessesLeft })}</p>
          </>
        )}
      </>
    );
  if (member === undefined) return kind === 'watch' ? null : <ConditionList conditions={run.conditions} />;
  return (
    <CommandButton name="member.start" input={{ member }} tone="primary">
      {t('notice.member.start', { member })}
    </CommandButton>
  );
}
