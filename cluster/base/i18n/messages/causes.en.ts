/** English messages: causes. */
import { defineMessages } from '../message.ts';

export const causesMessages = defineMessages('causes', {});
