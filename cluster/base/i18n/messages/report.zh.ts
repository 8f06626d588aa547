/** Chinese messages: report. */
import type { Translation } from '../template.ts';
import type { reportMessages } from './report.en.ts';

export const report: Translation<typeof reportMessages> = {};
