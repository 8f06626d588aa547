/** Mistakes in what a member is told when it starts, as an operator makes them. */
import type { Fault } from '../api/faults.ts';
import { unreachable } from '../base/assert.ts';
import type { MemberConfiguration } from '../member/protocol/member-messages.ts';

export type MistakeKind = Extract<Fault, { readonly kind: 'misconfigure' }>['what'];

export interface Mistake {
  readonly what: MistakeKind;
  /** A port at which nobody looks for it. */
  readonly port: number;
}

/** What the member is told instead. */
export function withMistake(right: MemberConfiguration, { what, port }: Mistake): MemberConfiguration {
  const { member: own, peers } = right;
  switch (what) {
    case 'peerAddresses':
      // Of the two ports that each has, the wrong one.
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

/** The last letter is missing. */
export function strayFolder(dataFolder: string): string {
  return dataFolder.slice(0, -1);
}
