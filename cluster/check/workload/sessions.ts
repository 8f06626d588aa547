/**
 * Checks the session guarantees that clients can observe: real-time order, monotonic reads and
 * read-your-writes.
 */

import type { DisplayText } from '../../base/i18n/message.ts';
import { checkMessages } from '../../base/i18n/messages/check.en.ts';
import { zxid } from '../../base/ids.ts';
import { type HistoryEvent, isObject, numberIn } from '../history.ts';
import { RealTimeOrder } from '../real-time-order.ts';
import { Violation } from '../violation.ts';
import { clientOf, notesOf, type WorkloadHistory } from './records.ts';
import { isAfter, type Write } from './writes.ts';

/** Returns one message per violation. */
export function judgeSessions(
  { events, notes }: WorkloadHistory,
  writes: ReadonlyMap<string, readonly Write[]>,
): readonly DisplayText[] {
  const broken: DisplayText[] = [...disorder(events)];
  for (const { process, calledAt, observed } of notesOf(notes, 'read')) {
    const { key, seen, known } = observed;
    if (observed.zxid < known)
      broken.push(checkMessages.nonMonotonicRead({ process, key, zxid: observed.zxid, seenZxid: known }));
    const all = writes.get(key) ?? [];
    const own = all.filter(
      (write) => write.outcome === 'ok' && write.returnedAt < calledAt && clientOf(write.process) === process,
    );
    const last = own.reduce<Write | null>((a, b) => (a === null || isAfter(b, a) ? b : a), null);
    if (last === null || last.deletes || last.cut !== null) continue;
    // A delete without a response may have taken effect at any time.
    const isGone = seen === null && all.some((write) => write.deletes && !isAfter(last, write));
    if (isGone || (seen !== null && seen.zxid >= last.zxid)) continue;
    const details = { process, key, zxid: last.zxid };
broken.push(seen === null ? checkMessages.missingAfterWrite(details) : checkMessages.staleAfterWrite({ ...details, readZxid: seen.zxid }));
  }
  return broken;
}

/** Reports the first operation whose zxid contradicts real-time order. */
function* disorder(events: readonly HistoryEvent[]): Iterable<string> {
  const order = new RealTimeOrder();
  const begun = new Map<string | number, number>();
  try {
    for (const { process, type, f, key, value } of events) {
      if (type === 'invoke') begun.set(process, order.begin());
      const at = zxid(type === 'ok' ? numberIn(value, 'zxid') : 0);
      if (at === 0) continue;
      const place = { zxid: at, begun: begun.get(process) ?? 0 };
      // The zxid of a rejected write shows only the server's progress, so it is checked like a read.
      if (f === 'getData' || (isObject(value) && 'error' in value))
        order.readBehindSync(`${process}, ${key}`, place);
      else order.wrote(`${process}, ${key}`, place);
      order.told(at);
    }
  } catch (failure) {
    if (!(failure instanceof Violation)) throw failure;
    yield failure.message;
  }
}
