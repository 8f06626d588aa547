/** The sentence for a connection whose data has gone back. */

import type { DataLoss } from '#api/remote/remote-status.ts';
import { clockTime } from '#base/timestamp.ts';
import type { DisplayText } from '#i18n/message.ts';
import { openingMessages as messages } from '#i18n/messages/opening.en.ts';

const sentences = {
  lost: { zxid: messages.wentBack, znodes: messages.shrank },
  restored: { zxid: messages.restoredZxid, znodes: messages.restoredCount },
};

export function dataLossText({ atMs, measure, from, to, isRestore }: DataLoss): DisplayText {
  return sentences[isRestore ? 'restored' : 'lost'][measure]({ time: clockTime(atMs), from, to });
}
