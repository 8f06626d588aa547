/** Describes how a session has ended, and what its client has lost with it. */

import type { SessionEnd, SessionLoss } from '#api/history/observed-sessions.ts';
import { take } from '#base/take.ts';
import { clockTime } from '#base/timestamp.ts';
import { watchedPathsMax } from '#engine/observation/watched-paths.ts';
import { isContender } from '#features/shared/inspect/session-name.ts';
import { type DisplayText, joinText } from '#i18n/message.ts';
import { accountMessages as messages } from '#i18n/messages/account.en.ts';
import { clientRecoveryMessages } from '#i18n/messages/client-recovery.en.ts';

export const itemsNamedMax = 3;

export function endText({ kind, atMs, loss }: SessionEnd): DisplayText {
  // The console runs on the same machine, so it has the same time zone.
  const ended = messages[kind]({ time: clockTime(atMs) });
  const items = loss === null ? [] : lostItems([loss]);
  return items.length === 0
    ? ended
    : joinText([ended, messages.lostItems({ items: joinText(items, '; ') })], ' ');
}

/** Names the first of `count` items. `isLowerBound` means that a limit has ended the count. */
export function shortList(
  items: readonly DisplayText[],
  count = items.length,
  { isLowerBound = false } = {},
): DisplayText {
  const named = items.slice(0, itemsNamedMax);
  const list = joinText(named, ', ');
  const more = isLowerBound ? messages.andAtLeastMore : messages.andMore;
  return count > named.length ? more({ list, count: count - named.length }) : list;
}

/** Takes each lost path with that of the znode that may have replaced it. */
export function replacementsText(pairs: ReadonlyMap<string, string>): readonly DisplayText[] {
  const named = take(pairs, itemsNamedMax).map(([path, successor]) =>
    clientRecoveryMessages.inPlaceOf({ path, successor }),
  );
  return pairs.size === 0 ? [] : [clientRecoveryMessages.replaced({ pairs: shortList(named, pairs.size) })];
}

const ownPhrases = { queues: messages.queues, watches: messages.watches };
const sharedPhrases = { queues: messages.theirQueues, watches: messages.theirWatches };

/** What the sessions have lost together. */
export function lostItems(losses: readonly SessionLoss[]): readonly DisplayText[] {
  const phrases = losses.length === 1 ? ownPhrases : sharedPhrases;
  const sumOf = (list: 'ephemerals' | 'watches') => ({
    count: losses.reduce((sum, loss) => sum + loss[list].count, 0),
    paths: losses.flatMap((loss) => loss[list].paths),
  });
  const [ephemerals, watches] = [sumOf('ephemerals'), sumOf('watches')];
  const locks = losses.flatMap((loss) => loss.locks);
  const lockPaths = (wasHeld: boolean) => {
    const paths = [...new Set(locks.flatMap((lock) => (lock.wasHeld === wasHeld ? lock.path : [])))];
    return { paths, count: paths.length };
  };
  const others = {
    paths: ephemerals.paths.filter((path) => !isContender(path)),
    count: ephemerals.count - locks.length,
  };
  // The watch on the predecessor is part of the place in a queue.
  const watched = watches.paths.filter((path) => !isContender(path) || locks.length === 0);
  const unique = [...new Set(watched)];
  const isCapped = losses.some((loss) => loss.watches.count >= watchedPathsMax);
  const kinds = [
    [messages.locks, lockPaths(true)],
    [phrases.queues, lockPaths(false)],
    [messages.ephemerals, others],
    [phrases.watches, { paths: unique, count: watches.count - watches.paths.length + unique.length }],
  ] as const;
  return kinds.flatMap(([message, { paths, count }]) =>
    count === 0
      ? []
      : message({
          count,
          paths: shortList(paths, count, { isLowerBound: isCapped && message === phrases.watches }),
        }),
  );
}
