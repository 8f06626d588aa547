/**
 * Repeats on the other servers the probes that one server passes. A peer that was restarted with a change before this
 * command began has no earlier probes of its own, so only this comparison shows which probes the change has broken.
 */
import { restartMessages as messages } from '#i18n/messages/restart.en.ts';
import { isServing } from '../../repair-plan/predicates.ts';
import type { Member } from '../../repair-plan/situation.ts';
import { type ClientAccess, findLostAccess, isProbeFailure } from '../../runner/client-access.ts';
import { clientPorts } from '../../runner/client-sockets.ts';
import { hasPendingChange, mayLoadChange } from './change-spread.ts';
import type { Loss } from './compare-processes.ts';
import type { CheckedEnsemble, RestartEnvironment } from './restart-environment.ts';

export interface Offer {
  readonly member: Member;
  readonly access: ClientAccess;
  readonly isReachable?: boolean | undefined;
}

export interface PeerLoss extends Loss {
  readonly server: string;
}

type Probes = Pick<RestartEnvironment, 'probeAccess' | 'isReachable'>;

/** The probes that `peer` fails on its port of the same kind. The keys are those of the same loss on the offering server. */
export async function accessLostOn(
  peer: Member,
  { member, access }: Offer,
  { probeAccess }: Pick<Probes, 'probeAccess'>,
): Promise<readonly Loss[]> {
  const ports = [...clientPorts(member.site)].flatMap(([kind, own]) => {
    const theirs = clientPorts(peer.site).get(kind);
    return theirs === undefined ? [] : { own, theirs };
  });
  const expected = ports.flatMap(({ own, theirs }) =>
    access.flatMap((it) => (it.port === own ? { ...it, port: theirs } : [])),
  );
  const lost = await findLostAccess(peer.site.name, expected, () => probeAccess(peer));
  return lost
    .filter(({ key }) => !isProbeFailure(key))
    .map(({ key, text }) => ({
      key: key.replace(/^\d+/, (port) => ports.find(({ theirs }) => theirs === port)?.own ?? port),
      text,
    }));
}

/** The probes that only this server still passes, with one entry for each peer. Its pending change could make them fail too. */
export async function findSoleAccess(
  offer: Offer,
  checked: CheckedEnsemble,
  probes: Probes,
): Promise<readonly PeerLoss[]> {
  const { member } = offer;
  const peers = checked.context.members.filter((it) => it !== member && isServing(it));
  if (!hasPendingChange(member, checked) || peers.some((it) => mayLoadChange(it, checked))) return [];
  let common: readonly PeerLoss[] = [];
  for (const peer of peers) {
    const server = peer.site.name;
    // A single failed connection does not count as a loss.
    const isCutOff = async () => (await probes.isReachable(peer, [member])) === false;
    const [lost, isUnreachable] = await Promise.all([
      accessLostOn(peer, offer, probes),
      offer.isReachable === true && isCutOff().then((it) => it && isCutOff()),
    ]);
    const own = [
      ...lost,
      ...(isUnreachable ? [{ key: 'access', text: messages.lostAccess({ server }) }] : []),
    ];
    const all = [...common, ...own.map((it) => ({ ...it, server }))];
    const isIn = (losses: readonly Loss[], key: string) => losses.some((it) => it.key === key);
    common = all.filter(({ key }) => isIn(own, key) && (peer === peers[0] || isIn(common, key)));
    if (common.length === 0) break;
  }
  return common;
}
