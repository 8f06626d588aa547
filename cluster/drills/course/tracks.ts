/** The tracks of the course, the user's progress in them and the next step. */
import { countSafePasses, headlineOf, isPracticeRun, type PastRun } from '#api/drills/drill-report.ts';
import type { DrillSummary } from '#api/drills/drills.ts';
import { type LessonName, lessonsBefore } from './lessons.ts';

/** Each drill runs on its default engine. The last track ends with an unassisted surprise among its drills. */
export const tracks = [
  { name: 'basics', drills: ['D01', 'D03', 'D05', 'D18', 'D04', 'D08'] },
  { name: 'onCall', drills: ['Z01', 'Z12', 'Z04', 'Z08', 'Z25', 'Z05', 'Z15'] },
  { name: 'data', drills: ['Z09', 'Z23', 'Z24', 'Z21', 'Z19', 'Z20', 'Z18', 'Z17'] },
] as const;

/** The routine's own commands cannot repair this drill, whose logs must be combined. */
const needsMuster = 'Z20';

/** Whether a drill can be the final surprise. */
export function isFinalSurprise(drill: string): boolean {
  return drill !== needsMuster && tracks.at(-1)?.drills.some((id) => id === drill) === true;
}

const courseDrills: readonly string[] = tracks.flatMap((track) => track.drills);
const drillsUpTo = (drill: string) => courseDrills.slice(0, courseDrills.indexOf(drill) + 1);

/** All lessons that precede a drill; none if the drill is not in the course. */
export function lessonsUpTo(drill: string): readonly LessonName[] {
  return drillsUpTo(drill).flatMap(lessonsBefore);
}

/** Returns a predicate for the course's drills up to `drill`. Outside the course, it accepts every drill. */
export function hasReached(drill: string): (other: string) => boolean {
  return (other) => !courseDrills.includes(drill) || drillsUpTo(drill).includes(other);
}

export type CourseStep = { readonly isDone: boolean } & (
  | { readonly kind: 'lesson'; readonly lesson: LessonName }
  | { readonly kind: 'drill'; readonly drill: DrillSummary; readonly lastRun: PastRun | undefined }
  | { readonly kind: 'surprise'; readonly lastRun: PastRun | undefined }
);

export interface TrackProgress {
  readonly track: (typeof tracks)[number];
  readonly steps: readonly CourseStep[];
}

export interface Course {
  readonly tracks: readonly TrackProgress[];
  /** Undefined once the course is finished. */
  readonly next: CourseStep | undefined;
}

interface UserProgress {
  /** Newest first. */
  readonly runs: readonly PastRun[];
  readonly finishedLessons: readonly string[];
}

/**
 * A safe pass on any engine completes a drill and its lesson, but a drill needs one pass for each guided incident.
 * Drills that cannot run on this system are left out. The course continues with the track that was practised last,
 * and the surprise follows all drills.
 */
export function courseOf(drills: readonly DrillSummary[], { runs, finishedLessons }: UserProgress): Course {
  const practice = runs.filter(isPracticeRun);
  const stepsOf = (id: string): CourseStep[] => {
    const drill = drills.find((candidate) => candidate.id === id);
    if (drill === undefined || drill.unavailable !== undefined) return [];
    const passCount = countSafePasses(runs, id);
    const lastRun = practice.find((run) => run.drill === id);
    const step = {
      kind: 'drill',
      drill,
      lastRun,
      isDone: passCount >= (drill.guidedIncidents ?? 1),
    } as const;
    const preparation = lessonsBefore(id).map(
      (lesson) =>
        ({ kind: 'lesson', lesson, isDone: passCount > 0 || finishedLessons.includes(lesson) }) as const,
    );
    return [...preparation, step];
  };
  const surprises = practice.filter(
    ({ run, drill, unassisted }) => run.startsWith('surprise-') && unassisted && isFinalSurprise(drill),
  );
  const surprise = {
    kind: 'surprise',
    lastRun: surprises[0],
    isDone: surprises.some((run) => headlineOf(run) === 'passed'),
  } as const;
  const progress = tracks.map((track) => {
    const steps = track.drills.flatMap(stepsOf);
    return { track, steps: track === tracks.at(-1) && steps.length > 0 ? [...steps, surprise] : steps };
  });
  const practised = practice.flatMap((run) =>
    progress.filter(({ track }) => track.drills.some((id) => id === run.drill)),
  );
  const open = [...practised, ...progress].flatMap(({ steps }) => steps.filter(({ isDone }) => !isDone));
  return { tracks: progress, next: open.find((step) => step !== surprise) ?? open[0] };
}
