/** Routes incoming peer messages to components, and rejects messages from removed members. */
import type { Safeguards } from '#api/faults/safeguards.ts';
import { unreachable } from '#base/assert.ts';
import type { MemberIdentity } from '#base/membership.ts';
import type { Network } from '#engine/ports/network.ts';
import type { Trace } from '#engine/ports/trace.ts';
import type { Origin } from '#engine/store/command.ts';
import type { ConsensusDriver } from '../driver.ts';
import type { Fence } from '../fence.ts';
import type { Forwarder } from '../forwarding/forwarder.ts';
import type { CommandIntake } from '../forwarding/intake.ts';
import type { Checkpoints } from '../maintenance/checkpoints.ts';
import type { Clients } from '../requests/clients.ts';
import type { TouchService } from '../sessions/touch-service.ts';
import type { Snapshots } from '../snapshots/snapshots.ts';
import type { Links } from './links.ts';
import { decodePeerMessage, encodePeerMessage, type PeerMessage } from './peer-message.ts';
import type { PeerRegistry } from './peer-registry.ts';
import type { PeerSender } from './peer-sender.ts';

export interface PeerDispatcherOptions {
  readonly self: MemberIdentity;
  readonly network: Network;
  readonly sender: PeerSender;
  readonly trace: Trace;
  readonly peerRegistry: PeerRegistry;
  readonly links: Links;
  readonly fence: Fence;
  readonly driver: ConsensusDriver;
  readonly intake: CommandIntake;
  readonly forwarder: Forwarder;
  readonly origin: Origin;
  readonly clients: Clients;
  readonly touchService: TouchService;
  readonly snapshots: Snapshots;
  readonly checkpoints: Checkpoints;
  readonly safeguards: Safeguards;
  /** A peer reported that this incarnation was removed. */
  readonly removed: () => void;
}

export class PeerDispatcher {
  readonly #options: PeerDispatcherOptions;

  constructor(options: PeerDispatcherOptions) {
    this.#options = options;
    options.sender.setLoopback((message) => this.#handle(options.self, message));
  }

  received(from: MemberIdentity, frame: Uint8Array): void {
    const { peerRegistry, links, trace, network, safeguards } = this.#options;
    if (peerRegistry.wasRemoved(from)) {
      links.recordRemovedContact(from.id);
      const shouldNotify = safeguards.removedMembers === 'on' && peerRegistry.shouldNotifyRemoved(from);
      if (shouldNotify) network.reply(from, encodePeerMessage({ kind: 'removed', identity: from }));
      return;
    }
    links.recordContact(from.id);
    const decoded = decodePeerMessage(frame);
    if (!decoded.ok) {
      trace.emit('warn', 'peerMessageRefused', { from: from.id, reason: decoded.error });
      return;
    }
    this.#handle(from, decoded.value);
  }

  #handle(from: MemberIdentity, message: PeerMessage): void {
    const { peerRegistry } = this.#options;
    if (message.kind === 'removed') {
      if (peerRegistry.isSelf(message.identity)) this.#options.removed();
      return;
    }
    // Ignore other incarnations of this member's own ID.
    if (from.id === this.#options.self.id && !peerRegistry.isSelf(from)) return;
    this.#deliver(from, message);
  }

  #deliver(from: MemberIdentity, message: Exclude<PeerMessage, { readonly kind: 'removed' }>): void {
    const options = this.#options;
    const { id, incarnation } = from;
    switch (message.kind) {
      case 'consensus':
        options.driver.step({ kind: 'received', from: id, incarnation, message: message.message });
        break;
      case 'hello':
        options.intake.hello(id, message.term, message.origin);
        break;
      case 'welcome':
        options.forwarder.handleWelcome(id, message);
        break;
      case 'forward':
        options.intake.forward(id, message.term, message.commands);
        break;
      case 'touch':
        options.touchService.touch(from, message);
        break;
      case 'touchReply':
        if (message.life === options.origin.life) options.clients.confirmLeases(message);
        break;
      case 'termRequest':
        options.touchService.termRequested(id, message);
        break;
      case 'termReply':
        options.touchService.termReplied(from, message);
        break;
      case 'probe':
        options.sender.send(id, { kind: 'probeReply', token: message.token });
        break;
      case 'probeReply':
        options.links.replied(id, message.token);
        break;
      case 'snapshotRequest':
        // A fenced member must not spread its diverged state.
        if (options.fence.reason === null) options.snapshots.handleRequest(id, message);
        else options.sender.send(id, { kind: 'snapshotGone', index: message.index });
        break;
      case 'snapshotChunk':
        options.snapshots.handleChunk(id, message);
        break;
      case 'snapshotGone':
        options.snapshots.handleGone(id, message);
        break;
      case 'digest':
        options.checkpoints.receive(from, message);
        break;
      case 'handOver':
        // Best effort: the requester is not notified if this member is no longer leader.
        options.driver.step({ kind: 'requested', request: { kind: 'transfer', to: message.to } });
        break;
      default:
        unreachable(message);
    }
  }
}
