/** The title of one of the Lab's lessons. */
import { type LessonName, lessons } from '../../../../cluster/features/lab/lessons.ts';
import { useLabText } from '../../lab/use-lab-text.ts';

export function LessonTitle({ lesson }: { readonly lesson: LessonName }) {
  return useLabText()(lessons[lesson].title);
}
