/**
 * Injects link faults by peer and direction (F06 to F12). Runs in user space, so drills do not need root.
 * Without faults, frames go directly to the real network.
 */
import { type MemberId, memberId } from '../base/ids.ts';
import type { Stop } from '../base/scope.ts';
import type { Network, NetworkListener } from '../ports/network.ts';
import { type FaultWorld, FaultyLink, least } from './faulty-link.ts';
import type { LinkFault } from './member-faults.ts';

/** Both directions of one link. */
interface Pair {
  /** The faults as JSON. A link keeps its state as long as they are unchanged. */
  readonly set: string;
  readonly to: FaultyLink;
  readonly from: FaultyLink;
  readonly stop: Stop;
}

/** `setLinks` replaces the previous faults. */
export function wrapNetwork(
  real: Network,
  world: FaultWorld,
): { readonly network: Network; readonly setLinks: (links: readonly LinkFault[]) => void } {
  const network = new FaultyNetwork(real, world);
  return { network, setLinks: (links) => network.setLinks(links) };
}

const deaf: NetworkListener = { received: () => undefined, peerGone: () => undefined };

class FaultyNetwork implements Network {
  send: Network['send'];
  reply: Network['reply'];
  readonly #real: Network;
  readonly #world: FaultWorld;
  readonly #pairs = new Map<MemberId, Pair>();
  #listener: NetworkListener = deaf;
  /** The listener registered with the real network. */
  readonly #ears: { received: NetworkListener['received']; readonly peerGone: NetworkListener['peerGone'] };

  constructor(real: Network, world: FaultWorld) {
    this.#real = real;
    this.#world = world;
    this.send = this.#sendStraight;
    this.reply = this.#replyStraight;
    this.#ears = {
      received: this.#hearStraight,
      // A peer's exit cannot be detected over a cut link.
      peerGone: (peer) => {
        const pair = this.#pairs.get(peer);
        if (pair === undefined || !(pair.to.isCut || pair.from.isCut)) this.#listener.peerGone(peer);
      },
    };
  }

  listen(listener: NetworkListener): Stop {
    this.#listener = listener;
    const stop = this.#real.listen(this.#ears);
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
    for (const [peer, pair] of this.#pairs) {
      if (JSON.stringify(byPeer.get(peer)) === pair.set) continue;
      pair.stop();
      this.#pairs.delete(peer);
    }
    for (const [peer, faults] of byPeer)
      if (!this.#pairs.has(peer)) this.#pairs.set(peer, this.#breakLinks(peer, faults));
    const isSound = this.#pairs.size === 0;
    this.send = isSound ? this.#sendStraight : this.#sendOverFaults;
    this.reply = isSound ? this.#replyStraight : this.#replyOverFaults;
    this.#ears.received = isSound ? this.#hearStraight : this.#hearOverFaults;
  }

  readonly #sendStraight: Network['send'] = (to, frame) => this.#real.send(to, frame);
  readonly #replyStraight: Network['reply'] = (to, frame) => this.#real.reply(to, frame);
  readonly #hearStraight: NetworkListener['received'] = (from, incarnation, frame) =>
    this.#listener.received(from, incarnation, frame);

  readonly #sendOverFaults: Network['send'] = (to, frame) => {
    const link = this.#pairs.get(to)?.to;
    if (link === undefined) this.#real.send(to, frame);
    else link.pass(frame.length, () => this.#real.send(to, frame));
  };
  readonly #replyOverFaults: Network['reply'] = (to, frame) => {
    const link = this.#pairs.get(to.id)?.to;
    if (link === undefined) this.#real.reply(to, frame);
    else link.pass(frame.length, () => this.#real.reply(to, frame));
  };
  readonly #hearOverFaults: NetworkListener['received'] = (from, incarnation, frame) => {
    const link = this.#pairs.get(from)?.from;
    const hear = () => this.#listener.received(from, incarnation, frame);
    if (link === undefined) hear();
    else link.pass(frame.length, hear);
  };

  /** Stopping the returned link drops its frames in flight. */
  #breakLinks(peer: MemberId, faults: readonly LinkFault[]): Pair {
    const only = (wanted: LinkFault['direction']) => faults.filter(({ direction }) => direction === wanted);
    const to = new FaultyLink(only('to'), this.#world);
    const from = new FaultyLink(only('from'), this.#world);
    const lose = (): void => {
      to.breakConnection();
      from.breakConnection();
    };
    const everyMs = least(to.resetEveryMs, from.resetEveryMs);
    const rest =
      everyMs === null
        ? null
        : this.#world.clock.every(everyMs, () => {
            lose();
            this.#ears.peerGone(peer);
          });
    const stop = (): void => {
      rest?.();
      lose();
    };
    return { set: JSON.stringify(faults), to, from, stop };
  }
}
