/** Adds the messages of the steps of each recovery method. */

import { createTranslateHook } from './lazy-translate.ts';
import { en } from './messages/recovery-steps.en.ts';
import { zh } from './messages/recovery-steps.zh.ts';
import type { Arguments, LabelKey } from './translate.ts';

type Key = keyof typeof en;
/** The keys of the messages without parameters, for the titles and reasons of the steps. */
export type RecoveryLabelKey =
  | LabelKey
  | { [K in Key]: Arguments<(typeof en)[K]> extends [] ? K : never }[Key];
export type TranslateLabel = (key: RecoveryLabelKey) => string;

const useMessages = createTranslateHook({ en, zh });

/** The compiler cannot resolve the parameters for a union of all labels, so those have a signature of their own. */
export const useRecoveryTranslate = useMessages as () => ReturnType<typeof useMessages> & TranslateLabel;
