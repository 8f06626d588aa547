/** The text of the course in the console's language. */
import { englishCaptions, englishLessons, englishOutputNotes } from '#drills/course/lessons.en.ts';
import { chineseCaptions, chineseLessons, chineseOutputNotes } from '#drills/course/lessons.zh.ts';
import { selectPreferences } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';

const texts = {
  en: {
    lessons: englishLessons,
    captions: englishCaptions,
    notes: englishOutputNotes,
  },
  zh: {
    lessons: chineseLessons,
    captions: chineseCaptions,
    notes: chineseOutputNotes,
  },
};

export function useCourseTexts(): typeof texts.en {
  return texts[useSelect(selectPreferences).language === 'zh' ? 'zh' : 'en'];
}
