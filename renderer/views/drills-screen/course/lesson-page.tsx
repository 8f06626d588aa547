/** The pages of the course: a lesson with its prediction and the start of its drill, and the final surprise. */

import { type ReactNode, useEffect, useRef, useState } from 'react';
import type { CommandInput } from '#api/commands.ts';
import { type LessonName, lessons, lessonsBefore } from '#drills/course/lessons.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { entryRoutes, routeHash } from '#renderer/store/route.ts';
import { selectIsPractice, selectPreferences } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { useRunExperiment } from '../../overview-screen/experiments/use-run-experiment.ts';
import { CommandError } from '../../shared/commands/command-error.tsx';
import { useQuery } from '../../shared/commands/use-query.ts';
import { ServerShellCommands } from '../../shared/context/host-context.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { AuthoredText } from '../../shared/text/code-text.tsx';
import { FailureText } from '../../shared/text/failure-text.tsx';
import { useLocalText } from '../../shared/text/use-local-text.ts';
import { DrillsHeader } from '../drills-header.tsx';
import { Prediction } from '../prediction.tsx';
import { Unavailable } from '../start-panel.tsx';
import { useStartDrill } from '../use-start-drill.ts';
import { NextStepButton } from './course-step.tsx';
import { LessonReplay } from './lesson-replay.tsx';
import { Routine } from './routine-view.tsx';
import { NoShellNotice, ShellsOffNotice, TaughtCommands } from './taught-commands.tsx';
import { useCourseTexts } from './use-course-texts.ts';

/** With `drill`, the page is that drill's step of the course, and can start it without a prediction. */
export function LessonPage({
  name,
  drill,
}: {
  readonly name: LessonName;
  readonly drill?: string | undefined;
}) {
  const t = useTranslate();
  const { setPreferences } = useOperations();
  const { finishedLessons } = useSelect(selectPreferences);
  const [position, setPosition] = useState<number | null>(null);
  const { title, paragraphs, question, choices, outcome, conditions, shortcut } =
    useCourseTexts().lessons[name];
  const { answer, excerpt, replay, commands = [] } = lessons[name];
  const siblings = lessonsBefore(lessons[name].drill);
  const following = siblings[siblings.indexOf(name) + 1];
  const predict = (chosen: number) => {
    setPosition(chosen);
    if (!finishedLessons.includes(name)) setPreferences({ finishedLessons: [...finishedLessons, name] });
  };
  return (
    <Page title={title}>
      {commands.length > 0 && <NoShellNotice />}
      {drill !== undefined && <StartDrill drill={drill} />}
      {replay !== undefined && <LessonReplay name={replay} />}
      {paragraphs.map((text) => (
        <p key={text}>
          <AuthoredText text={text} />
        </p>
      ))}
      {name === 'routine' ? (
        <Routine drill={lessons[name].drill} lesson={name} />
      ) : (
        <TaughtCommands names={commands} lesson={name} />
      )}
      {excerpt !== undefined && (
        <pre className="rounded-md border border-line bg-surface px-3 py-2 font-mono text-xs whitespace-pre-wrap wrap-anywhere">
          {excerpt}
        </pre>
      )}
      <Prediction
        question={question}
        choices={choices}
        answer={position === null ? null : { chosen: position, correct: answer, outcome }}
        onChoose={predict}
      />
      {position !== null && (
        <div className="flex flex-col items-start gap-3 text-sm">
          <p className="text-ink-2">
            {t('course.conditions')} <AuthoredText text={conditions} />
          </p>
          {shortcut !== undefined && (
            <p className="text-ink-2">
              {t('course.shortcut')} <AuthoredText text={shortcut} />
            </p>
          )}
          {following !== undefined && (
            <NextStepButton autoFocus step={{ kind: 'lesson', lesson: following, isDone: false }} />
          )}
          {following === undefined && drill === undefined && <StartDrill drill={lessons[name].drill} />}
          {name === 'sessions' && <LockExperiment />}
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

/** Runs the experiment on locks, whose result the Overview shows. */
function LockExperiment() {
  const t = useTranslate();
  const run = useRunExperiment();
  const { navigate } = useOperations();
  if (!useSelect(selectIsPractice)) return null;
  return (
    <Button
      changes
      onClick={() => {
        void run('cutLockHolder');
        navigate(entryRoutes.overview);
      }}
    >
      {t('experiment.tryLock')}
    </Button>
  );
}

function StartDrill({ drill }: { readonly drill: string }) {
  const t = useTranslate();
  const localText = useLocalText();
  const { query, refetch } = useQuery('drill.show', { drill, spoilers: false });
  const summary = query.last?.value.summary;
  if (summary === undefined)
    return query.kind === 'failed' ? <FailureText failure={query.failure} /> : t('drills.loading');
  return (
    <section className="flex w-full flex-col gap-2 rounded-lg border border-line bg-surface px-4 py-3 text-sm">
      <h3 className="text-md font-semibold">{t('course.drill', { title: localText(summary.title) })}</h3>
      {summary.engines[0] === 'zookeeper' && <ShellsOffNotice />}
      {summary.unavailable === undefined ? (
        <StartButton request={{ drill }} />
      ) : (
        <Unavailable summary={summary} onSetUp={refetch} />
      )}
    </section>
  );
}

function StartButton({ request }: { readonly request: Partial<CommandInput<'drill.start'>> }) {
  const t = useTranslate();
  const { state, start, isStarting, isBusy } = useStartDrill();
  return (
    <>
      <Button
        changes
        autoFocus
        tone="primary"
        className="h-9 self-start px-4 text-sm"
        disabled={isStarting || isBusy}
        onClick={() => void start(request)}
      >
        {t(isStarting ? 'start.creating' : 'start.start')}
      </Button>
      {isBusy && !isStarting && <p className="text-xs text-ink-2">{t('start.busy')}</p>}
      <CommandError state={state} />
    </>
  );
}

export function SurprisePage() {
  const t = useTranslate();
  return (
    <Page title={t('course.surprise')}>
      <NoShellNotice />
      <ShellsOffNotice />
      <p>{t('course.surprise.help')}</p>
      <StartButton request={{ engine: 'zookeeper', unassisted: true, final: true }} />
    </Page>
  );
}

function Page({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  const article = useRef<HTMLElement>(null);
  // The next lesson opens from the end of the previous one.
  useEffect(() => {
    article.current?.scrollIntoView();
  }, []);
  return (
    <>
      <DrillsHeader current="course" />
      <article
        ref={article}
        className="mx-auto scroll-mt-48 flex max-w-[46rem] flex-col gap-3 px-5 py-5 text-md"
      >
        <h2 className="text-2xl font-semibold">{title}</h2>
        <ServerShellCommands>{children}</ServerShellCommands>
      </article>
    </>
  );
}
