/** A question with a button for each choice. After the answer, it marks the correct choice and shows the outcome. */
import { Check, X } from 'lucide-react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { useBlocked } from '#renderer/ui/blocked.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { AuthoredText } from '../shared/text/code-text.tsx';

export function Prediction(props: {
  readonly question: string;
  readonly choices: readonly string[];
  /** The positions count from 1. */
  readonly answer: { readonly chosen: number; readonly correct: number; readonly outcome: string } | null;
  readonly isDisabled?: boolean;
  /** The answer is sent to the ensemble's console, which read-only mode prevents. */
  readonly changes?: boolean;
  /** Receives the position of the choice, from 1. */
  readonly onChoose: (position: number) => void;
}) {
  const { answer } = props;
  const blockedReason = useBlocked(props.changes === true);
  return (
    <fieldset className="flex min-w-0 flex-col gap-1.5">
      <legend className="mb-1.5 font-semibold">
        <AuthoredText text={props.question} />
      </legend>
      {answer === null &&
        props.choices.map((choice, index) => (
          <button
            key={choice}
            type="button"
            disabled={props.isDisabled || blockedReason !== null}
            title={blockedReason ?? undefined}
            className="rounded-md border border-line-strong bg-surface px-2.5 py-1.5 text-left hover:bg-hover"
            onClick={() => props.onChoose(index + 1)}
          >
            <AuthoredText text={choice} />
          </button>
        ))}
      <div role="status" className="empty:hidden">
        {answer !== null && (
          <>
            <ul className="flex flex-col gap-1.5">
              {props.choices.map((choice, index) => (
                <MarkedChoice
                  key={choice}
                  text={choice}
                  isChosen={index + 1 === answer.chosen}
                  isCorrect={index + 1 === answer.correct}
                />
              ))}
            </ul>
            <p className="mt-2">
              <AuthoredText text={answer.outcome} />
            </p>
          </>
        )}
      </div>
    </fieldset>
  );
}

function MarkedChoice({
  text,
  isChosen,
  isCorrect,
}: {
  readonly text: string;
  readonly isChosen: boolean;
  readonly isCorrect: boolean;
}) {
  const t = useTranslate();
  const Icon = isCorrect ? Check : X;
  const wrongStyle = isChosen ? 'border-bad bg-bad-soft' : 'border-line text-ink-2';
  const correctLabel = isChosen ? 'diagnosis.correct' : 'prediction.correct';
  return (
    <li
      className={classNames(
        'rounded-md border px-2.5 py-1.5',
        isCorrect ? 'border-ok bg-ok-soft' : wrongStyle,
      )}
    >
      {(isChosen || isCorrect) && (
        <strong
          className={classNames(
            'flex items-center gap-1 text-xs font-semibold',
            isCorrect ? 'text-ok' : 'text-bad',
          )}
        >
          <Icon size="0.875rem" aria-hidden />
          {t(isCorrect ? correctLabel : 'prediction.wrong')}
        </strong>
      )}
      <AuthoredText text={text} />
    </li>
  );
}
