/** The text of the course in the console's language. */
import {
  englishCaptions,
  englishLessons,
  englishOutputNotes,
} from '../../../../cluster/drills/course/lessons.en.ts';
import {
  chineseCaptions,
  chineseLessons,
  chineseOutputNotes,
} from '../../../../cluster/drills/course/lessons.zh.ts';
import { englishRoutine } from '../../../../cluster/drills/course/routine.en.ts';
import { chineseRoutine } from '../../../../cluster/drills/course/routine.zh.ts';
import { selectPreferences } from '../../../store/selectors.ts';
import { useSelect } from '../../../store/store-context.tsx';

const texts = {
  en: {
    lessons: englishLessons,
    captions: englishCaptions,
    notes: englishOutputNotes,
    routine: englishRoutine,
  },
  zh: {
    lessons: chineseLessons,
    captions: chineseCaptions,
    notes: chineseOutputNotes,
    routine: chineseRoutine,
  },
};

export function useCourseTexts(): typeof texts.en {
  return texts[useSelect(selectPreferences).language === 'zh' ? 'zh' : 'en'];
}
