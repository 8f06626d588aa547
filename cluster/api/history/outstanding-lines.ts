/** The lines in which the console and the command line list what the applications have not recovered. */
import type { DisplayText } from '#i18n/message.ts';
import { clientRecoveryMessages as messages } from '#i18n/messages/client-recovery.en.ts';
import type { OutstandingCount, OutstandingItem } from './observed-sessions.ts';

const itemsPerAdviceMax = 5;

interface Line {
  readonly text: DisplayText;
  readonly isAdvice: boolean;
}

/** The first items with the same advice are listed together, and followed by it. The last line counts all others. */
export function outstandingLines({
  outstanding,
  outstandingCount: { count, isLowerBound },
}: {
  readonly outstanding: readonly OutstandingItem[];
  readonly outstandingCount: OutstandingCount;
}): readonly Line[] {
  const lines = [...new Map(outstanding.map(({ advice }) => [String(advice), advice]))].flatMap(
    ([key, advice]) => [
      ...outstanding
        .filter((item) => String(item.advice) === key)
        .slice(0, itemsPerAdviceMax)
        .map(({ text }) => ({ text, isAdvice: false })),
      { text: advice, isAdvice: true },
    ],
  );
  const unlisted = count - lines.filter(({ isAdvice }) => !isAdvice).length;
  const more = isLowerBound ? messages.atLeastMoreMissing : messages.moreMissing;
  return unlisted > 0 ? [...lines, { text: more({ count: unlisted }), isAdvice: false }] : lines;
}
