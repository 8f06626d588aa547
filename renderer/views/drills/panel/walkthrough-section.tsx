/** The steps of a walk-through. The current one is open, and selects the shell in which its command is typed. */

import { Circle, CircleCheck } from 'lucide-react';
import { useEffect, useRef } from 'react';
import type { DrillRunView, WalkthroughStep } from '../../../../cluster/api/drills/drills.ts';
import { useCourseTranslate } from '../../../i18n/use-course-translate.ts';
import { classNames } from '../../../ui/class-names.ts';
import { CodeText } from '../../code-text.tsx';
import { useLastTerminalTab, useOpenTerminal } from '../../terminal/use-open-terminal.ts';
import { useLocalText } from '../../use-local-text.ts';
import { DiagnosisFields } from './diagnosis-section.tsx';
import { Section } from './section.tsx';

export function WalkthroughSection({
  run,
  steps,
}: {
  readonly run: DrillRunView;
  readonly steps: readonly WalkthroughStep[];
}) {
  const t = useCourseTranslate();
  const localText = useLocalText();
  const openTerminal = useOpenTerminal();
  const hasShells = typeof useLastTerminalTab() === 'number';
  const current = useRef<HTMLLIElement>(null);
  const position = steps.findIndex(({ state }) => state === 'current');
  // biome-ignore lint/correctness/useExhaustiveDependencies: only a new step takes the operator to another shell.
  useEffect(() => {
    const member = steps[position]?.member;
    if (hasShells && member !== undefined) openTerminal(member);
    current.current?.scrollIntoView({ block: 'nearest' });
  }, [position]);
  return (
    <Section title={t('walkthrough.title')}>
      <ol className="-mx-1.5 flex flex-col">
        {steps.map(({ text, command, member, state }) => {
          const Icon = state === 'done' ? CircleCheck : Circle;
          const isCurrent = state === 'current';
          return (
            <li
              key={localText(text)}
              ref={isCurrent ? current : null}
              aria-current={isCurrent ? 'step' : undefined}
              className={classNames(
                'flex gap-2 rounded-md px-1.5 py-1',
                isCurrent ? 'bg-accent-soft' : 'text-ink-2',
              )}
            >
              <Icon
                size="1rem"
                role="img"
                aria-label={t(state === 'done' ? 'course.done' : 'course.notDone')}
                className={classNames('mt-0.5 shrink-0', state === 'done' && 'text-ok')}
              />
              <details open={isCurrent} className="min-w-0 grow">
                <summary className={classNames('block cursor-pointer', isCurrent && 'font-medium')}>
                  <CodeText text={localText(text)} />
                </summary>
                {command === undefined ? (
                  <DiagnosisFields run={run} />
                ) : (
                  <>
                    {member !== undefined && (
                      <p className="text-xs text-ink-2">{t('walkthrough.type', { member })}</p>
                    )}
                    <code className="mt-0.5 block rounded border border-line bg-surface px-1.5 py-1 font-mono text-xs wrap-anywhere select-all">
                      {command}
                    </code>
                  </>
                )}
              </details>
            </li>
          );
        })}
      </ol>
    </Section>
  );
}
