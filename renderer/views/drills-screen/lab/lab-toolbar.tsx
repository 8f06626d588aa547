/** Selects a lesson or free play, and starts it again. */
import { RotateCcw } from 'lucide-react';
import { lessonNames, lessons } from '#features/practice/lab/lessons.ts';
import { atStep, freePlay, type Session } from '#features/practice/lab/session.ts';
import { labText } from '#renderer/i18n/messages/lab.en.ts';
import { Button } from '#renderer/ui/button.tsx';
import { Select } from '#renderer/ui/field.tsx';
import { useLabText } from './use-lab-text.ts';

export function LabToolbar(props: {
  readonly scenario: string;
  readonly session: Session;
  readonly onOpen: (scenario: string) => void;
  readonly onChange: (session: Session) => void;
}) {
  const text = useLabText();
  const { session, onChange } = props;
  const { setup, steps } = session;
  return (
    <div className="flex shrink-0 items-center gap-2">
      <Select
        aria-label={text(labText.scenario)}
        className="w-[clamp(19rem,28%,26rem)] font-medium"
        value={props.scenario}
        onChange={(event) => props.onOpen(event.target.value)}
      >
        {lessonNames.map((name, i) => (
          <option key={name} value={name}>
            {i + 1}. {text(lessons[name].title)}
          </option>
        ))}
        <option value="free">{text(labText.freePlay)}</option>
      </Select>
      <span className="grow" />
      <Button
        tone="quiet"
        icon={<RotateCcw size="0.875rem" aria-hidden />}
        onClick={() => onChange(steps.length === 0 ? freePlay(setup) : atStep(steps, 0))}
      >
        {text(labText.startOver)}
      </Button>
    </div>
  );
}
