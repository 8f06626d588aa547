/**
 * One client subscription. While the client is slow, deltas are dropped and a single gap is reported. A new
 * snapshot is sent when the client catches up.
 */
import type { ApiError } from '#api/errors.ts';
import type { ServerMessage } from '#api/messages.ts';
import type { ViewDelta, ViewSnapshot } from '#api/views.ts';
import { consoleEnsemblePeriodMs } from '#base/limits.ts';
import type { Stop } from '#base/scope.ts';
import type { Outbox } from './outbox.ts';
import { createThrottle } from './throttle.ts';

/** Methods return false if the message was dropped; `resync` is called later. */
export interface FeedSink {
  snapshot(content: ViewSnapshot): boolean;
  delta(content: ViewDelta): boolean;
  error(error: ApiError): boolean;
}

/** The source of one view. It sends its first snapshot as soon as one is available. */
export interface Feed {
  /** Sends a new snapshot after deltas were dropped. */
  resync(): void;
  readonly stop: Stop;
}

export interface Subscription {
  /** Called when the client has caught up. Resends the view after a gap. */
  drained(): void;
  readonly stop: Stop;
}

export function openSubscription(
  id: number,
  options: { readonly outbox: Outbox; readonly openFeed: (sink: FeedSink) => Feed },
): Subscription {
  const { outbox, openFeed } = options;
  let revision = 0;
  let behind = false;
  let stopped = false;

  function send(message: SubscriptionMessage): boolean {
    if (stopped || behind) return false;
    revision += 1;
    behind = outbox.full();
    const header = { subscription: id, revision };
    outbox.send(behind ? { kind: 'gap', ...header } : { ...message, ...header });
    return !behind;
  }

  const feed = openFeed({
    snapshot: (content) => send({ kind: 'snapshot', content }),
    delta: (content) => send({ kind: 'delta', content }),
    error: (error) => send({ kind: 'viewError', error }),
  });
  return {
    drained() {
      if (!behind) return;
      behind = false;
      feed.resync();
    },
    stop() {
      stopped = true;
      feed.stop();
    },
  };
}

type Unnumbered<Message> = Message extends { readonly subscription: number }
  ? Omit<Message, 'subscription' | 'revision'>
  : never;
type SubscriptionMessage = Exclude<Unnumbered<ServerMessage>, { readonly kind: 'gap' }>;

/** A feed for an unsupported view, which only reports an error. */
export function errorFeed(sink: FeedSink, error: ApiError): Feed {
  const sendError = () => sink.error(error);
  sendError();
  return { resync: sendError, stop: () => undefined };
}

/** A feed that resends the complete view after each change, at a limited rate. */
export function throttledFeed(
  sink: FeedSink,
  source: { onChange(listener: () => void): Stop },
  content: () => ViewSnapshot & ViewDelta,
): Feed {
  sink.snapshot(content());
  const throttle = createThrottle(consoleEnsemblePeriodMs, () => sink.delta(content()));
  const unsubscribe = source.onChange(throttle.request);
  return {
    resync: () => sink.snapshot(content()),
    stop() {
      unsubscribe();
      throttle.stop();
    },
  };
}
