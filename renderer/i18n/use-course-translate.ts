/** Adds the messages of the course, and of starting and running a drill. */
import { createTranslateHook } from './lazy-translate.ts';
import { en } from './messages/course.en.ts';
import { zh } from './messages/course.zh.ts';

export const useCourseTranslate = createTranslateHook({ en, zh });
