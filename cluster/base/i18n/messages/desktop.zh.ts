/** Chinese messages: desktop. */
import type { Translation } from '../template.ts';
import type { desktopMessages } from './desktop.en.ts';

export const desktop: Translation<typeof desktopMessages> = {};
