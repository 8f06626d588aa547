/** Runs one-off queries and caches each response in the store with a timestamp. */
import { questionOf } from '../store/reading.ts';
import type { Store } from '../store/store.ts';
import type { Channel } from './channel.ts';
import type { Operations } from './operations.ts';

/** Identical concurrent queries share one request. */
export function reader(options: {
  readonly store: Store;
  readonly channel: Channel;
  readonly now: () => number;
}): Operations['read'] {
  const { store, channel, now } = options;
  const underWay = new Map<string, Promise<void>>();

  return (name, input) => {
    const question = questionOf(name, input);
    const same = underWay.get(question);
    if (same !== undefined) return same;
    store.dispatch({ kind: 'query.started', question });
    const asking = channel.command(name, input).then((answer) => {
      underWay.delete(question);
      store.dispatch(
        answer.ok
          ? { kind: 'query.succeeded', question, value: answer.value, atMs: now() }
          : { kind: 'query.failed', question, failure: answer.error, atMs: now() },
      );
    });
    underWay.set(question, asking);
    return asking;
  };
}
