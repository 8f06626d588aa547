/** English messages: drill. */
import { defineMessages } from '../message.ts';

export const drillMessages = defineMessages('drill', {});
