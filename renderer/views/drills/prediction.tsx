/** A question with a button for each choice. After the answer, it shows the outcome instead. */
import { Check, X } from 'lucide-react';
import { useCourseTranslate } from '../../i18n/use-course-translate.ts';
import { useBlocked } from '../../ui/blocked.tsx';
import { classNames } from '../../ui/class-names.ts';
import { CodeText } from '../code-text.tsx';

export function Prediction(props: {
  readonly question: string;
  readonly choices: readonly string[];
  readonly answer: { readonly choice: string; readonly right: boolean; readonly outcome: string } | null;
  readonly isDisabled?: boolean;
  /** The answer is sent to the ensemble's console, which read-only mode prevents. */
  readonly changes?: boolean;
  /** Receives the position of the choice, from 1. */
  readonly onChoose: (position: number) => void;
}) {
  const t = useCourseTranslate();
  const { answer } = props;
  const blockedReason = useBlocked(props.changes === true);
  const Icon = answer?.right ? Check : X;
  return (
    <fieldset className="flex min-w-0 flex-col gap-1.5">
      <legend className="mb-1.5 font-semibold">
        <CodeText text={props.question} />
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
            <CodeText text={choice} />
          </button>
        ))}
      <div role="status" className="empty:hidden">
        {answer !== null && (
          <>
            <p className="flex gap-2">
              <Icon
                size="1rem"
                aria-hidden
                className={classNames('mt-0.5 shrink-0', answer.right ? 'text-ok' : 'text-bad')}
              />
              <span>
                <strong className="mr-2 font-semibold">
                  {t(answer.right ? 'diagnosis.correct' : 'diagnosis.incorrect')}
                </strong>
                <span className="text-ink-2">
                  <CodeText text={answer.choice} />
                </span>
              </span>
            </p>
            <p className="mt-1">
              <CodeText text={answer.outcome} />
            </p>
          </>
        )}
      </div>
    </fieldset>
  );
}
