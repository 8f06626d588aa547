/** Shows the packets of a client connection to the member's traffic observer, and applies its session's faults. */

import type { EndReason } from '#base/request-kinds.ts';
import type { Accept, OnCut } from '#engine/fault-injection/client-faults.ts';
import type { FaultySessions, SessionFilter } from '#engine/fault-injection/session-faults.ts';
import type { TrafficObserver } from '#engine/observation/traffic-observer.ts';
import type { ClientHandler, ClientLink } from '#engine/ports/client-link.ts';

export function observeClients(
  traffic: TrafficObserver,
  sessions: FaultySessions,
  accept: (link: ClientLink, onCut: OnCut) => ClientHandler,
): Accept {
  return (link) => {
    const observer = traffic.observe(link.label);
    const filter = sessions.filter(observer, () => link.close('fault'));
    const handler = accept(new ObservedLink(link, filter), (isCut) => observer.setCut(isCut));
    return {
      received(bytes) {
        filter.fromClient(bytes);
        if (!filter.isBlocked) handler.received(bytes);
      },
      drained: () => handler.drained(),
      closed(byPeer) {
        filter.closed(byPeer === false ? 'closedByServer' : 'closedByClient');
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
  readonly #filter: SessionFilter;

  constructor(link: ClientLink, filter: SessionFilter) {
    this.remoteAddress = link.remoteAddress;
    this.certificateSubject = link.certificateSubject;
    this.label = link.label;
    this.#link = link;
    this.#filter = filter;
  }

  get unsentBytes(): number {
    return this.#link.unsentBytes;
  }

  send(bytes: Uint8Array): void {
    const delivered = this.#filter.toClient(bytes);
    if (delivered.length > 0) this.#link.send(delivered);
  }

  pauseReading(): void {
    this.#link.pauseReading();
  }

  resumeReading(): void {
    this.#link.resumeReading();
  }

  close(reason: EndReason): void {
    this.#filter.closed(reason);
    this.#link.close(reason);
  }
}
