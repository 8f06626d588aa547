/** Simulates typical operator mistakes in a member's configuration. */
import { unreachable } from '#base/assert.ts';
import type { MemberConfiguration } from '#engine/member/protocol/member-messages.ts';

export type MisconfigurationKind = 'peerAddresses' | 'ownAddress' | 'memberId' | 'dataFolder';

export interface Misconfiguration {
  readonly setting: MisconfigurationKind;
  /** The incorrect listen port for `ownAddress`. */
  readonly port: number;
}

export function applyMisconfiguration(
  correct: MemberConfiguration,
  { setting, port }: Misconfiguration,
): MemberConfiguration {
  const { member: self, peers } = correct;
  switch (setting) {
    case 'peerAddresses':
      // Confuses the client port with the peer port.
      return {
        ...correct,
        peers: peers.map((peer) => (peer.member === self ? peer : { ...peer, peerPort: peer.clientPort })),
      };
    case 'ownAddress':
      return {
        ...correct,
        peers: peers.map((peer) => (peer.member === self ? { ...peer, peerPort: port } : peer)),
      };
    case 'memberId': {
      const other = peers.find(({ member }) => member !== self)?.member ?? self + 1;
      const swapped = (member: number): number =>
        member === self ? other : member === other ? self : member;
      return {
        ...correct,
        member: other,
        peers: peers.map((peer) => ({ ...peer, member: swapped(peer.member) })),
      };
    }
    case 'dataFolder':
      return { ...correct, dataFolder: mistypedFolder(correct.dataFolder) };
    default:
      return unreachable(setting);
  }
}

/** Simulates a typo by dropping the last character. */
export function mistypedFolder(dataFolder: string): string {
  return dataFolder.slice(0, -1);
}
