/** The text of the course's lessons in the console's language. */
import { englishCaptions, englishLessons } from '../../../../cluster/drills/course/lessons.en.ts';
import type { LessonTexts } from '../../../../cluster/drills/course/lessons.ts';
import { chineseCaptions, chineseLessons } from '../../../../cluster/drills/course/lessons.zh.ts';
import { selectPreferences } from '../../../store/selectors.ts';
import { useSelect } from '../../../store/store-context.tsx';

export function useLessonTexts(): LessonTexts {
  return useSelect(selectPreferences).language === 'zh' ? chineseLessons : englishLessons;
}

export function useCommandCaptions(): typeof englishCaptions {
  return useSelect(selectPreferences).language === 'zh' ? chineseCaptions : englishCaptions;
}
