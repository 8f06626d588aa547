/**
 * Who holds a lock writes under a token, the transaction that gave it its place in the queue. What the lock guards
 * must never take a lower token after a higher: that would be a holder of long ago.
 */

import type { DisplayText } from '../../base/i18n/message.ts';
import { checkMessages } from '../../base/i18n/messages/check.en.ts';
import { notesOf, type WorkloadHistory } from './records.ts';
import { grouped } from './writes.ts';

/** What is broken, a sentence each. */
export function judgeFences({ notes }: WorkloadHistory): readonly DisplayText[] {
  const taken = notesOf(notes, 'fenced').map(({ process, observed }) => ({ process, ...observed }));
  return [...grouped(taken, ({ key }) => key)].flatMap(([key, writes]) => {
    const inOrder = [...writes].sort((a, b) => a.zxid - b.zxid);
    return inOrder.flatMap(({ process, token, zxid }, at) => {
      const before = inOrder[at - 1];
      if (before === undefined || before.token <= token) return [];
      return checkMessages.tookWriteWith({ key, process, token, zxid, before: before.token });
    });
  });
}
