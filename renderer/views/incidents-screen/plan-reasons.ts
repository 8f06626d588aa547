/** Divides the reasons for a plan into a few sentences and their details. */

import type { DisplayText } from '#i18n/message.ts';
import { uniqueTexts } from '#i18n/message.ts';

const sentencesMax = 3;
const warningKeys =
  /\.(?:doNotStart|newestInMemory|isUnsaved|isStalled|startInEnsemble|startUnlessLost|compareInEnsemble|needsData)$/;
/** The chart beside the plan shows the same facts. */
const chartedKeys = /\.is(?:Damaged|Empty|Behind|Stale)$/;

const hasKey = (text: DisplayText, keys: RegExp): boolean =>
  typeof text !== 'string' &&
  (keys.test(text.key) || Object.values(text.params).some((it) => hasKey(it, keys)));

export function divideReasons(reasons: readonly DisplayText[], localize: (text: DisplayText) => string) {
  const rankOf = (text: DisplayText) => (hasKey(text, warningKeys) ? 0 : hasKey(text, chartedKeys) ? 2 : 1);
  const sentences = uniqueTexts(reasons)
    .sort((a, b) => rankOf(a) - rankOf(b))
    .flatMap((reason) =>
      localize(reason)
        .split(/(?<=\.) (?=[A-Z])|(?<=。)/)
        .map((text) => ({ text, isWarning: rankOf(reason) === 0 })),
    );
  return {
    first: sentences.slice(0, sentencesMax),
    details: sentences.slice(sentencesMax).map(({ text }) => text),
  };
}
