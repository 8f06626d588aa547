/** The page on which Drills opens: the next step, and the three tracks, of which the current one lists its steps. */

import { ArrowRight, BookOpen, Circle, CircleCheck } from 'lucide-react';
import { headlineOf } from '#api/drills/drill-report.ts';
import type { CourseStep, TrackProgress } from '#drills/course/tracks.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { routeHash } from '#renderer/store/route.ts';
import { classNames } from '#renderer/ui/class-names.ts';
import { ProgressBar } from '#renderer/ui/progress-bar.tsx';
import { Tag } from '#renderer/ui/tag.tsx';
import { useLocalText } from '../../shared/text/use-local-text.ts';
import { DrillListPage } from '../drill-list-page.tsx';
import { Duration } from '../drill-tags.tsx';
import { NextDrill, NextStepCard } from '../next-drill.tsx';
import { practiceModeLabel } from '../practice-mode.tsx';
import { resultLabels, resultStyles } from '../run-labels.ts';
import { useStepTitle } from './course-step.tsx';
import { stepRoute } from './step-route.ts';
import { NoShellNotice } from './taught-commands.tsx';
import { useCourse } from './use-course.ts';

const trackLabels = {
  basics: { title: 'tracks.basics', help: 'tracks.basics.help' },
  onCall: { title: 'tracks.onCall', help: 'tracks.onCall.help' },
  data: { title: 'tracks.data', help: 'tracks.data.help' },
} as const;

export function CoursePage() {
  const t = useTranslate();
  const course = useCourse();
  const next = course?.next;
  const current = course?.tracks.find(({ steps }) => steps.some((step) => step === next));
  return (
    <DrillListPage tab="course">
      {(drills) => (
        <div className="@container flex flex-col gap-3 p-4">
          <NoShellNotice />
          {current !== undefined && next !== undefined && <NextStep progress={current} step={next} />}
          {course !== null && next === undefined && <NextDrill drills={drills} />}
          <div className="grid gap-3 @3xl:grid-cols-3">
            {course?.tracks.map((progress) => (
              <Track key={progress.track.name} progress={progress} next={next} />
            ))}
          </div>
          <a
            href={routeHash({ screen: 'drills', part: 'catalogue' })}
            className="inline-flex items-center gap-1 self-start rounded font-medium text-accent hover:underline"
          >
            {t('course.all', { count: drills.length })}
            <ArrowRight size="0.875rem" aria-hidden />
          </a>
        </div>
      )}
    </DrillListPage>
  );
}

function NextStep({
  progress: { track, steps },
  step,
}: {
  readonly progress: TrackProgress;
  readonly step: CourseStep;
}) {
  const t = useTranslate();
  const titleOf = useStepTitle();
  return (
    <NextStepCard
      label={t('course.next')}
      title={titleOf(step)}
      action={t(step.kind === 'lesson' ? 'course.openLesson' : 'course.toDrill')}
      route={stepRoute(step)}
    >
      {t('course.position', {
        track: t(trackLabels[track.name].title),
        step: steps.indexOf(step) + 1,
        total: steps.length,
      })}
      {' · '}
      <StepLength step={step} />
    </NextStepCard>
  );
}

function Track({
  progress: { track, steps },
  next,
}: {
  readonly progress: TrackProgress;
  readonly next: CourseStep | undefined;
}) {
  const t = useTranslate();
  const done = steps.filter(({ isDone }) => isDone).length;
  const count = t('course.progress', { done, total: steps.length });
  return (
    <section
      aria-label={t(trackLabels[track.name].title)}
      className="self-start rounded-lg border border-line bg-surface"
    >
      <header className="flex flex-col px-4 pt-3 pb-2">
        <h2 className="text-md font-semibold">{t(trackLabels[track.name].title)}</h2>
        <p className="text-ink-2 @3xl:min-h-10">{t(trackLabels[track.name].help)}</p>
        <div className="mt-2 flex items-center gap-3 text-xs whitespace-nowrap text-ink-3">
          <ProgressBar label={count} done={done / Math.max(1, steps.length)} />
          {count}
        </div>
      </header>
      <details open={next !== undefined && steps.includes(next)} className="px-2 pb-2">
        <summary className="cursor-pointer rounded-md px-2 py-1 text-xs text-ink-2">
          {t('course.steps', { total: steps.length })}
        </summary>
        <ol>
          {steps.map((step) => (
            <li key={routeHash(stepRoute(step))}>
              <StepLink step={step} isNext={step === next} />
            </li>
          ))}
        </ol>
      </details>
    </section>
  );
}

function StepLink({ step, isNext }: { readonly step: CourseStep; readonly isNext: boolean }) {
  const t = useTranslate();
  const localText = useLocalText();
  const titleOf = useStepTitle();
  const OpenIcon = step.kind === 'lesson' ? BookOpen : Circle;
  const Icon = step.isDone ? CircleCheck : OpenIcon;
  const openColor = isNext ? 'text-accent' : 'text-ink-3';
  const lesson = step.kind === 'drill' ? step.drill.lesson : undefined;
  return (
    <a
      href={routeHash(stepRoute(step))}
      aria-current={isNext ? 'step' : undefined}
      className={classNames(
        'grid grid-cols-[1rem_minmax(0,1fr)_auto] gap-x-2 rounded-md px-2 py-1.5',
        isNext ? 'bg-accent-soft' : 'hover:bg-hover',
      )}
    >
      <Icon
        size="1rem"
        role="img"
        aria-label={t(step.isDone ? 'course.done' : 'course.notDone')}
        className={classNames('mt-0.5', step.isDone ? 'text-ok' : openColor)}
      />
      <span className={step.kind === 'lesson' ? 'text-ink-2' : 'font-medium'}>
        {titleOf(step)} <LastResult step={step} />
      </span>
      <span className="text-xs leading-5 whitespace-nowrap text-ink-2">
        <StepLength step={step} />
      </span>
      {lesson !== undefined && (
        <span className="col-span-2 col-start-2 text-xs text-ink-2">{localText(lesson)}</span>
      )}
    </a>
  );
}

function StepLength({ step }: { readonly step: CourseStep }) {
  const t = useTranslate();
  return step.kind === 'drill' ? (
    <Duration drill={step.drill} />
  ) : (
    t(step.kind === 'lesson' ? 'course.lesson' : practiceModeLabel(true))
  );
}

function LastResult({ step }: { readonly step: CourseStep }) {
  const t = useTranslate();
  if (step.kind === 'lesson' || step.lastRun === undefined || step.isDone) return null;
  const headline = headlineOf(step.lastRun);
  if (headline === 'passed') return <Tag tone="accent">{t('course.nextIncident')}</Tag>;
  return <Tag tone={resultStyles[headline].tone}>{t(resultLabels[headline])}</Tag>;
}
