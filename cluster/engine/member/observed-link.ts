/** Shows the packets of a client connection to the member's traffic observer. */

import type { Accept } from '../fault-injection/client-faults.ts';
import type { ConnectionObserver } from '../observation/connection-observer.ts';
import type { TrafficObserver } from '../observation/traffic-observer.ts';
import type { ClientLink } from '../ports/client-link.ts';

export function observeClients(traffic: TrafficObserver, accept: Accept): Accept {
  return (link) => {
    const observer = traffic.observe(link.label);
    const handler = accept(new ObservedLink(link, observer));
    return {
      received(bytes) {
        observer.fromClient(bytes);
        handler.received(bytes);
      },
      drained: () => handler.drained(),
      closed() {
        observer.closed();
        handler.closed();
      },
    };
  };
}

class ObservedLink implements ClientLink {
  readonly remoteAddress: string;
  readonly certificateSubject: string | null;
  readonly label: string;
  readonly #link: ClientLink;
  readonly #observer: ConnectionObserver;

  constructor(link: ClientLink, observer: ConnectionObserver) {
    this.remoteAddress = link.remoteAddress;
    this.certificateSubject = link.certificateSubject;
    this.label = link.label;
    this.#link = link;
    this.#observer = observer;
  }

  get unsentBytes(): number {
    return this.#link.unsentBytes;
  }

  send(bytes: Uint8Array): void {
    this.#observer.toClient(bytes);
    this.#link.send(bytes);
  }

  pauseReading(): void {
    this.#link.pauseReading();
  }

  resumeReading(): void {
    this.#link.resumeReading();
  }

  close(): void {
    this.#observer.closed();
    this.#link.close();
  }
}
