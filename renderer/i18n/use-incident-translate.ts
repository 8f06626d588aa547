/** Adds the messages of connections and incidents. */
import { createTranslateHook } from './lazy-translate.ts';
import { en } from './messages/incident.en.ts';
import { zh } from './messages/incident.zh.ts';

export const useIncidentTranslate = createTranslateHook({ en, zh });
