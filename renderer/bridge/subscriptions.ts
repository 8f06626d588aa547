/** Live view subscriptions. They restart after a reconnect or a missed message. */
import type { ClientMessage } from '#api/messages.ts';
import type { View, ViewDelta, ViewSnapshot } from '#api/views.ts';
import type { Stop } from '#base/scope.ts';
import type { Failure } from '#renderer/store/failure.ts';

export type ViewUpdate =
  | { readonly kind: 'snapshot'; readonly content: ViewSnapshot }
  | { readonly kind: 'delta'; readonly content: ViewDelta }
  | { readonly kind: 'viewError'; readonly failure: Failure };

interface Subscription {
  readonly view: () => View;
  readonly listener: (update: ViewUpdate) => void;
  /** Request id on the current socket; null while disconnected. */
  id: number | null;
  /** Revision of the last message; null before the first. */
  revision: number | null;
}

export interface SubscriptionTransport {
  readonly nextId: () => number;
  /** Returns null until the handshake completes. */
  readonly send: () => ((message: ClientMessage) => void) | null;
}

export class Subscriptions {
  readonly #transport: SubscriptionTransport;
  readonly #all = new Set<Subscription>();

  constructor(transport: SubscriptionTransport) {
    this.#transport = transport;
  }

  /** `view` is called on each reconnect, so it can supply a resume position. */
  add(view: () => View, listener: (update: ViewUpdate) => void): Stop {
    const subscription: Subscription = { view, listener, id: null, revision: null };
    this.#all.add(subscription);
    this.#start(subscription);
    return () => {
      this.#stop(subscription);
      this.#all.delete(subscription);
    };
  }

  startAll(): void {
    for (const subscription of this.#all) this.#start(subscription);
  }

  /** Subscription ids are valid for one socket only. */
  clearIds(): void {
    for (const subscription of this.#all) subscription.id = null;
  }

  /** A null `update` only advances the revision. A revision gap restarts the subscription. */
  update(
    message: { readonly subscription: number; readonly revision: number },
    update: ViewUpdate | null,
  ): void {
    const subscription = this.#findById(message.subscription);
    if (subscription === null) return;
    const { revision } = subscription;
    subscription.revision = message.revision;
    if (revision !== null && message.revision !== revision + 1) {
      this.#stop(subscription);
      this.#start(subscription);
    } else if (update !== null) subscription.listener(update);
  }

  /** Ignores ids that do not belong to a subscription. */
  reportFailure(id: number, failure: Failure): void {
    this.#findById(id)?.listener({ kind: 'viewError', failure });
  }

  #findById(id: number): Subscription | null {
    for (const subscription of this.#all) if (subscription.id === id) return subscription;
    return null;
  }

  #start(subscription: Subscription): void {
    const send = this.#transport.send();
    if (send === null) return;
    subscription.id = this.#transport.nextId();
    subscription.revision = null;
    send({ kind: 'subscribe', id: subscription.id, view: subscription.view() });
  }

  #stop(subscription: Subscription): void {
    if (subscription.id !== null) this.#transport.send()?.({ kind: 'unsubscribe', id: subscription.id });
    subscription.id = null;
  }
}
