/**
 * What sessions are promised, as far as clients can see it: transactions in the order of real time, a server that
 * never goes back behind what a session knows, and one's own writes in every later read.
 */

import type { DisplayText } from '../../base/i18n/message.ts';
import { checkMessages } from '../../base/i18n/messages/check.en.ts';
import { zxid } from '../../base/ids.ts';
import { type HistoryEvent, isObject, numberIn } from '../history.ts';
import { RealTimeOrder } from '../real-time-order.ts';
import { Violation } from '../violation.ts';
import { clientOf, notesOf, type WorkloadHistory } from './records.ts';
import { isAfter, type Write } from './writes.ts';

/** What is broken, a sentence each. */
export function judgeSessions(
  { events, notes }: WorkloadHistory,
  writes: ReadonlyMap<string, readonly Write[]>,
): readonly DisplayText[] {
  const broken: DisplayText[] = [...disorder(events)];
  for (const { process, calledAt, observed } of notesOf(notes, 'read')) {
    const { key, seen, known } = observed;
    if (observed.zxid < known)
      broken.push(checkMessages.shownAsThough({ process, key, zxid: observed.zxid, known }));
    const all = writes.get(key) ?? [];
    const own = all.filter(
      (write) => write.outcome === 'ok' && write.returnedAt < calledAt && clientOf(write.process) === process,
    );
    const last = own.reduce<Write | null>((a, b) => (a === null || isAfter(b, a) ? b : a), null);
    if (last === null || last.deletes || last.cut !== null) continue;
    // Without an answer, a deletion may have come at any time.
    const isGone = seen === null && all.some((write) => write.deletes && !isAfter(last, write));
    if (isGone || (seen !== null && seen.zxid >= last.zxid)) continue;
    const what = seen === null ? 'nothing' : checkMessages.whatWrittenAt({ zxid: seen.zxid });
    broken.push(checkMessages.wroteAtAnd({ process, key, zxid: last.zxid, what }));
  }
  return broken;
}

/** The first operation whose transaction lies before one that was known when it began. */
function* disorder(events: readonly HistoryEvent[]): Iterable<string> {
  const order = new RealTimeOrder();
  const begun = new Map<string | number, number>();
  try {
    for (const { process, type, f, key, value } of events) {
      if (type === 'invoke') begun.set(process, order.begin());
      const at = zxid(type === 'ok' ? numberIn(value, 'zxid') : 0);
      if (at === 0) continue;
      const place = { zxid: at, begun: begun.get(process) ?? 0 };
      // A refused write stands nowhere: it shows how far the server was, as a read does.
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
