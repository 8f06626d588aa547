/** The current lesson step, or the options of free play. */
import type { Setup } from '#features/practice/lab/model.ts';
import { algorithmTitles } from '#features/practice/lab/model.ts';
import { atStep, continueLesson, progressOf, type Session } from '#features/practice/lab/session.ts';
import type { DisplayText } from '#i18n/message.ts';
import { labText } from '#renderer/i18n/messages/lab.en.ts';
import { Panel } from '#renderer/ui/panel.tsx';
import { Segmented } from '#renderer/ui/segmented.tsx';
import { ShortcutButton } from './shortcut-button.tsx';
import { useLabText } from './use-lab-text.ts';

const continueLabels = {
  complete: labText.next,
  partial: labText.finishStep,
  diverged: labText.returnToLesson,
};

export function LessonPanel(props: {
  readonly session: Session;
  readonly finishLabel: DisplayText;
  readonly onChange: (session: Session) => void;
  readonly onFinish: () => void;
}) {
  const text = useLabText();
  const { session, onChange } = props;
  const { steps, stepIndex } = session;
  const progress = progressOf(session);
  const next = continueLesson(session);
  return (
    <Panel
      title={text(labText.lesson)}
      className="shrink-0"
      aside={
        <span className="text-xs text-ink-3">
          {text(labText.stepOf({ step: stepIndex + 1, steps: steps.length }))}
        </span>
      }
    >
      <div aria-live="polite" className="flex min-h-36 flex-col gap-2 px-3">
        <p className="text-md">{text(steps[stepIndex]?.text ?? '')}</p>
        {progress !== 'complete' && (
          <p className="rounded-md bg-accent-soft px-2 py-1 text-xs">{text(labText[progress])}</p>
        )}
      </div>
      <div className="flex justify-between gap-2 p-3">
        <ShortcutButton
          shortcut="lab.previous"
          unavailable={stepIndex === 0 ? text(labText.atFirstStep) : null}
          onPress={() => onChange(atStep(steps, stepIndex - 1))}
        >
          {text(labText.previous)}
        </ShortcutButton>
        <ShortcutButton
          shortcut="lab.next"
          tone="primary"
          unavailable={null}
          onPress={() => (next === null ? props.onFinish() : onChange(next))}
        >
          {text(next === null ? props.finishLabel : continueLabels[progress])}
        </ShortcutButton>
      </div>
    </Panel>
  );
}

export function FreePlayPanel({
  setup,
  onChange,
}: {
  readonly setup: Setup;
  readonly onChange: (setup: Setup) => void;
}) {
  const text = useLabText();
  return (
    <Panel title={text(labText.freePlay)} className="shrink-0">
      <p className="px-3 text-md">{text(labText.freePlayHelp)}</p>
      <div className="flex flex-wrap gap-2 p-3">
        <Segmented
          label={text(labText.algorithm)}
          value={setup.algorithm}
          choices={(['paxos', 'raft'] as const).map((value) => ({ value, label: algorithmTitles[value] }))}
          onChoose={(algorithm) => onChange({ ...setup, algorithm })}
        />
        <Segmented
          label={text(labText.size)}
          value={String(setup.size)}
          choices={['3', '5'].map((size) => ({ value: size, label: text(labText.memberCount({ size })) }))}
          onChoose={(size) => onChange({ ...setup, size: size === '5' ? 5 : 3 })}
        />
      </div>
    </Panel>
  );
}
