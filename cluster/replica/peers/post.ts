/** What this member says to others, and to itself: that does not cross the network. */
import { assert } from '../../base/assert.ts';
import type { MemberId } from '../../base/ids.ts';
import type { Network } from '../../ports/network.ts';
import { encodePeerMessage, type PeerMessage } from './peer-message.ts';
import type { PeerRegistry } from './peer-registry.ts';

export class Post {
  readonly #self: MemberId;
  readonly #network: Network;
  readonly #peerRegistry: PeerRegistry;
  #toSelf: ((message: PeerMessage) => void) | null = null;
  /** What consensus said last: mostly to several members, one after the other. */
  #said: { readonly message: Uint8Array; readonly frame: Uint8Array } | null = null;

  constructor(options: {
    readonly self: MemberId;
    readonly network: Network;
    readonly peerRegistry: PeerRegistry;
  }) {
    this.#self = options.self;
    this.#network = options.network;
    this.#peerRegistry = options.peerRegistry;
  }

  /** Says who takes what this member says to itself. Called once, before anything is sent. */
  open(toSelf: (message: PeerMessage) => void): void {
    this.#toSelf = toSelf;
  }

  send(to: MemberId, message: PeerMessage): void {
    if (to !== this.#self) {
      this.#network.send(to, this.#encode(message));
      return;
    }
    assert(this.#toSelf !== null, 'somebody takes what this member says to itself');
    this.#toSelf(message);
  }

  /** To everyone else with a seat. */
  announce(message: PeerMessage): void {
    const frame = encodePeerMessage(message);
    for (const peer of this.#peerRegistry.peers) this.#network.send(peer, frame);
  }

  #encode(message: PeerMessage): Uint8Array {
    if (message.kind !== 'consensus') return encodePeerMessage(message);
    if (this.#said?.message !== message.message) {
      this.#said = { message: message.message, frame: encodePeerMessage(message) };
    }
    return this.#said.frame;
  }
}
