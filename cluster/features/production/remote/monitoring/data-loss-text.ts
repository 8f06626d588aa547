/** The sentence for a connection whose data has gone back. */

import type { DataLoss } from '#api/remote/remote-status.ts';
import { clockTime, timestampText } from '#base/timestamp.ts';
import type { DisplayText } from '#i18n/message.ts';
import { openingMessages as messages } from '#i18n/messages/opening.en.ts';

const sentences = {
  lost: { zxid: messages.wentBack, znodes: messages.shrank },
  restored: { zxid: messages.restoredZxid, znodes: messages.restoredCount },
};

/** After a longer time between two observations, the time at which the loss was found says little about it. */
const promptMsMax = 10 * 60_000;

export function dataLossText({ atMs, measure, from, to, isRestore, before }: DataLoss): DisplayText {
  if (measure !== 'history' && Date.now() - before.atMs < promptMsMax)
    return sentences[isRestore ? 'restored' : 'lost'][measure]({ time: clockTime(atMs), from, to });
  const seen = { time: timestampText(before.atMs), count: before.znodes };
  return isRestore ? messages.restoredSince(seen) : messages.lostSince(seen);
}
