/** The question that a guided drill asks instead of a diagnosis. */

import type { DrillRunView } from '#api/drills/drills.ts';
import { commandsForQuestion } from '#drills/course/lessons.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectEngine } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { CommandError } from '../../shared/commands/command-error.tsx';
import { useCommand } from '../../shared/commands/use-command.ts';
import { AuthoredText } from '../../shared/text/code-text.tsx';
import { useLocalText } from '../../shared/text/use-local-text.ts';
import { CommandRow } from '../course/taught-commands.tsx';
import { Prediction } from '../prediction.tsx';
import { isTimerRunning } from './is-timer-running.ts';
import { Section } from './section.tsx';

export function DecisionSection({ run }: { readonly run: DrillRunView }) {
  const t = useTranslate();
  const isZooKeeper = useSelect(selectEngine) === 'zookeeper';
  return run.decision?.choices.length ? (
    <Section title={t('decision.title')}>
      <Decision run={run} />
      {isZooKeeper && !run.decision.made && (
        <fieldset className="mt-1.5 min-w-0">
          <legend className="text-xs text-ink-2">{t('routine.forQuestion')}</legend>
          <CommandRow names={commandsForQuestion(run.drill)} />
        </fieldset>
      )}
    </Section>
  ) : null;
}

export function Decision({ run }: { readonly run: DrillRunView }) {
  const t = useTranslate();
  const localText = useLocalText();
  const { state, send } = useCommand('drill.decide');
  if (run.decision === undefined) return null;
  const { question, choices, made, answer = 0 } = run.decision;
  const texts = choices.map((choice) => localText(choice));
  return (
    <>
      <Prediction
        changes
        question={localText(question)}
        choices={texts}
        answer={
          made && {
            chosen: texts.indexOf(localText(made.choice)) + 1,
            correct: answer,
            outcome: localText(made.outcome),
          }
        }
        isDisabled={!isTimerRunning(run) || state.kind === 'running'}
        onChoose={(choice) => void send({ choice })}
      />
      {made?.clue && (
        <div className="mt-2 border-l-2 border-warn pl-2.5">
          <strong className="font-semibold">{t('decision.clue')}</strong>{' '}
          <AuthoredText text={localText(made.clue.text)} />
          <samp className="block font-mono text-xs whitespace-pre-wrap wrap-anywhere">
            {made.clue.excerpt}
          </samp>
        </div>
      )}
      <CommandError state={state} />
    </>
  );
}
