/** Chinese messages: causes. */
import type { Translation } from '../template.ts';
import type { causesMessages } from './causes.en.ts';

export const causes: Translation<typeof causesMessages> = {};
