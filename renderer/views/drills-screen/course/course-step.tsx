/** The title of a step of the course, and the button that opens it. */
import { ArrowRight } from 'lucide-react';
import type { CourseStep } from '#drills/course/tracks.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { useLocalText } from '../../shared/text/use-local-text.ts';
import { stepRoute } from './step-route.ts';
import { useCourseTexts } from './use-course-texts.ts';

export function useStepTitle(): (step: CourseStep) => string {
  const t = useTranslate();
  const localText = useLocalText();
  const texts = useCourseTexts().lessons;
  return (step) =>
    step.kind === 'lesson'
      ? texts[step.lesson].title
      : step.kind === 'drill'
        ? localText(step.drill.title)
        : t('course.surprise');
}

export function NextStepButton({
  step,
  autoFocus = false,
  isPrimary = true,
}: {
  readonly step: CourseStep;
  readonly autoFocus?: boolean;
  readonly isPrimary?: boolean;
}) {
  const t = useTranslate();
  const { navigate } = useOperations();
  const title = useStepTitle()(step);
  return (
    <Button
      autoFocus={autoFocus}
      {...(isPrimary && { tone: 'primary' })}
      title={title}
      onClick={() => navigate(stepRoute(step))}
    >
      {step.kind === 'drill'
        ? t('drillReport.next', { drill: step.drill.id })
        : t(step.kind === 'lesson' ? 'course.nextLesson' : 'course.surprise')}
      <ArrowRight size="0.875rem" aria-hidden />
    </Button>
  );
}
