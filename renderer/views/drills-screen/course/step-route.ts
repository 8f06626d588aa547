/** The addresses of the steps of the course. */
import type { CourseStep } from '#drills/course/tracks.ts';
import type { Route } from '#renderer/store/route.ts';

/** The final surprise has a page among the lessons. */
export const surprisePage = 'surprise';

export function stepRoute(step: CourseStep): Route {
  if (step.kind === 'drill') return { screen: 'lab', lesson: step.drill.id, inCourse: true };
  return { screen: 'lab', lesson: step.kind === 'lesson' ? step.lesson : surprisePage, inCourse: true };
}
