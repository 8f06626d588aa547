/** The tracks of the course, the user's progress in them and the next step. */
import { headlineOf, isPracticeRun, type PastRun } from '../../../../cluster/api/drill-report.ts';
import type { DrillSummary } from '../../../../cluster/api/drills.ts';
import type { LessonName } from '../../../../cluster/features/lab/lessons.ts';
import type { Route } from '../../../store/route.ts';
import { briefingRoute } from '../catalogue-order.ts';

/** Each drill runs on its default engine. */
export const tracks = [
  { title: 'tracks.basics', help: 'tracks.basics.help', drills: ['D01', 'D03', 'D05', 'D04', 'D08'] },
  {
    title: 'tracks.onCall',
    help: 'tracks.onCall.help',
    drills: ['Z01', 'Z12', 'Z04', 'Z08', 'Z25', 'Z05', 'Z15'],
  },
  {
    title: 'tracks.data',
    help: 'tracks.data.help',
    drills: ['Z09', 'Z23', 'Z24', 'Z21', 'Z19', 'Z20', 'Z18', 'Z17'],
  },
] as const;

/** The Lab's lesson that precedes a drill. */
export const lessonsByDrill: ReadonlyMap<string, LessonName> = new Map([
  ['D01', 'election'],
  ['D03', 'split-vote'],
  ['D05', 'leader-crash'],
  ['D04', 'figure-8'],
]);

export type CourseStep = { readonly isDone: boolean } & (
  | { readonly kind: 'lesson'; readonly lesson: LessonName }
  | { readonly kind: 'drill'; readonly drill: DrillSummary; readonly lastRun: PastRun | undefined }
);

export interface TrackProgress {
  readonly track: (typeof tracks)[number];
  readonly steps: readonly CourseStep[];
}

export interface Course {
  readonly tracks: readonly TrackProgress[];
  /** The track to continue; undefined once every drill is passed. */
  readonly current: TrackProgress | undefined;
}

interface UserProgress {
  /** Newest first. */
  readonly runs: readonly PastRun[];
  readonly finishedLessons: readonly string[];
}

/** A safe pass on any engine completes a drill. Drills that cannot run on this system are left out. */
export function courseOf(drills: readonly DrillSummary[], { runs, finishedLessons }: UserProgress): Course {
  const practice = runs.filter(isPracticeRun);
  const stepsOf = (id: string): CourseStep[] => {
    const drill = drills.find((candidate) => candidate.id === id);
    if (drill === undefined || drill.unavailable !== undefined) return [];
    const own = practice.filter((run) => run.drill === id);
    const isDone = own.some((run) => headlineOf(run) === 'passed');
    const step = { kind: 'drill', drill, lastRun: own[0], isDone } as const;
    const lesson = lessonsByDrill.get(id);
    return lesson === undefined
      ? [step]
      : [{ kind: 'lesson', lesson, isDone: finishedLessons.includes(lesson) }, step];
  };
  const progress = tracks.map((track) => ({ track, steps: track.drills.flatMap(stepsOf) }));
  const unfinished = progress.filter((track) => openDrillOf(track) !== undefined);
  const lastPractised = practice.flatMap((run) =>
    unfinished.filter((track) => hasDrill(track, run.drill)),
  )[0];
  return { tracks: progress, current: lastPractised ?? unfinished[0] };
}

export function hasDrill({ track }: TrackProgress, drill: string): boolean {
  return track.drills.some((id) => id === drill);
}

/** The first drill of the track that is not passed. */
export function openDrillOf({ steps }: TrackProgress): DrillSummary | undefined {
  return steps.flatMap((step) => (step.kind === 'drill' && !step.isDone ? step.drill : []))[0];
}

export function stepRoute(step: CourseStep): Route {
  return step.kind === 'drill'
    ? briefingRoute(step.drill)
    : { screen: 'lab', lesson: step.lesson, inCourse: true };
}
