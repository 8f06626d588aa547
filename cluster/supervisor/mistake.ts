/** Simulates typical operator mistakes in a member's configuration. */
import type { Fault } from '../api/faults.ts';
import { unreachable } from '../base/assert.ts';
import type { MemberConfiguration } from '../member/protocol/member-messages.ts';

export type MistakeKind = Extract<Fault, { readonly kind: 'misconfigure' }>['what'];

export interface Mistake {
  readonly what: MistakeKind;
  /** The incorrect listen port for `ownAddress`. */
  readonly port: number;
}

export function withMistake(right: MemberConfiguration, { what, port }: Mistake): MemberConfiguration {
  const { member: own, peers } = right;
  switch (what) {
    case 'peerAddresses':
      // Confuses the client port with the peer port.
      return {
        ...right,
        peers: peers.map((peer) => (peer.member === own ? peer : { ...peer, peerPort: peer.clientPort })),
      };
    case 'ownAddress':
      return {
        ...right,
        peers: peers.map((peer) => (peer.member === own ? { ...peer, peerPort: port } : peer)),
      };
    case 'memberId': {
      const other = peers.find(({ member }) => member !== own)?.member ?? own + 1;
      const swapped = (member: number): number => (member === own ? other : member === other ? own : member);
      return {
        ...right,
        member: other,
        peers: peers.map((peer) => ({ ...peer, member: swapped(peer.member) })),
      };
    }
    case 'dataFolder':
      return { ...right, dataFolder: strayFolder(right.dataFolder) };
    default:
      return unreachable(what);
  }
}

/** Simulates a typo by dropping the last character. */
export function strayFolder(dataFolder: string): string {
  return dataFolder.slice(0, -1);
}
