/** Chinese messages: drill. */
import type { Translation } from '../template.ts';
import type { drillMessages } from './drill.en.ts';

export const drill: Translation<typeof drillMessages> = {};
