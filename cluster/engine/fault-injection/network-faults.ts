/**
 * Injects link faults by peer and direction (F06 to F12). Runs in user space, so drills do not need root.
 * Without faults, frames go directly to the real network.
 */

import type { LinkFault } from '#api/faults/definition/member-faults.ts';
import { type MemberId, memberId } from '#base/ids.ts';
import type { Stop } from '#base/scope.ts';
import type { Network, NetworkListener } from '#engine/ports/network.ts';
import { FaultyLink, type LinkDependencies, minLimit } from './faulty-link.ts';

/** Both directions of one link. */
interface PeerLink {
  /** The faults as JSON. A link keeps its state as long as they are unchanged. */
  readonly faultsJson: string;
  readonly to: FaultyLink;
  readonly from: FaultyLink;
  readonly stop: Stop;
}

/** `setLinks` replaces the previous faults. */
export function wrapNetwork(
  real: Network,
  dependencies: LinkDependencies,
): { readonly network: Network; readonly setLinks: (links: readonly LinkFault[]) => void } {
  const network = new FaultyNetwork(real, dependencies);
  return { network, setLinks: (links) => network.setLinks(links) };
}

const noListener: NetworkListener = { received: () => undefined, peerGone: () => undefined };

class FaultyNetwork implements Network {
  send: Network['send'];
  reply: Network['reply'];
  readonly #real: Network;
  readonly #dependencies: LinkDependencies;
  readonly #peerLinks = new Map<MemberId, PeerLink>();
  #listener: NetworkListener = noListener;
  /** The listener registered with the real network. */
  readonly #interceptor: {
    received: NetworkListener['received'];
    readonly peerGone: NetworkListener['peerGone'];
  };

  constructor(real: Network, dependencies: LinkDependencies) {
    this.#real = real;
    this.#dependencies = dependencies;
    this.send = this.#sendDirect;
    this.reply = this.#replyDirect;
    this.#interceptor = {
      received: this.#receiveDirect,
      // A peer's exit cannot be detected over a cut link.
      peerGone: (peer) => {
        const peerLink = this.#peerLinks.get(peer);
        if (peerLink === undefined || !(peerLink.to.isCut || peerLink.from.isCut))
          this.#listener.peerGone(peer);
      },
    };
  }

  listen(listener: NetworkListener): Stop {
    this.#listener = listener;
    const stop = this.#real.listen(this.#interceptor);
    return () => {
      this.setLinks([]);
      stop();
    };
  }

  setLinks(links: readonly LinkFault[]): void {
    const byPeer = new Map<MemberId, LinkFault[]>();
    for (const link of links) {
      const peer = memberId(link.peer);
      byPeer.set(peer, [...(byPeer.get(peer) ?? []), link]);
    }
    for (const [peer, peerLink] of this.#peerLinks) {
      if (JSON.stringify(byPeer.get(peer)) === peerLink.faultsJson) continue;
      peerLink.stop();
      this.#peerLinks.delete(peer);
    }
    for (const [peer, faults] of byPeer)
      if (!this.#peerLinks.has(peer)) this.#peerLinks.set(peer, this.#createPeerLink(peer, faults));
    const isHealthy = this.#peerLinks.size === 0;
    this.send = isHealthy ? this.#sendDirect : this.#sendWithFaults;
    this.reply = isHealthy ? this.#replyDirect : this.#replyWithFaults;
    this.#interceptor.received = isHealthy ? this.#receiveDirect : this.#receiveWithFaults;
  }

  readonly #sendDirect: Network['send'] = (to, frame) => this.#real.send(to, frame);
  readonly #replyDirect: Network['reply'] = (to, frame) => this.#real.reply(to, frame);
  readonly #receiveDirect: NetworkListener['received'] = (from, incarnation, frame) =>
    this.#listener.received(from, incarnation, frame);

  readonly #sendWithFaults: Network['send'] = (to, frame) => {
    const link = this.#peerLinks.get(to)?.to;
    if (link === undefined) this.#real.send(to, frame);
    else link.transmit(frame.length, () => this.#real.send(to, frame));
  };
  readonly #replyWithFaults: Network['reply'] = (to, frame) => {
    const link = this.#peerLinks.get(to.id)?.to;
    if (link === undefined) this.#real.reply(to, frame);
    else link.transmit(frame.length, () => this.#real.reply(to, frame));
  };
  readonly #receiveWithFaults: NetworkListener['received'] = (from, incarnation, frame) => {
    const link = this.#peerLinks.get(from)?.from;
    const deliver = () => this.#listener.received(from, incarnation, frame);
    if (link === undefined) deliver();
    else link.transmit(frame.length, deliver);
  };

  /** Stopping the returned link drops its frames in flight. */
  #createPeerLink(peer: MemberId, faults: readonly LinkFault[]): PeerLink {
    const faultsFor = (side: LinkFault['direction']) => faults.filter(({ direction }) => direction === side);
    const to = new FaultyLink(faultsFor('to'), this.#dependencies);
    const from = new FaultyLink(faultsFor('from'), this.#dependencies);
    const dropInFlight = (): void => {
      to.breakConnection();
      from.breakConnection();
    };
    const everyMs = minLimit(to.resetEveryMs, from.resetEveryMs);
    const stopResets =
      everyMs === null
        ? null
        : this.#dependencies.clock.every(everyMs, () => {
            dropInFlight();
            this.#interceptor.peerGone(peer);
          });
    const stop = (): void => {
      stopResets?.();
      dropInFlight();
    };
    return { faultsJson: JSON.stringify(faults), to, from, stop };
  }
}
