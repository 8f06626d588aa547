/** Describes cut links by the groups of members that can still reach each other, however the cuts were made. */
import type { DirectedLink } from '#api/faults/fault-plans.ts';
import { type DisplayText, joinText } from '#i18n/message.ts';
import { openingMessages as messages } from '#i18n/messages/opening.en.ts';
import { nameMembers } from './member-names.ts';

export interface Network {
  readonly members: readonly number[];
  readonly cuts: readonly DirectedLink[];
}

const isCut = ({ cuts }: Network, from: number, to: number) =>
  cuts.some((cut) => cut.from === from && cut.to === to);

/** The members with which `member` can exchange messages in both directions, including itself. */
export const peersOf = (network: Network, member: number): readonly number[] =>
  network.members.filter((other) => !isCut(network, member, other) && !isCut(network, other, member));

/** The groups, the smallest first, if exactly the links between them are cut. Null for any other set of cuts. */
export function groupsOf(network: Network): readonly (readonly number[])[] | null {
  const { members, cuts } = network;
  const peers = members.map((member) => peersOf(network, member));
  const groups = [...new Map(peers.map((group) => [group.join(), group])).values()];
  const isDisjoint = groups.flat().length === members.length;
  const isSymmetric = cuts.every(({ from, to }) => isCut(network, to, from));
  return groups.length > 1 && isDisjoint && isSymmetric ? groups.sort((a, b) => a.length - b.length) : null;
}

/** `1 | 2, 3` */
export const groupsText = (groups: readonly (readonly number[])[]): string =>
  groups
    .toSorted(([a = 0], [b = 0]) => a - b)
    .map((group) => group.join(', '))
    .join(' | ');

/** Lower case and without a period. */
export function describeCuts(network: Network, leader: number | null): DisplayText {
  const name = (members: readonly number[] = []) => nameMembers(members, [leader]);
  const groups = groupsOf(network);
  if (groups?.length === 2) return messages.separated({ first: name(groups[0]), others: name(groups[1]) });
  if (groups !== null) return messages.split({ count: groups.length, groups: groupsText(groups) });
  const links = network.cuts.flatMap(({ from, to }) =>
    from < to && isCut(network, to, from) ? `${from}–${to}` : [],
  );
  // The senders that have lost the same receivers share a phrase.
  const oneWay = new Map<string, { readonly senders: number[]; readonly receivers: readonly number[] }>();
  for (const from of network.members) {
    const receivers = network.members.filter((to) => isCut(network, from, to) && !isCut(network, to, from));
    const known = oneWay.get(receivers.join());
    if (known !== undefined) known.senders.push(from);
    else if (receivers.length > 0) oneWay.set(receivers.join(), { senders: [from], receivers });
  }
  return joinText(
    [
      ...(links.length === 0
        ? []
        : [messages.linksCut({ count: links.length, links: joinText(links, ', ') })]),
      ...[...oneWay.values()].map(({ senders, receivers }) =>
        messages.oneWayCut({ senders: name(senders), receivers: name(receivers) }),
      ),
    ],
    '; ',
  );
}
