/** The pages of the course that are not drills: a lesson with its prediction, and the final surprise. */
import { ArrowRight } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { type LessonName, lessons } from '../../../../cluster/drills/course/lessons.ts';
import { useCourseTranslate } from '../../../i18n/use-course-translate.ts';
import { routeHash } from '../../../store/route.ts';
import { selectPreferences } from '../../../store/selectors.ts';
import { useSelect } from '../../../store/store-context.tsx';
import { Button } from '../../../ui/button.tsx';
import { CodeText } from '../../code-text.tsx';
import { CommandError } from '../../command-error.tsx';
import { ServerShellCommands } from '../../host-context.tsx';
import { useOperations } from '../../operations-context.tsx';
import { DrillsHeader } from '../drills-header.tsx';
import { Prediction } from '../prediction.tsx';
import { useStartDrill } from '../use-start-drill.ts';
import { useLessonTexts } from './use-lesson-texts.ts';

export function LessonPage({ name }: { readonly name: LessonName }) {
  const t = useCourseTranslate();
  const { navigate, setPreferences } = useOperations();
  const { finishedLessons } = useSelect(selectPreferences);
  const [position, setPosition] = useState<number | null>(null);
  const { title, paragraphs, question, choices, outcome } = useLessonTexts()[name];
  const { drill, answer, excerpt } = lessons[name];
  const predict = (chosen: number) => {
    setPosition(chosen);
    if (!finishedLessons.includes(name)) setPreferences({ finishedLessons: [...finishedLessons, name] });
  };
  return (
    <Page title={title}>
      {paragraphs.map((text) => (
        <p key={text}>
          <CodeText text={text} />
        </p>
      ))}
      {excerpt !== undefined && (
        <pre className="rounded-md border border-line bg-surface px-3 py-2 font-mono text-xs whitespace-pre-wrap wrap-anywhere">
          {excerpt}
        </pre>
      )}
      <Prediction
        question={question}
        choices={choices}
        answer={
          position === null
            ? null
            : { choice: choices[position - 1] ?? '', right: position === answer, outcome }
        }
        onChoose={predict}
      />
      {position !== null && (
        <div className="flex flex-wrap items-center gap-4 text-sm">
          <Button
            autoFocus
            tone="primary"
            className="h-9 px-4"
            onClick={() => navigate({ screen: 'drills', drill, run: null })}
          >
            {t('course.toDrill')}
            <ArrowRight size="0.875rem" aria-hidden />
          </Button>
          {name === 'election' && (
            <a
              href={routeHash({ screen: 'lab', lesson: name })}
              className="rounded text-accent underline underline-offset-2"
            >
              {t('course.toLab')}
            </a>
          )}
        </div>
      )}
    </Page>
  );
}

export function SurprisePage() {
  const t = useCourseTranslate();
  const { state, start, isStarting, isBusy } = useStartDrill();
  return (
    <Page title={t('course.surprise')}>
      <p>{t('course.surprise.help')}</p>
      <Button
        changes
        tone="primary"
        className="h-9 self-start px-4 text-sm"
        disabled={isStarting || isBusy}
        onClick={() => void start({ engine: 'zookeeper', unassisted: true })}
      >
        {t(isStarting ? 'start.creating' : 'start.start')}
      </Button>
      <CommandError state={state} />
    </Page>
  );
}

function Page({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  return (
    <>
      <DrillsHeader current="course" />
      <article className="mx-auto flex max-w-[46rem] flex-col gap-3 px-5 py-5 text-md">
        <h2 className="text-2xl font-semibold">{title}</h2>
        <ServerShellCommands>{children}</ServerShellCommands>
      </article>
    </>
  );
}
