/** English messages: desktop. */
import { defineMessages } from '../message.ts';

export const desktopMessages = defineMessages('desktop', {});
