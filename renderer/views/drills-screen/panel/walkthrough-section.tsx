/** The steps of a walk-through. The current one is open, and offers the shell in which its command is typed. */

import { Circle, CircleCheck } from 'lucide-react';
import { useEffect, useRef } from 'react';
import type { DrillRunView, WalkthroughStep } from '#api/drills/drills.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { useLastTerminalTab, useOpenTerminal } from '../../frame/terminal/use-open-terminal.ts';
import { AuthoredText } from '../../shared/text/code-text.tsx';
import { useLocalText } from '../../shared/text/use-local-text.ts';
import { ShellCommand } from '../course/shell-command.tsx';
import { Decision } from './decision-section.tsx';
import { DiagnosisFields } from './diagnosis-section.tsx';
import { Section } from './section.tsx';

export function WalkthroughSection({
  run,
  steps,
}: {
  readonly run: DrillRunView;
  readonly steps: readonly WalkthroughStep[];
}) {
  const t = useTranslate();
  const localText = useLocalText();
  const openTerminal = useOpenTerminal();
  const tab = useLastTerminalTab();
  const current = useRef<HTMLLIElement>(null);
  const Answer = run.decision === undefined ? DiagnosisFields : Decision;
  const position = steps.findIndex(({ state }) => state === 'current');
  // biome-ignore lint/correctness/useExhaustiveDependencies: only a new step takes the operator to another shell.
  useEffect(() => {
    const member = steps[position]?.member;
    // After a command, the shell stays the same, so that its output can be read.
    if (typeof tab === 'number' && member !== undefined && steps[position - 1]?.command === undefined)
      openTerminal(member);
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
              <details
                open={isCurrent || (command === undefined && state === 'done')}
                className="min-w-0 grow"
              >
                <summary className={classNames('block cursor-pointer', isCurrent && 'font-medium')}>
                  <AuthoredText text={localText(text)} />
                </summary>
                {command === undefined ? (
                  <Answer run={run} />
                ) : (
                  <StepCommand command={command} member={member} />
                )}
              </details>
            </li>
          );
        })}
      </ol>
    </Section>
  );
}

function StepCommand({ command, member }: { readonly command: string; readonly member: number | undefined }) {
  const t = useTranslate();
  return (
    <>
      {member !== undefined && <p className="text-xs text-ink-2">{t('walkthrough.type', { member })}</p>}
      <ShellCommand text={command} member={member} />
    </>
  );
}
