/** The course with the user's progress; null while the drills or the history load. */

import { type Course, courseOf } from '#drills/course/tracks.ts';
import { selectPreferences } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { useQuery } from '../../shared/commands/use-query.ts';

export function useCourse(): Course | null {
  const drills = useQuery('drill.list', {}).query.last?.value;
  const runs = useQuery('drill.history', { drill: null }).query.last?.value;
  const { finishedLessons } = useSelect(selectPreferences);
  return drills === undefined || runs === undefined ? null : courseOf(drills, { runs, finishedLessons });
}
