/** English messages: report. */
import { defineMessages } from '../message.ts';

export const reportMessages = defineMessages('report', {});
